/** The stages in which a student's Raft implementation is written and graded. Each includes the earlier ones. */

export const labStages = ['election', 'replication', 'persistence', 'kv'] as const;

export type LabStage = (typeof labStages)[number];

export const stageDescriptions: Readonly<Record<LabStage, string>> = {
  election: 'one leader per term, and a new one when it dies',
  replication: 'writes are committed and survive a change of leader',
  persistence: 'votes and writes survive a restart',
  kv: 'reads return the latest acknowledged write',
};

/** The optional actions that a search for bugs may use. Timeouts, message faults and kills are always allowed. */
export interface SearchPowers {
  readonly writes: boolean;
  readonly restarts: boolean;
  readonly reads: boolean;
}

export const powersOfStage: Readonly<Record<LabStage, SearchPowers>> = {
  election: { writes: false, restarts: false, reads: false },
  replication: { writes: true, restarts: false, reads: false },
  persistence: { writes: true, restarts: true, reads: false },
  kv: { writes: true, restarts: true, reads: true },
};
