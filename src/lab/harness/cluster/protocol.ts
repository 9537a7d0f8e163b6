/**
 * What a node of the lab and the harness say to each other: one JSON message per line. The names are those of
 * Figure 2 of the Raft paper. docs/reference/lab-protocol.md specifies it for those who write a node.
 */

/** A node may declare its protocol version in `Done`, but need not: each version includes the earlier ones. */
export const protocolVersion = 4;
/** The version of a node that declares none. */
export const undeclaredVersion = 2;
/** Only a node that declares at least this version is asked for snapshots, and can report them. */
export const snapshotsVersion = 3;

/** The `src` of timers and of `Init`, and the `dest` of `Done`. */
export const harnessName = 'lab';

export interface Envelope<Body> {
  readonly src: string;
  readonly dest: string;
  readonly body: Body;
}

/** Each command comes from a new client, so `client` identifies it if it is sent again. */
export type LabCommand =
  | { readonly client: string; readonly op: 'set'; readonly key: string; readonly value: string }
  | { readonly client: string; readonly op: 'get'; readonly key: string };

export interface LabEntry {
  readonly term: number;
  /** The client's command, or null for a no-op entry. */
  readonly command: LabCommand | null;
}

/** The state after the entries up to `lastIncludedIndex` (Raft paper, section 7). A node may add its own fields. */
export interface LabSnapshot {
  readonly lastIncludedIndex: number;
  readonly lastIncludedTerm: number;
  readonly store: Readonly<Record<string, string>> | null;
}

/** The persistent state of Figure 2. The first entry of `log` has index 1. */
export interface LabDisk {
  readonly currentTerm: number;
  readonly votedFor: string | null;
  readonly log: readonly LabEntry[];
  /** Any JSON value of the node's own. Absent until the node persists it. */
  readonly custom?: unknown;
  /** Is saved together with `log`. */
  readonly snapshot?: LabSnapshot;
}

export type PersistentName = Exclude<keyof LabDisk, 'snapshot'>;

export interface RequestVoteBody {
  readonly type: 'RequestVote';
  readonly term: number;
  readonly candidateId: string;
  readonly lastLogIndex: number;
  readonly lastLogTerm: number;
}

export interface RequestVoteReplyBody {
  readonly type: 'RequestVoteReply';
  readonly term: number;
  readonly voteGranted: boolean;
}

export interface AppendEntriesBody {
  readonly type: 'AppendEntries';
  readonly term: number;
  readonly leaderId: string;
  readonly prevLogIndex: number;
  readonly prevLogTerm: number;
  /** The lab may deliver only a prefix of this list. */
  readonly entries: readonly LabEntry[];
  readonly leaderCommit: number;
}

export interface AppendEntriesReplyBody {
  readonly type: 'AppendEntriesReply';
  readonly term: number;
  readonly success: boolean;
  /**
   * On success, the request's `prevLogIndex` plus the number of entries received. Figure 2 of the Raft paper has no
   * such field, because an RPC pairs each reply with its request. The lab's messages do not.
   */
  readonly matchIndex?: number | null;
}

/** A message of Figure 2. A node may add its own fields, which are delivered unchanged. */
export type PaperBody =
  RequestVoteBody | RequestVoteReplyBody | AppendEntriesBody | AppendEntriesReplyBody;

/** A message of a type that the node's author chose, such as PreVote. The lab relies on no field, not even `term`. */
export interface CustomMessage {
  readonly type: string;
  readonly [field: string]: unknown;
}

/** TypeScript cannot express "any other string". A placeholder stands for it, so that `type` still narrows unions. */
export interface CustomBody extends CustomMessage {
  readonly type: '<custom>';
}

export type PeerBody = PaperBody | CustomBody;

export const paperTypes = [
  'RequestVote',
  'RequestVoteReply',
  'AppendEntries',
  'AppendEntriesReply',
];
export const labInputTypes = ['Init', 'ElectionTimeout', 'HeartbeatTimeout', 'ClientRequest'];

export function isPaperBody(body: InputBody | ClientReplyBody): body is PaperBody {
  return paperTypes.includes(body.type);
}

export function isCustomBody(body: InputBody | ClientReplyBody): body is CustomBody {
  return !isPaperBody(body) && body.type !== 'ClientReply' && !labInputTypes.includes(body.type);
}

/** The lab's request for a snapshot. Its type counts as a custom one, which nodes may use among themselves too. */
export const takeSnapshotBody = { type: 'TakeSnapshot' } as CustomMessage as CustomBody;

export function asksForSnapshot({ src, body }: LabInput): boolean {
  return src === harnessName && body.type === takeSnapshotBody.type;
}

export type ClientReplyBody =
  /** `value` is the answer to a `get`: null for a key that was never set. */
  | { readonly type: 'ClientReply'; readonly ok: true; readonly value?: string | null }
  /** A failure reply is not definite: the command may still take effect. */
  | { readonly type: 'ClientReply'; readonly ok: false; readonly leaderId?: string | null };

/**
 * Starts a node, or restarts it: it forgets everything, and continues from what it had persisted. Beside a snapshot,
 * `log` has only the later entries.
 */
export interface InitBody extends LabDisk {
  readonly type: 'Init';
  readonly nodeId: string;
  readonly nodeIds: readonly string[];
}

export type InputBody =
  | InitBody
  | { readonly type: 'ElectionTimeout' }
  | { readonly type: 'HeartbeatTimeout' }
  | { readonly type: 'ClientRequest'; readonly command: LabCommand }
  | PeerBody;

/** An input to a node, sent as one line of JSON. */
export interface LabInput extends Envelope<InputBody> {
  /** A number in [0, 1). It is the node's only source of randomness, so that runs are reproducible. */
  readonly random: number;
  /** The node's clock. It jumps ahead when the lab fires that node's timer early. */
  readonly nowMs: number;
}

export type LabRole = 'follower' | 'candidate' | 'leader';

/** The last message that a node writes in response to each input. It reports the node's new state. */
export interface DoneBody {
  readonly type: 'Done';
  readonly role: LabRole;
  readonly currentTerm: number;
  readonly votedFor: string | null;
  readonly commitIndex: number;
  readonly lastApplied: number;
  /** Present only if the log changed: `entries` replaces everything from index `from` on. */
  readonly log?: { readonly from: number; readonly entries: readonly LabEntry[] };
  /** Present only if the snapshot changed. */
  readonly snapshot?: LabSnapshot;
  /** The state fields to save to the node's disk before the messages that it produced for this input are sent. */
  readonly persist?: readonly PersistentName[];
  /** Ignored unless `persist` names it. */
  readonly custom?: unknown;
  /** Restarts the election timer, which then fires at this interval unless the node leads. */
  readonly electionTimerMs?: number;
  /** `leaderId`, `nextIndex` and `matchIndex` are optional, and only used for display. */
  readonly leaderId?: string | null;
  readonly nextIndex?: Readonly<Record<string, number>>;
  readonly matchIndex?: Readonly<Record<string, number>>;
  /** Counts in the answer to `Init`. */
  readonly protocolVersion?: number;
}

/** A node's complete response to one input. */
export interface LabAnswer {
  readonly messages: readonly Envelope<PeerBody | ClientReplyBody>[];
  readonly done: DoneBody;
  /** What the node wrote to stderr while handling the input. */
  readonly stderr: string;
  /** Only the grader sets this, in the answer to `Init`. The lab then cuts no AppendEntries on its way to this node. */
  readonly wholeMessages?: boolean;
}

/** Describes why a program gave no usable answer. */
export interface ProgramFault {
  readonly fault: 'crash' | 'hang' | 'garbage' | 'flood' | 'protocol' | 'nondeterminism';
  /** The error message for the student, in full sentences: what the node did wrong, and how to fix it. */
  readonly text: string;
  readonly stderr: string;
  /** True if the process was killed from outside the lab, usually for lack of memory. */
  readonly wasKilled?: boolean;
}

/**
 * A generator that yields each input for a node and is resumed with the node's answer. This lets the same pure code
 * drive both in-memory nodes in a browser and child processes.
 */
export type LabTask<Result> = Generator<LabInput, Result, LabAnswer | ProgramFault>;
