/** Checks the answers to tables of logs against the model solution, and against an exhaustive search. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Prng } from '../../../src/core/base/index.ts';
import {
  type LogTable,
  playTableRun,
  readTable,
  solveTable,
  type TableRun,
  tableText,
} from '../../../src/lab/harness/exercise/index.ts';
import {
  LabCluster,
  type LabMoment,
  nameOfMessage,
  nodesOfClass,
  PaperRaft,
  type PlainStep,
} from '../../../src/lab/harness/index.ts';
import { tableOf, testAllTables } from './all-tables.ts';
import { safeThrough, tableKey } from './exhaustive-search.ts';

const logsIn = ({ nodes }: LabMoment) => nodes.map(({ log }) => log.map(({ term }) => term));

/** A table that obeys the rules for logs: each term continues a part of an earlier log. */
function randomTable(prng: Prng): LogTable {
  const branches: number[][] = [[]];
  const terms = prng.pick([4, 7, 12]);
  for (let term = 1; term <= terms; term += 1) {
    const earlier = prng.pick(branches);
    const kept = prng.chance(0.6) ? earlier.length - prng.below(2) : prng.below(earlier.length + 1);
    const written = Array<number>(1 + prng.below(2)).fill(term);
    if (prng.chance(0.75)) branches.push([...earlier.slice(0, kept), ...written]);
  }
  const row = () => {
    const branch = prng.pick(branches);
    return prng.chance(0.7) ? branch : branch.slice(0, prng.below(branch.length + 1));
  };
  const table = tableOf(Array.from({ length: 3 + prng.below(5) }, row));
  return { ...table, crashed: [...table.logs.keys()].filter(() => prng.chance(0.1)) };
}

function endOf(run: TableRun): LabMoment {
  const records = playTableRun(run);
  assert.deepEqual(
    records.filter(({ isSkipped }) => isSkipped).map(({ step }) => step),
    [],
  );
  return records.at(-1)?.after ?? assert.fail('a run has a record of its start');
}

/** Plays every run that the answers offer, and returns the solution. */
function solvedAndPlayed(table: LogTable) {
  const solution = solveTable(table);
  const { possible, run, candidates, safety } = solution;
  const about = tableText(table);
  assert.equal(run !== null, possible === true, about);
  if (run) {
    assert.deepEqual(run.start.logs.flat(), [], about);
    assert.deepEqual(logsIn(endOf(run)), table.logs, about);
  }
  for (const { name, voters, run } of candidates ?? []) {
    if (!run) continue;
    const { nodes } = endOf(run);
    assert.deepEqual(
      [...nodes.keys()].filter((at) => !nodes[at]?.isRunning),
      table.crashed,
      about,
    );
    assert.deepEqual(run.start.logs, table.logs, about);
    assert.equal(nodes.find(({ role }) => role === 'leader')?.id, name, about);
    assert.deepEqual(
      nodes.filter(({ votedFor }) => votedFor === name).map(({ id }) => id),
      voters,
      about,
    );
  }
  for (const { index, term, holders, run } of safety?.losses ?? []) {
    const holding = (logs: LogTable['logs']) =>
      table.names.filter((_, at) => logs[at]?.[index - 1] === term);
    assert.deepEqual(run.start.logs, table.logs, about);
    assert.deepEqual(holding(table.logs), holders, about);
    assert.deepEqual(holding(logsIn(endOf(run))), [], about);
  }
  for (const { log, run } of safety?.commits ?? []) {
    const leader = endOf(run).nodes.find(({ role }) => role === 'leader') ?? assert.fail(about);
    const committed = leader.log.slice(0, leader.commitIndex).map(({ term }) => term);
    assert.deepEqual(run.start.logs, table.logs, about);
    assert.deepEqual(committed.slice(0, -1), log, about);
  }
  return solution;
}

test('for 3,000 seeded tables, every run that an answer offers ends in the state that it claims', () => {
  const prng = new Prng(1);
  const solutions = Array.from({ length: 3000 }, () => solvedAndPlayed(randomTable(prng)));
  const losses = solutions.flatMap(({ safety }) => safety?.losses ?? []);
  const count = (possible: boolean | null) =>
    solutions.filter((one) => one.possible === possible).length;
  assert.ok(count(true) > 2000 && count(false) > 300);
  assert.equal(count(null), 0);
  assert.ok(losses.filter(({ isOnMajority }) => isOnMajority).length > 100);
});

testAllTables({ nodes: 3, entries: 3, terms: 4 });

/** Mostly delivers a recent message, so that elections succeed, and sometimes an old one or a part of one. */
function randomStep({ nodes, messages }: LabMoment, prng: Prng): PlainStep {
  const leaders = nodes.filter(({ role }) => role === 'leader');
  const { id: node } = prng.pick(nodes);
  if (messages.length === 0 || prng.chance(0.08)) return { type: 'timeout', node };
  if (prng.chance(0.02)) return { type: 'restart', node };
  if (leaders.length > 0 && prng.chance(0.25)) {
    const { id } = prng.pick(leaders);
    return prng.chance(0.7)
      ? { type: 'set', node: id, key: 'x', value: '1' }
      : { type: 'heartbeat', node: id };
  }
  const waiting = prng.pick(prng.chance(0.9) ? messages.slice(-nodes.length) : messages);
  const name = nameOfMessage(messages, waiting);
  return {
    type: 'deliver',
    ...name,
    withReply: prng.chance(0.9),
    entriesMax: prng.pick([1, 2, 99]),
  };
}

test('every table in random runs of the model solution can occur', () => {
  const tables = new Map<string, LogTable>();
  for (let seed = 1; seed <= 400; seed += 1) {
    const [prng, run] = [new Prng(seed), nodesOfClass(PaperRaft)];
    const cluster = new LabCluster(3 + (seed % 5), seed);
    run(cluster.start());
    for (let step = 0; step < 200; step += 1) {
      run(cluster.take(randomStep(cluster.moment, prng)));
      const logs = logsIn(cluster.moment);
      tables.set(tableKey(logs), tableOf(logs));
    }
  }
  assert.ok(tables.size > 5000, `${tables.size}`);
  for (const table of tables.values())
    assert.equal(solveTable(table).possible, true, tableText(table));
});

test('an entry that all possible winners have is not safe, if leaders can make its holders less up to date', () => {
  const tables = {
    // n2 overwrites the entries of term 4 with one of term 2, and then n1 can win.
    '1 3; 1 2 2 5; 1 2 4; 1 2 4; 1 2 4': 2,
    // n2 and n4 already have the older entry. n2 writes again to keep its majority, and n3 takes that entry from n4.
    '3; 1 1 4 4; 1 5; 1 1 4 4': 4,
  };
  for (const [text, elections] of Object.entries(tables)) {
    const table = readTable(text);
    const { candidates, safety } = solvedAndPlayed(table);
    assert.equal(candidates?.[0]?.run, null);
    assert.equal(safety?.safe.length, safeThrough(table.logs, { futureTerms: 1 }) - 1);
    assert.equal(safety?.safe.length, safeThrough(table.logs, { futureTerms: 4 }));
    assert.equal(safety?.losses[0]?.history.length, elections);
  }
});

test('a table can occur although its only histories write an entry that vanishes again', () => {
  const { history } = solvedAndPlayed(readTable('1; 1; 2; 3; 5 5; 5 6; 5 6'));
  assert.match(history[3] ?? '', /^Term 4: .* writes entry 2\.$/);
  // Without the unused term 4, there is no such entry.
  assert.equal(solveTable(readTable('1; 1; 2; 3; 4 4; 4 5; 4 5')).possible, false);
});

test('a table is undecided if the search can neither find a history nor rule one out', () => {
  assert.equal(solvedAndPlayed(readTable('1; 1; 2 2; 2 2; 6 6; 6 7 7')).possible, null);
});

test('the largest table is solved and played, whatever its nodes are called', () => {
  const names = ['leader', 'constructor', 'c1', 'all', 'Server 5', '6', 'é'];
  const logs = names.map((_, node) =>
    Array.from({ length: 20 }, (_, at) => (at < 19 ? 4 * at + 1 : 96 + (node % 4))),
  );
  assert.equal(solvedAndPlayed({ names, logs, crashed: [] }).possible, true);
});
