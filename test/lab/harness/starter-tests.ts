/** The tests that each language's starter must pass. */

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { Prng } from '../../../src/core/base/index.ts';
import { installsSnapshot } from '../../../src/lab/harness/cluster/snapshots.ts';
import {
  JudgedRun,
  type LabInput,
  type LabMoment,
  type LabStep,
  type LabTurn,
  nameOfMessage,
  nodesOfClass,
} from '../../../src/lab/harness/index.ts';
import { retryStepOf } from '../../../src/lab/harness/judge/calm-goal.ts';
import {
  type StarterLanguage,
  starterOf,
} from '../../../src/programs/cli/cluster/lab/init-starter.ts';
import { temporaryFolder } from '../../helpers/resources.ts';
import { blocksOfDocument } from '../../product/docs/documents.ts';
import { SnapshotRaft } from './snapshot-raft.ts';

interface Line {
  readonly body: { readonly type: string } | undefined;
}

interface StarterUnderTest {
  readonly language: StarterLanguage;
  /** Returns the command that starts the node in this folder, after compiling it if necessary. */
  prepare(folder: string): readonly string[];
  /** Adapts an expected output line to the way this language serializes it. */
  asWritten?(line: Line): Line;
  /**
   * A test value to use instead of the default, for languages whose strings cannot hold a lone
   * surrogate.
   */
  readonly value?: string;
  /**
   * Adds a handler for Ping messages. It adds the Ping's `count` to `custom.count`, persists the
   * sum unless `count` was 0, and replies with the sum in a Pong.
   */
  withOnMessage(source: string): string;
  readonly skip?: string | false;
  /**
   * Code for a handler that mutates data in place. It prints "é ✓", then sends a ClientReply and mutates it. Its first
   * run also changes the term of log[2], and later runs change the key of log[3].
   */
  readonly changesInPlace: string;
  /**
   * Faulty lines to insert into the election timeout handler, each with the error it must cause.
   */
  readonly slips: readonly (readonly [line: string, error: RegExp])[];
  /** Inserts a line into the election timeout handler. */
  withLine(source: string, line: string): string;
}

const fromLab = (body: object) => ({ src: 'lab', dest: 'n1', random: 0.5, body });
const start = { type: 'Init', nodeId: 'n1', nodeIds: ['n1', 'n2'], currentTerm: 1, votedFor: null };
const ping = (count: number) => ({ ...fromLab({ type: 'Ping', count }), src: 'n2' });
const timeout = fromLab({ type: 'ElectionTimeout' });

export function testStarter(starter: StarterUnderTest): void {
  testSolution(starter);
  testPlumbing(starter);
  testOpenProtocol(starter);
}

function testSolution(starter: StarterUnderTest): void {
  const { language, skip = false, asWritten = (line) => line } = starter;

  test(`the lab's ${language} sample solution gives the same output as the grader's reference Raft on random inputs`, {
    skip,
  }, (t) => {
    const turns = [1, 3, 3, 3, 4, 5, 5, 2, 7].flatMap(randomTurns);
    assert.ok(
      turns.some(({ before, after }) => after.isRunning && after.log.length < before.log.length),
    );
    assert.ok(turns.some(installsSnapshot));
    const paper = turns.map(({ input }) => input);
    const { lines, stderr } = answers(t, starter, paper, null);
    assert.equal(stderr, '');
    assert.deepEqual(lines, linesOfPaper(paper).map(asWritten));
  });

  test(`the lab's ${language} sample solution produces the example messages in lab-protocol.md`, {
    skip,
  }, (t) => {
    const [block] = blocksOfDocument('docs/reference/lab-protocol.md');
    const marked = (mark: string) =>
      (block?.text.split('\n') ?? [])
        .filter((line) => line.startsWith(mark))
        .map((line) => JSON.parse(line.slice(1)));
    assert.ok(marked('>').length > 0);
    assert.deepEqual(answers(t, starter, marked('>'), null).lines, marked('<').map(asWritten));
  });
}

function testPlumbing(starter: StarterUnderTest): void {
  const { language, skip = false, asWritten = (line) => line, value = 'é ✓ \ud800' } = starter;
  const command = (key: string) => ({
    client: 'c1',
    op: 'set',
    key,
    value: key === 'b' ? '' : value,
  });
  const entries = ['a', 'b', 'c'].map((key) => ({ term: 1, command: command(key) }));
  const init = fromLab({ ...start, log: entries });
  const adding = (line: string) => (source: string) => starter.withLine(source, line);

  test(`the ${language} starter code ignores mutations of an already sent message, but reports mutated log entries to the grader`, {
    skip,
  }, (t) => {
    const { lines, stderr } = answers(
      t,
      starter,
      [init, timeout, timeout, timeout],
      adding(starter.changesInPlace),
    );
    assert.match(stderr, /^Begin in on_?start in raft.*é ✓/is);
    const reply = { type: 'ClientReply', ok: true };
    assert.deepEqual(lines[1].body, asWritten({ body: reply }).body);
    const last = { term: 1, command: command('z') };
    assert.deepEqual(
      lines.filter(({ dest }) => dest === 'lab').map(({ body }) => body.log),
      [
        undefined,
        { from: 2, entries: [{ ...entries[1], term: 2 }, entries[2]] },
        { from: 3, entries: [last] },
        undefined,
      ],
    );
  });

  test(`the ${language} starter code exits with code 1 and explains the fix when a student misuses its API`, {
    skip,
  }, (t) => {
    for (const [line, error] of starter.slips) {
      const { status, stderr } = answers(t, starter, [init, timeout], adding(line));
      assert.equal(status, 1, line);
      assert.match(stderr, error);
      assert.doesNotMatch(stderr, /plumbing/);
    }
  });
}

function testOpenProtocol(starter: StarterUnderTest): void {
  const { language, skip = false } = starter;
  const init = fromLab({ ...start, log: [] });

  test(`a ${language} node can send custom messages and persist custom state`, { skip }, (t) => {
    const restart = fromLab({ ...init.body, custom: { count: 10 } });
    const inputs = [init, ping(2), ping(0), restart, ping(3), init, ping(1)];
    const { lines } = answers(t, starter, inputs, starter.withOnMessage);
    assert.deepEqual(
      lines.filter(({ dest }) => dest === 'n2').map(({ body }) => body),
      [2, 2, 13, 1].map((count) => ({ type: 'Pong', count })),
    );
    assert.deepEqual(
      lines.filter(({ body }) => body.persist).map(({ body }) => [body.persist, body.custom]),
      [2, 13, 1].map((count) => [['custom'], { count }]),
    );
  });

  test(`an unhandled message type makes the ${language} starter exit and name the method to add`, {
    skip,
  }, (t) => {
    const { status, stderr } = answers(t, starter, [init, ping(1)], null);
    assert.equal(status, 1);
    assert.match(stderr, /n2 sent a Ping\..*add the method on_?message\(/i);
  });
}

/**
 * Feeds `inputs` to the solution if `edit` is null. Otherwise feeds them to the empty starter,
 * after applying `edit` to every file except the support code.
 */
function answers(
  t: TestContext,
  starter: StarterUnderTest,
  inputs: readonly object[],
  edit: ((source: string) => string) | null,
) {
  const cwd = temporaryFolder(t);
  for (const [name, text] of starterOf(starter.language, edit === null).files)
    writeFileSync(join(cwd, name), edit && !name.startsWith('plumbing') ? edit(text) : text);
  const [program = '', ...words] = starter.prepare(cwd);
  writeFileSync(join(cwd, 'package.json'), '{"type":"commonjs"}');
  const input = inputs.map((each) => `${JSON.stringify(each)}\n`).join('');
  const { status, stdout, stderr } = spawnSync(program, words, {
    cwd,
    input,
    encoding: 'utf8',
    maxBuffer: 2 ** 28,
  });
  return {
    status,
    stderr,
    lines: stdout
      .split('\n')
      .slice(0, -1)
      .map((text) => JSON.parse(text)),
  };
}

function linesOfPaper(inputs: readonly LabInput[]): Line[] {
  let node: SnapshotRaft | undefined;
  return inputs.flatMap((input) => {
    if (input.body.type === 'Init') node = new SnapshotRaft(input.body);
    const { messages = [], done } = node?.answer(input) ?? {};
    return [...messages, { src: input.dest, dest: 'lab', body: done }];
  });
}

/**
 * Returns every input of a random run with the node's answer to it, sorted by node so that a single process can replay
 * them all.
 */
function randomTurns(nodes: number, seed: number): LabTurn[] {
  const prng = new Prng(seed);
  const run = new JudgedRun(nodes, seed);
  const carryOut = nodesOfClass(SnapshotRaft);
  carryOut(run.start());
  for (let count = 0; count < 700; count += 1) carryOut(run.take(randomStep(run.moment, prng)));
  return run.records
    .flatMap(({ turns }) => turns)
    .sort((a, b) => a.input.dest.localeCompare(b.input.dest));
}

function randomStep({ nodes, messages, calls }: LabMoment, prng: Prng): LabStep {
  if (messages.length > 0 && prng.chance(0.8)) {
    const name = nameOfMessage(messages, prng.pick(messages.slice(-8)));
    if (prng.chance(0.3)) return { type: 'drop', ...name };
    const entriesMax = prng.pick([1, 100]);
    return {
      type: 'deliver',
      ...name,
      entriesMax,
      keepsCopy: prng.chance(0.1),
      withReply: prng.chance(0.5),
    };
  }
  const node = prng.pick(nodes).id;
  const key = prng.pick(['x', '__proto__', 'é']);
  const type = prng.pick([
    'timeout',
    'heartbeat',
    'restart',
    'snapshot',
    'retry',
    'get',
    'set',
    'set',
  ] as const);
  if (type === 'retry')
    return calls.length > 0
      ? retryStepOf(node, prng.pick(calls).command)
      : { type: 'timeout', node };
  if (type === 'set') return { type, node, key, value: `${prng.below(100)}` };
  return type === 'get' ? { type, node, key } : { type, node };
}
