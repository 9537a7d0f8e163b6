/** Parses the `nodes` and `cluster` items of a lesson file, which configure the lesson's cluster. */

import { badOption } from '../../core/base/index.ts';
import { checkDashes, clusterDefaults, nodesMax } from '../../core/control/index.ts';
import type { LessonSettings } from './lesson.ts';

/** The flags allowed in the `cluster` line of a lesson file, and what each sets. `default` resets all of them. */
const clusterFlags: Readonly<Record<string, LessonSettings>> = {
  default: {
    engine: 'raft',
    preVote: true,
    checkQuorum: true,
    oneEntryPerMessage: false,
    logTail: true,
    trustClocks: false,
    firstLeader: true,
    heartbeatMs: clusterDefaults.heartbeatMs,
  },
  '--no-pre-vote': { preVote: false },
  '--no-check-quorum': { checkQuorum: false },
  '--one-entry-per-message': { oneEntryPerMessage: true },
  '--no-log-tail': { logTail: false },
  '--trust-clocks': { trustClocks: true },
  '--no-first-leader': { firstLeader: false },
  '--slow-heartbeats': { heartbeatMs: 150 },
  '--engine=sentinel': { engine: 'sentinel' },
};

/** @throws {LetoError} LETO_BAD_OPTION */
export function parseNodesItem(value: string): LessonSettings {
  const nodes = Number(value);
  if (Number.isInteger(nodes) && nodes >= 1 && nodes <= nodesMax) return { nodes };
  throw badOption(`nodes is ${value}; it must be from 1 to ${nodesMax}`);
}

/** @throws {LetoError} LETO_BAD_OPTION */
export function parseClusterItem(value: string): LessonSettings {
  const flags = value.replace(/(?<=--engine)\s+/, '=').split(/\s+/);
  const known = Object.keys(clusterFlags);
  const unknown = flags.find((flag) => !known.includes(flag));
  if (unknown === undefined) return Object.assign({}, ...flags.map((flag) => clusterFlags[flag]));
  checkDashes(unknown, known);
  throw badOption(`cluster can't be ${unknown || 'empty'}; use ${known.join(', ')}`);
}
