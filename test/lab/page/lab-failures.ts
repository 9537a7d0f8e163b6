/** Sample lab failures for testing the page that replays them. */

import { assertPresent } from '../../../src/core/base/index.ts';
import {
  type LabFailure,
  type LabNodeClass,
  type LabStep,
  likelyCause,
  nodesOfClass,
  PaperRaft,
  raftWithout,
  replayTrace,
} from '../../../src/lab/harness/index.ts';

function failureOf(NodeClass: LabNodeClass, steps: readonly LabStep[]): LabFailure {
  const { trace, records, harms } = nodesOfClass(NodeClass)(
    replayTrace({ nodes: 3, seed: 1, steps }),
  );
  const harm = assertPresent(harms.at(-1), 'the steps do harm');
  return { trace, records, harm, cause: likelyCause(records, harm) };
}

/** Returns a failure in which an acknowledged write is lost. The nodes print the given `stderr` for every input. */
export function lostWriteFailure(stderr = ''): LabFailure {
  const newest = { type: 'deliver', position: -1, withReply: true } as const;
  const failure = failureOf(raftWithout['vote-restriction'], [
    { type: 'timeout', node: 'n1' },
    { ...newest, from: 'n1', to: 'n2', message: 'RequestVote' },
    { type: 'set', node: 'n1', key: 'x', value: '1' },
    { ...newest, from: 'n1', to: 'n2', message: 'AppendEntries' },
    { type: 'timeout', node: 'n3' },
    { type: 'timeout', node: 'n3' },
    { ...newest, from: 'n3', to: 'n2', message: 'RequestVote' },
  ]);
  const records = failure.records.map((record) => ({
    ...record,
    turns: record.turns.map((turn) => ({ ...turn, stderr })),
  }));
  return { ...failure, records };
}

/**
 * Returns a failure in which nothing is ever committed, so the log keeps growing while no faults
 * occur.
 */
export function stalledFailure(): LabFailure {
  const NeverCommits = class extends PaperRaft {
    override mayCommit(): boolean {
      return false;
    }
  };
  const calm = { type: 'calm', goal: 'write' } as const;
  return failureOf(NeverCommits, [calm, calm, calm]);
}
