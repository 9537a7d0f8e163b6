/** The state of a student's cluster during a test. It is immutable plain data, so it can be retained and serialized. */

import type {
  ClientReplyBody,
  Envelope,
  LabAnswer,
  LabCommand,
  LabDisk,
  LabInput,
  LabRole,
  LabSnapshot,
  PeerBody,
  ProgramFault,
} from './protocol.ts';

/**
 * A node's last reported state. Term, vote and log come from its memory, or from its disk while it is dead. Its log is
 * complete here: it includes the entries that the node has replaced with a snapshot.
 */
export interface LabNodeState extends Omit<LabDisk, 'custom' | 'snapshot'> {
  readonly id: string;
  readonly protocolVersion: number;
  /** Whether the grader was told to cut no message short. */
  readonly wholeMessages: boolean;
  readonly snapshot: LabSnapshot | null;
  /** Whether the node has sent or received a snapshot, or a part of one, since it started. */
  readonly hasTransferred: boolean;
  readonly isRunning: boolean;
  readonly role: LabRole;
  readonly commitIndex: number;
  readonly lastApplied: number;
  readonly leaderId: string | null;
  readonly nextIndex: Readonly<Record<string, number>>;
  readonly matchIndex: Readonly<Record<string, number>>;
  readonly disk: LabDisk;
  /** The node's election timeout. Null until the node has set one. */
  readonly electionTimerMs: number | null;
  /** When the node's timer fires: the heartbeat timer for a leader, otherwise the election timer. */
  readonly timerDueMs: number | null;
}

export interface WaitingMessage extends Envelope<PeerBody> {
  /** A sequence number, unique within a run. */
  readonly number: number;
  readonly sentAtMs: number;
}

/** A client request and its reply. Time is counted in turns: a turn is one node handling one input. */
export interface LabCall {
  readonly node: string;
  readonly command: LabCommand;
  readonly sentInTurn: number;
  readonly answeredInTurn: number | null;
  readonly reply: ClientReplyBody | null;
  /** True if an earlier call had the same command. */
  readonly isRetry: boolean;
}

/** One input to one node, and its result. */
export interface LabTurn {
  /** The sequence number of this input among all node inputs of the run, starting at 1. */
  readonly number: number;
  readonly atMs: number;
  readonly input: LabInput;
  readonly sent: LabAnswer['messages'];
  readonly before: LabNodeState;
  readonly after: LabNodeState;
  readonly stderr: string;
  /** Set if the program failed on this input. The node is then dead. */
  readonly fault: ProgramFault | null;
}

export interface StepEffect {
  readonly turns: readonly LabTurn[];
  /** The message that the step delivered or dropped, if any. */
  readonly message: WaitingMessage | null;
}

export interface LabMoment {
  readonly nowMs: number;
  readonly nodes: readonly LabNodeState[];
  /** The messages in flight, oldest first. */
  readonly messages: readonly WaitingMessage[];
  /** The client requests, oldest first. */
  readonly calls: readonly LabCall[];
}
