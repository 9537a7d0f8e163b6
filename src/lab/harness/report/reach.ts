/** Counts what the runs of a stage reached, since a pass says nothing about what never happened. */

import { joinNames } from '../../../core/base/index.ts';
import { installsSnapshot, snapshotIndexOf } from '../cluster/snapshots.ts';
import type { LabTurn } from '../cluster/state.ts';
import { sharedLength } from '../judge/entries.ts';
import type { JudgedRun } from '../judge/judged-run.ts';
import type { LabStage } from '../search/stages.ts';

/** How often each thing happened in the trials of a stage, while the lab was causing faults. */
export interface LabReach {
  /** A node became leader. */
  elections: number;
  /** A follower replaced entries that conflicted with the leader's. */
  repairedLogs: number;
  /** A leader committed entries of an earlier term. */
  commitsAcrossTerms: number;
  restarts: number;
  /** A GET succeeded. */
  reads: number;
  /** A repeated request succeeded. */
  retries: number;
  /** A node took a snapshot of its own. */
  snapshots: number;
  /** A follower installed its leader's snapshot. */
  installs: number;
}

type Aim = keyof LabReach;

/** An aim that is reached less often than this has hardly been tested. */
const countMin = 10;

const aimNames: Readonly<Record<Aim, string>> = {
  elections: 'elections',
  repairedLogs: 'repaired logs',
  commitsAcrossTerms: 'commits across terms',
  restarts: 'restarts',
  reads: 'reads',
  retries: 'retries',
  snapshots: 'snapshots taken',
  installs: 'snapshots installed',
};

const aimsOfStage: Readonly<Record<LabStage, readonly Aim[]>> = {
  election: ['elections'],
  replication: ['elections', 'repairedLogs', 'commitsAcrossTerms'],
  persistence: ['elections', 'repairedLogs', 'restarts'],
  kv: ['elections', 'restarts', 'reads'],
  retries: ['elections', 'restarts', 'retries'],
  snapshots: ['restarts', 'snapshots', 'installs'],
};

export function emptyReach(): LabReach {
  return {
    elections: 0,
    repairedLogs: 0,
    commitsAcrossTerms: 0,
    restarts: 0,
    reads: 0,
    retries: 0,
    snapshots: 0,
    installs: 0,
  };
}

export function addReach(reach: LabReach, { records, moment }: JudgedRun): void {
  const turns = records.flatMap((record) =>
    !record.step || record.step.type === 'calm' ? [] : record.turns,
  );
  for (const turn of turns) addTurn(reach, turn);
  const served = moment.calls.filter(
    ({ reply, answeredInTurn }) =>
      reply?.ok && turns.some(({ number }) => number === answeredInTurn),
  );
  reach.reads += served.filter(({ command }) => command.op === 'get').length;
  reach.retries += served.filter(({ isRetry }) => isRetry).length;
}

function addTurn(reach: LabReach, turn: LabTurn): void {
  const { input, before, after } = turn;
  if (snapshotIndexOf(after) > snapshotIndexOf(before))
    reach[installsSnapshot(turn) ? 'installs' : 'snapshots'] += 1;
  if (input.body.type === 'Init') reach.restarts += 1;
  if (sharedLength(before.log, after.log) < before.log.length) reach.repairedLogs += 1;
  if (after.role !== 'leader') return;
  if (before.role !== 'leader') reach.elections += 1;
  const oldest = after.commitIndex > before.commitIndex && after.log[before.commitIndex];
  if (oldest && oldest.term < after.currentTerm) reach.commitsAcrossTerms += 1;
}

export function unreachedAims(stage: LabStage, reach: LabReach): Aim[] {
  return aimsOfStage[stage].filter((aim) => reach[aim] < countMin);
}

/** Describes what a passed stage rests on, and warns if that is too little. */
export function reachLines(stage: LabStage, reach: LabReach): string[] {
  const counts = aimsOfStage[stage].map((aim) => `${reach[aim]} ${aimNames[aim]}`).join(', ');
  const missed = unreachedAims(stage, reach).map((aim) => aimNames[aim]);
  if (missed.length === 0) return [counts];
  return [
    counts,
    `Warning: this pass says little, because the lab could cause too few ${joinNames(missed)} during faults. It expects a node to act on each timeout and message, as in Figure 2.`,
  ];
}
