/** The guarantees that a lab run can break, and plain data types that describe a violation (a "harm"). */

import type { ProgramFault } from '../cluster/protocol.ts';
import type { LabMoment, StepEffect } from '../cluster/state.ts';
import type { LabStep, LabTrace } from '../cluster/steps.ts';

/** The guarantees that the lab checks, with their sections in the Raft paper. */
export const guarantees = {
  'election-safety': {
    name: 'Election Safety',
    says: 'A term has at most one leader.',
    section: '5.2',
  },
  'leader-completeness': {
    name: 'Leader Completeness',
    says: 'Every later leader has each committed entry.',
    section: '5.4',
  },
  durability: {
    name: 'Durability',
    says: 'A committed entry is never lost or changed.',
    section: '5.3',
  },
  'state-machine-safety': {
    name: 'State Machine Safety',
    says: 'All nodes apply the same command at each index.',
    section: '5.4.3',
  },
  'log-matching': {
    name: 'Log Matching',
    says: 'Logs that agree in one entry agree in all before it.',
    section: '5.3',
  },
  snapshot: {
    name: 'Snapshot Safety',
    says: 'A snapshot holds the state after the committed entries that it covers.',
    section: '7',
  },
  linearizability: {
    name: 'Linearizability',
    says: 'A read returns the latest acknowledged write.',
    section: '8',
  },
  progress: {
    name: 'Progress',
    says: 'Once faults end, a majority elects a leader and serves clients, and every node catches up.',
    section: '5.6',
  },
  program: {
    name: 'The protocol of the lab',
    says: 'A node answers each input, and the same inputs in the same way.',
    section: null,
  },
} as const;

export type Guarantee = keyof typeof guarantees;

export interface Harm {
  readonly guarantee: Guarantee;
  /** Describes how the guarantee was broken, in full sentences. May quote a node's output. */
  readonly text: string;
  /** The index in the run's `records` of the step that broke the guarantee. */
  readonly step: number;
  /** True if an acknowledged write was lost. */
  readonly losesWrite: boolean;
}

export type HarmSeen = Omit<Harm, 'step'>;

/** The outcome of one step of a test run, such as a delivery. Record 0 is the nodes' startup. */
export interface StepRecord extends StepEffect {
  /** The step that ran. Null in a run's first record, which describes the nodes' startup. */
  readonly step: LabStep | null;
  /** True if the step was impossible and did nothing, such as delivering a message that is not in flight. */
  readonly isSkipped: boolean;
  readonly after: LabMoment;
}

/** A step in which a node broke a rule of the Raft paper's Figure 2. */
export interface LikelyCause {
  /** The step's index in the run's `records`. */
  readonly step: number;
  readonly node: string;
  /** The type of the input that the node was handling, such as `RequestVote` or `ElectionTimeout`. */
  readonly handler: string;
  /** Describes how the node broke the Raft rule, in full sentences. */
  readonly text: string;
  /** States the Raft rule that the node broke, in full sentences. */
  readonly rule: string;
  /** The section of the Raft paper, such as `5.4.1`. */
  readonly section: string;
  /** The last lines that the node printed while it broke the rule, such as `n1 | voting`. */
  readonly stderr: readonly string[];
}

/** A minimized run that breaks a guarantee. It can be printed and replayed without the student's program. */
export interface LabFailure {
  readonly trace: LabTrace;
  readonly records: readonly StepRecord[];
  readonly harm: Harm;
  readonly cause: LikelyCause | null;
  /** Set if the run has a message that was cut short, and was tried without the cut: true if it then did no harm. */
  readonly needsCut?: boolean;
}

export function faultOfFailure({ records }: LabFailure): ProgramFault['fault'] | null {
  return records.at(-1)?.turns.find(({ fault }) => fault)?.fault?.fault ?? null;
}
