/** What can go wrong in a run, and how a failure is told. All of it is plain data. */

import type { LabMoment, LabTurn, WaitingMessage } from '../cluster/state.js';
import type { LabStep, LabTrace } from '../cluster/steps.js';

/** The guarantees that the judge checks, with their sections of the paper. */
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
  linearizability: {
    name: 'Linearizability',
    says: 'A read returns the latest acknowledged write.',
    section: '8',
  },
  progress: {
    name: 'Progress',
    says: 'Once faults end, a majority elects a leader and serves clients.',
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
  /** What happened, as whole sentences. It may hold a node's own text. */
  readonly text: string;
  /** The position in `records` of the step that did it. */
  readonly step: number;
  /** True when what is lost is a write that its client was told had succeeded. */
  readonly losesWrite: boolean;
}

/** One step as it happened. The first record of a run is the start of the nodes, so the steps count from 1. */
export interface StepRecord {
  /** Null for the start. */
  readonly step: LabStep | null;
  /** True when the step did not apply, and so did nothing. */
  readonly isSkipped: boolean;
  readonly turns: readonly LabTurn[];
  /** The message that it delivered or dropped. */
  readonly message: WaitingMessage | null;
  readonly after: LabMoment;
}

/** The first step that broke a rule of Figure 2. */
export interface LikelyCause {
  /** The position in `records`. */
  readonly step: number;
  readonly node: string;
  /** What the node did, as whole sentences. */
  readonly text: string;
  /** The rule, as whole sentences. */
  readonly rule: string;
  /** Of the paper, as in `5.4.1`. */
  readonly section: string;
}

/** A shrunk run that does harm. It can be printed and played without the program that ran. */
export interface LabFailure {
  readonly trace: LabTrace;
  readonly records: readonly StepRecord[];
  readonly harm: Harm;
  readonly cause: LikelyCause | null;
  /** The number of steps before it was shrunk. */
  readonly stepsFound: number;
}
