/** Counts what the runs of a stage reached, since a pass says nothing about what never happened. */

import { joinNames } from '../../../core/base/index.ts';
import { installsSnapshot, snapshotIndexOf } from '../cluster/snapshots.ts';
import type { LabCall, LabMoment, LabTurn } from '../cluster/state.ts';
import { isSameLabEntry } from '../judge/entries.ts';
import type { JudgedRun } from '../judge/judged-run.ts';
import { ticksMax } from '../search/explorer.ts';
import type { LabStage } from '../search/stages.ts';

/** How often each thing happened in the trials of a stage, while the lab was causing faults. */
export interface LabReach {
  /** A node became leader. */
  elections: number;
  /** A SET succeeded. */
  writes: number;
  /** A follower replaced entries that conflicted with the leader's. */
  repairedLogs: number;
  /** A leader was the first to commit entries of an earlier term, while some node lacked them. */
  commitsAcrossTerms: number;
  restarts: number;
  /** A GET returned a value. */
  reads: number;
  /** A repeated request succeeded. */
  retries: number;
  /** A node took a snapshot of its own. */
  snapshots: number;
  /** A follower installed its leader's snapshot. */
  installs: number;
}

type Aim = keyof LabReach;

const aimNames: Readonly<Record<Aim, string>> = {
  elections: 'elections',
  writes: 'acknowledged writes',
  repairedLogs: 'repaired logs',
  commitsAcrossTerms: 'commits across terms',
  restarts: 'restarts',
  reads: 'reads',
  retries: 'retries',
  snapshots: 'snapshots taken',
  installs: 'snapshots installed',
};

/**
 * How often a stage must reach each of its aims, both in small and in large clusters. Each count is about two fifths of
 * what the model solution reaches, so that a design with more messages, such as PreVote, rarely needs a second round.
 */
const countsMin: Readonly<Record<LabStage, Partial<LabReach>>> = {
  election: { elections: 110 },
  replication: { elections: 320, writes: 260, repairedLogs: 60, commitsAcrossTerms: 24 },
  persistence: {
    elections: 170,
    writes: 120,
    repairedLogs: 35,
    commitsAcrossTerms: 12,
    restarts: 110,
  },
  kv: { elections: 150, restarts: 80, reads: 70 },
  retries: { elections: 35, restarts: 20, retries: 8 },
  snapshots: { restarts: 50, snapshots: 150, installs: 25 },
};

/** Some mistakes, such as counting a vote twice, do harm only where a majority is more than two nodes. */
const smallNodesMax = 3;

function aimsOf(stage: LabStage): Aim[] {
  return Object.keys(countsMin[stage]) as Aim[];
}

function emptyReach(): LabReach {
  return Object.fromEntries(Object.keys(aimNames).map((aim) => [aim, 0])) as Record<Aim, number>;
}

export class StageReach {
  readonly total = emptyReach();
  readonly #stage: LabStage;
  readonly #small = emptyReach();
  readonly #large = emptyReach();

  constructor(stage: LabStage) {
    this.#stage = stage;
  }

  add(run: JudgedRun): void {
    const ofSize = run.moment.nodes.length <= smallNodesMax ? this.#small : this.#large;
    for (const aim of aimsIn(run)) {
      this.total[aim] += 1;
      ofSize[aim] += 1;
    }
  }

  /** The aims of the stage that have been reached too rarely for a pass. */
  get unreached(): Aim[] {
    return aimsOf(this.#stage).filter((aim) => this.#shortfallOf(aim));
  }

  /** Says why the stage does not pass, if some of its aims are unreached. */
  get shortfallLines(): string[] {
    const names = joinNames(this.unreached.map((aim) => aimNames[aim]));
    return [
      `The lab could cause too few ${names} amid its faults, so it has not tested this stage.`,
      ...this.unreached.map((aim) => `  ${this.#shortfallOf(aim)}`),
      `The lab fires timers early, and delivers messages without any delay. So a node must act on each timeout, message and request when it comes, and a leader must commit as soon as a majority has confirmed. A node that counts timeouts as ticks must stand within ${ticksMax} of them.`,
      ...(this.unreached.includes('installs')
        ? ['A leader must discard the entries that its snapshot covers, or keep only a few.']
        : []),
    ];
  }

  #shortfallOf(aim: Aim): string | null {
    const needed = countsMin[this.#stage][aim] ?? 0;
    const count = Math.min(this.#small[aim], this.#large[aim]);
    if (count >= needed) return null;
    const size = count === this.#small[aim] ? 'up to' : 'more than';
    return `It needs ${needed} ${aimNames[aim]} in clusters of ${size} ${smallNodesMax} nodes, and got ${count}.`;
  }
}

/** Lists an aim each time that the run reaches it. */
function aimsIn({ records, moment }: JudgedRun): Aim[] {
  const past = { ledTerms: new Set<number>(), committedTo: 0 };
  const amidFaults = new Set<number | null>();
  const aims: Aim[] = [];
  for (const { step, turns, after } of records) {
    for (const turn of turns) {
      if (step && step.type !== 'calm') {
        amidFaults.add(turn.number);
        aims.push(...aimsOfTurn(turn, past, after));
      }
      if (turn.after.role === 'leader') past.ledTerms.add(turn.after.currentTerm);
      past.committedTo = Math.max(past.committedTo, turn.after.commitIndex);
    }
  }
  const served = moment.calls.filter(({ answeredInTurn }) => amidFaults.has(answeredInTurn));
  return [...aims, ...served.flatMap(aimsOfCall)];
}

function aimsOfCall({ command, reply, isRetry }: LabCall): Aim[] {
  if (!reply?.ok) return [];
  const aims: Aim[] = isRetry ? ['retries'] : [];
  if (command.op === 'set') aims.push('writes');
  else if (typeof reply.value === 'string') aims.push('reads');
  return aims;
}

/** What the run had reached before a turn. A node cannot reach that again by reporting it again. */
interface Past {
  readonly ledTerms: ReadonlySet<number>;
  readonly committedTo: number;
}

function aimsOfTurn(turn: LabTurn, { ledTerms, committedTo }: Past, { nodes }: LabMoment): Aim[] {
  const { input, before, after } = turn;
  const aims: Aim[] = [];
  if (snapshotIndexOf(after) > snapshotIndexOf(before))
    aims.push(installsSnapshot(turn) ? 'installs' : 'snapshots');
  if (input.body.type === 'Init') aims.push('restarts');
  if (repairsLog(turn)) aims.push('repairedLogs');
  if (after.role !== 'leader') return aims;
  if (!ledTerms.has(after.currentTerm)) aims.push('elections');
  const oldest = after.commitIndex > committedTo && after.log[committedTo];
  const isLacked = oldest && nodes.some(({ log }) => !isSameLabEntry(log[committedTo], oldest));
  if (isLacked && oldest.term < after.currentTerm) aims.push('commitsAcrossTerms');
  return aims;
}

function repairsLog({ input: { body }, before, after }: LabTurn): boolean {
  if (body.type !== 'AppendEntries' || before.log === after.log) return false;
  return body.entries.some(({ term }, at) => {
    const [old, now] = [before.log[body.prevLogIndex + at], after.log[body.prevLogIndex + at]];
    return old !== undefined && old.term !== term && now?.term === term;
  });
}

/** Describes what a passed stage rests on. */
export function reachLine(stage: LabStage, reach: LabReach): string {
  return aimsOf(stage)
    .map((aim) => `${reach[aim]} ${aimNames[aim]}`)
    .join(', ');
}
