/** What the harness knows of a run. All of it is plain data that never changes, so it can be kept and saved. */

import type {
  ClientReplyBody,
  Envelope,
  LabAnswer,
  LabCommand,
  LabDisk,
  LabInput,
  LabRole,
  PeerBody,
  ProgramFault,
} from './protocol.js';

/** A node as it last reported. The inherited fields are those in its memory. A dead node shows its disk. */
export interface LabNodeState extends LabDisk {
  readonly id: string;
  readonly isRunning: boolean;
  readonly role: LabRole;
  readonly commitIndex: number;
  readonly lastApplied: number;
  readonly leaderId: string | null;
  readonly nextIndex: Readonly<Record<string, number>>;
  readonly matchIndex: Readonly<Record<string, number>>;
  readonly disk: LabDisk;
  /** The interval of its election timer. Null until it has set one. */
  readonly electionTimerMs: number | null;
  /** When its timer fires: the heartbeat timer of a leader, the election timer of any other. */
  readonly timerDueMs: number | null;
}

export interface WaitingMessage extends Envelope<PeerBody> {
  /** Unique in a run, and rising. */
  readonly number: number;
  readonly sentAtMs: number;
}

/** A client's request. The two counts of turns order it among the others. */
export interface LabCall {
  readonly node: string;
  readonly command: LabCommand;
  readonly sentInTurn: number;
  readonly answeredInTurn: number | null;
  readonly reply: ClientReplyBody | null;
}

/** One input to one node, and its result. */
export interface LabTurn {
  /** Counts from 1 in each run. */
  readonly number: number;
  readonly atMs: number;
  readonly input: LabInput;
  readonly sent: LabAnswer['messages'];
  readonly before: LabNodeState;
  readonly after: LabNodeState;
  readonly stderr: string;
  /** When the program failed. The node is then dead. */
  readonly fault: ProgramFault | null;
}

export interface LabMoment {
  readonly nowMs: number;
  readonly nodes: readonly LabNodeState[];
  /** Oldest first. */
  readonly messages: readonly WaitingMessage[];
  /** Oldest first. */
  readonly calls: readonly LabCall[];
}
