/** Checks, frame by frame, that the events and the timeline of the page describe the nodes that it draws. */

import assert from 'node:assert/strict';
import { type ClusterView, leaderOf, type NodeView } from '../../../src/core/control/index.ts';
import { reportedTerm, TimelineSampler } from '../../../src/screens/picture/index.ts';
import type { PacedView } from '../../../src/screens/web/page/motion/pacer.ts';
import { historyUntil } from '../../../src/screens/web/page/time/shown-history.ts';

export class MomentChecker {
  readonly #name: string;
  readonly #sampler = new TimelineSampler();
  #last: PacedView | null = null;

  constructor(name: string) {
    this.#name = name;
  }

  check(shown: PacedView, actual: ClusterView, dateMs: number): void {
    const { view, writes } = shown;
    const last = this.#last ?? shown;
    this.#last = shown;
    const { changes } = historyUntil(this.#sampler.history(actual, dateMs, writes), shown);
    const named = changes.at(-1)?.leader?.id;
    const problems = [
      ...view.nodes.flatMap((node) => contradictionsOf(node, view)),
      named && named !== leaderOf(view)?.id && `the timeline names ${named}`,
      view.events.length < last.view.events.length && 'an event was taken back',
      writes.acknowledged < last.writes.acknowledged && 'the count fell',
    ].filter(Boolean);
    if (problems.length > 0) assert.fail(`${this.#name} at ${dateMs} ms: ${problems.join('; ')}`);
  }
}

function contradictionsOf({ id, state, report }: NodeView, { events }: ClusterView) {
  if (state !== 'running' || !report) return [];
  const latest = (types: RegExp) =>
    events.findLast(({ node, event }) => node === id && types.test(event));
  const change = latest(/became|steppedDown|started/);
  const commit = latest(/entryCommitted|restarted/);
  const drop = latest(/truncated/);
  const dropped = drop?.reason?.type === 'conflict' ? drop.reason.droppedTerms : [];
  const isRoleTold =
    (report.role === 'leader') === (change?.event === 'becameLeader') &&
    (report.role === 'candidate') === (change?.event === 'becameCandidate');
  return [
    !isRoleTold && `${id} is drawn as ${report.role} after ${change?.event}`,
    (latest(/votedFor/)?.term ?? 0) > report.term && `the vote of ${id} is not drawn`,
    (commit?.index ?? 0) > report.commitIndex && `the commit of ${id} is not drawn`,
    dropped.some((term) => term === reportedTerm(report, Number(drop?.from))) &&
      `${id} still has what it dropped`,
  ];
}
