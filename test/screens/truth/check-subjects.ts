/** Compares the figures that take the place of the logs with the cluster: memory and disks, and leases. */

import type { Element } from 'happy-dom';
import { lastIndexOf, type NodeView } from '../../../src/core/control/index.ts';
import { checkCell, commitmentOf } from './check-logs.ts';
import {
  all,
  besideName,
  checkMembers,
  colourOf,
  dataOf,
  numbersIn,
  type Reading,
  roleOf,
  styleOf,
  textOf,
  wordFor,
} from './reading.ts';
import { termAt } from './witness.ts';

export function checkDisks(reading: Reading): void {
  const { body, view, same } = reading;
  checkMembers(
    reading,
    all(body, '.disks [data-row]').map((name) => textOf(name)),
  );
  const [inMemory = [], onDisk = []] = ['memory', 'disk'].map((name) =>
    all(body, `.disks .${name}-name span`).flatMap((heading) => numbersIn(textOf(heading))),
  );
  for (const indexes of [inMemory, onDisk])
    same('columns', 'the disks', indexes.at(-1), lastIndexOf(view));
  for (const node of view.nodes) {
    checkMemory(reading, node, inMemory);
    checkDisk(reading, node, onDisk);
  }
}

function checkMemory(reading: Reading, node: NodeView, indexes: number[]): void {
  const { id, state } = node;
  const memory = besideName(reading, id, '.memory');
  const report = state === 'dead' ? null : node.report;
  const words = textOf(memory, 'p')
    ?.replace('commitIndex', ' ')
    .match(/[\w-]+/g);
  reading.same(
    'memory',
    id,
    words,
    report ? [wordFor(roleOf(node)), `${report.commitIndex}`] : ['erased'],
  );
  const slots = all(memory, '[data-slot]');
  for (const [at, index] of indexes.entries()) {
    const entry = { index, term: termAt(report, index), state: commitmentOf(reading, node, index) };
    checkCell(reading, `the memory of ${id}`, slots[at]?.querySelector('.log-cell'), entry);
  }
}

function checkDisk(reading: Reading, node: NodeView, indexes: number[]): void {
  const { witness, same } = reading;
  const { id, report } = node;
  const isDead = node.state === 'dead';
  const disk = besideName(reading, id, '.disk');
  const durable = witness.diskOf(node).report;
  const rest =
    isDead || durable.term === report?.term
      ? `vote: ${durable.votedFor ?? 'none'}`
      : `cache: term ${report?.term}`;
  same('term and vote on disk', id, textOf(disk, 'p'), `term ${durable.term} ${rest}`);
  const slots = all(disk, '[data-cached]');
  for (const [at, index] of indexes.entries()) {
    const [slot, term] = [slots[at], termAt(report, index)];
    const cell = slot?.querySelector('.log-cell');
    const isCached = term !== null && termAt(durable, index) !== term;
    const warning = textOf(slot)?.match(/(cache|lost)$/)?.[0];
    const where = `${id}, entry ${index}`;
    same('cached entry', where, dataOf(slot, 'cached') === 'true', isCached);
    same('warning on disk', where, warning, isCached ? (isDead ? 'lost' : 'cache') : undefined);
    // A disk does not record what is committed, so its cells must make no claim about that.
    const state = isCached && isDead ? 'deleted' : 'plain';
    checkCell(reading, `the disk of ${id}`, cell, { index, term, state });
  }
}

/** The line of time may begin anywhere, so each bar is measured from the mark for the present. */
export function checkLeases(reading: Reading): void {
  const { body, view, same } = reading;
  const names = all(body, '.leases .lease-node');
  checkMembers(
    reading,
    names.map((name) => textOf(name, 'b')),
  );
  const markMs = styleOf(body.querySelector('.leases'), '--now');
  const nowMs = Math.max(...view.nodes.map(({ report }) => report?.clock?.nowMs ?? 0));
  const onLine = (ms: number) => Math.round(Math.max(0, ms - nowMs + markMs));
  for (const [at, { id, state, report }] of view.nodes.entries()) {
    const bars = all(names[at]?.nextElementSibling, '[data-over]').map(readBar);
    checkClock(reading, id, names[at], Math.round(markMs));
    const span = state === 'running' && report?.clock?.span;
    const kind = report?.role === 'leader' ? 'lease' : 'promise';
    if (span) {
      const times = [span.startMs, span.endMs].map(onLine);
      const isOver = span.endMs <= nowMs;
      same(kind, id, bars.pop(), {
        kind,
        saysLease: kind === 'lease',
        colour: colourOf(report?.term),
        times,
        isOver,
      });
    }
    // The node no longer reports these, so it no longer relies on them or keeps them.
    for (const { isOver } of bars) same('end of an earlier lease or promise', id, isOver, true);
  }
}

/** A clock shows the present, unless the node's timer was forced. It has then jumped past the end of its promise. */
function checkClock(
  { view, same }: Reading,
  id: string,
  name: Element | undefined,
  markMs: number,
): void {
  const [clockMs = Number.NaN] = numbersIn(textOf(name, 'span'));
  const skipped = name?.nextElementSibling?.querySelector('[data-skipped="true"]');
  const wasForced = view.events.some(
    ({ node, reason }) => node === id && reason?.type === 'timerForced',
  );
  if (skipped)
    same('fast clock', id, wasForced && clockMs >= Math.floor(styleOf(skipped, '--to')), true);
  else same('clock', id, clockMs, markMs);
}

function readBar(bar: Element) {
  return {
    kind: bar.matches('.lease') ? 'lease' : 'promise',
    saysLease: textOf(bar) === 'lease',
    colour: dataOf(bar, 'term'),
    times: ['--from', '--to'].map((end) => Math.round(styleOf(bar, end))),
    isOver: dataOf(bar, 'over') === 'true',
  };
}
