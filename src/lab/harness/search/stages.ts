/** The stages in which a student's Raft implementation is written and graded. Each includes the earlier ones. */

import { snapshotsVersion } from '../cluster/protocol.ts';
import type { CalmStep } from '../cluster/steps.ts';

export const labStages = [
  'election',
  'replication',
  'persistence',
  'kv',
  'retries',
  'snapshots',
] as const;

export type LabStage = (typeof labStages)[number];

/** Returns the stages on which a node is graded by default. */
export function stagesOfVersion(protocolVersion: number): readonly LabStage[] {
  return protocolVersion < snapshotsVersion
    ? labStages.slice(0, labStages.indexOf('retries'))
    : labStages;
}

export const stageDescriptions: Readonly<Record<LabStage, string>> = {
  election: 'one leader per term, and a new one when it dies',
  replication: 'writes are committed and survive a change of leader',
  persistence: 'votes and writes survive a restart',
  kv: 'reads return the latest acknowledged write',
  retries: 'a repeated request is answered, and takes effect once',
  snapshots: 'logs are compacted, and followers catch up from snapshots',
};

/** The optional actions that a search for bugs may use. Timeouts, message faults and kills are always allowed. */
export interface SearchActions {
  readonly writes: boolean;
  readonly restarts: boolean;
  readonly reads: boolean;
  readonly retries: boolean;
  readonly snapshots: boolean;
}

export function powersOfStage(stage: LabStage): SearchActions {
  const isFrom = (first: LabStage) => labStages.indexOf(stage) >= labStages.indexOf(first);
  return {
    writes: isFrom('replication'),
    restarts: isFrom('persistence'),
    reads: isFrom('kv'),
    retries: isFrom('retries'),
    snapshots: isFrom('snapshots'),
  };
}

/** Returns what the nodes must achieve once faults end. */
export function goalOfPowers({ writes, reads, retries }: SearchActions): CalmStep['goal'] {
  if (retries) return 'retry';
  if (reads) return 'read';
  return writes ? 'write' : 'leader';
}
