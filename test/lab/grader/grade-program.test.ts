/** Tests how a grade comes about, on nodes in this thread. lab-check.slow.test.ts grades real programs. */

import assert from 'node:assert/strict';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import {
  gradeProgram,
  type LabCheckOptions,
  type LabGrade,
  replayOnProgram,
} from '../../../src/lab/grader/index.ts';
import {
  type LabAnswer,
  type LabInput,
  type LabNodeClass,
  PaperRaft,
  type ProgramFault,
  raftWithout,
  StageReach,
  trialsOf,
} from '../../../src/lab/harness/index.ts';
import { RandomTrial } from '../../../src/lab/harness/search/random-trial.ts';
import { failureDocument } from '../../../src/lab/page/index.ts';
import { temporaryFolder } from '../../helpers/resources.ts';
import { type AnyNodeClass, CountedNodes } from '../harness/counted-nodes.ts';
import { elected, electWith, heartbeatAt, restart, timeoutAt } from '../harness/short-steps.ts';
import { lostWriteFailure } from '../page/lab-failures.ts';
import { playbackIn } from '../page/saved-playback.ts';
import { starterNode } from '../paper/starter-node.ts';
import { timeoutOf } from '../paper/timers.ts';
import { runInProcess } from './in-process.ts';

const command = ['in-process'];
const Forgetful = raftWithout['persistent-vote'];

/** Lets a stage pass after one round, however little its trials have reached. */
function skipAims(t: TestContext): void {
  t.mock.getter(StageReach.prototype, 'unreached', () => []);
}

/** Returns a function that grades a class, by default on persistence. Random trials pass at once, and reach all aims. */
function graderOf(t: TestContext) {
  let Graded: AnyNodeClass = PaperRaft;
  runInProcess(t, () => new CountedNodes(Graded));
  t.mock.method(RandomTrial.prototype, 'search', function* () {
    yield* [];
    return null;
  });
  skipAims(t);
  return async (
    NodeClass: AnyNodeClass,
    options: Partial<LabCheckOptions> = {},
    onNews = (_type: string) => {},
  ) => {
    Graded = NodeClass;
    const news: string[] = [];
    const grade = await gradeProgram({ command, stages: ['persistence'], ...options }, (item) => {
      news.push(item.type === 'replayed' ? `replayed ${item.saved}` : `${item.type} ${item.stage}`);
      onNews(item.type);
    });
    return { ...grade, news };
  };
}

const statusesOf = ({ stages }: LabGrade) =>
  stages.map(({ stage, status }) => `${stage} ${status}`).join(', ');

function declaring(fields: object): LabNodeClass {
  return class extends PaperRaft {
    override answer(input: LabInput): LabAnswer {
      const answer = super.answer(input);
      return { ...answer, done: { ...answer.done, ...fields } };
    }
  };
}

test("stages are graded in the lab's order up to the first failure, which is shortened and explained", async (t) => {
  const progress: string[] = [];
  const grade = await graderOf(t)(Forgetful, {
    stages: ['kv', 'persistence', 'election'],
    seed: 7,
    onProgress: ({ stage, done, total }) => progress.push(`${stage} ${done}/${total}`),
  });
  assert.equal(statusesOf(grade), 'election passed, persistence failed, kv skipped');
  assert.deepEqual(grade.news, ['passed election', 'shrinking persistence']);
  const total = trialsOf('election', 7).length;
  assert.deepEqual(
    progress.slice(0, total + 1),
    Array.from({ length: total + 1 }, (_, done) => `election ${done}/${total}`),
  );
  assert.deepEqual(
    [grade.passed, grade.seed, grade.file, grade.wholeMessages],
    [false, 7, null, undefined],
  );
  assert.deepEqual(
    grade.stages.map(({ reached, unreached }) => [reached?.elections, unreached]),
    [
      [12, []],
      [undefined, []],
      [undefined, []],
    ],
  );
  assert.equal(grade.failure?.guarantee, 'election-safety');
  assert.deepEqual(grade.failure.trace.steps, [
    ...elected,
    restart('n2'),
    ...electWith('n3', 'n2'),
  ]);
  assert.equal(grade.failure.cause?.step, 2);
});

test('the same seed gives the same random trials, and another seed gives others', async (t) => {
  const { search } = RandomTrial.prototype;
  runInProcess(t, () => new CountedNodes(PaperRaft));
  skipAims(t);
  const starts: unknown[] = [];
  const noteStart = function* (this: RandomTrial, ...args: Parameters<typeof search>) {
    starts.push(search.apply(this, args).next().value);
    yield* [];
    return null;
  };
  t.mock.method(RandomTrial.prototype, 'search', noteStart);
  const startsWith = async (seed: number) => {
    await gradeProgram({ command, stages: ['election'], seed }, () => {});
    return JSON.stringify(starts.splice(0));
  };
  const first = await startsWith(2);
  assert.equal(await startsWith(2), first);
  assert.notEqual(await startsWith(3), first);
});

test('a seed of 0 is not replaced by the default seed', async (t) => {
  assert.equal((await graderOf(t)(PaperRaft, { stages: ['election'], seed: 0 })).seed, 0);
});

test('a failure is saved, is replayed in place of the trials, and is deleted once the stage passes', async (t) => {
  const [grade, failuresDir] = [graderOf(t), join(temporaryFolder(t), 'failures')];
  const first = await grade(Forgetful, { failuresDir });
  assert.deepEqual(
    [first.file, first.stages[0]?.saved, first.warnings],
    [join(failuresDir, 'persistence.html'), null, []],
  );
  const second = await grade(Forgetful, {
    failuresDir,
    onProgress: () => assert.fail('a trial ran'),
  });
  assert.deepEqual(
    [second.news[0], second.stages[0]?.saved, second.failure],
    ['replayed failing', 'failing', first.failure],
  );
  const third = await grade(PaperRaft, { failuresDir, wholeMessages: true });
  assert.deepEqual(third.news, ['replayed fixed', 'passed persistence']);
  assert.deepEqual([third.passed, third.wholeMessages, readdirSync(failuresDir)], [true, true, []]);
});

test('a saved failure whose steps no longer apply counts as fixed only after the trials have passed', async (t) => {
  const failuresDir = temporaryFolder(t);
  const trace = { nodes: 3, seed: 1, steps: [heartbeatAt('n1')] };
  writeFileSync(
    join(failuresDir, 'persistence.html'),
    failureDocument({ ...lostWriteFailure(), trace }, ''),
  );
  const { news } = await graderOf(t)(PaperRaft, { failuresDir });
  assert.deepEqual(news, ['replayed null', 'passed persistence', 'replayed fixed']);
});

test('a file that is not a saved failure causes a warning, and is neither overwritten nor deleted', async (t) => {
  const [grade, failuresDir] = [graderOf(t), temporaryFolder(t)];
  const notes = join(failuresDir, 'persistence.html');
  writeFileSync(notes, 'my notes');
  const { file, warnings } = await grade(Forgetful, { failuresDir });
  assert.equal(file, null);
  assert.match(
    warnings.join('\n'),
    /is damaged or not a saved failure.*\nthe failure was not saved/,
  );
  assert.equal((await grade(PaperRaft, { failuresDir })).passed, true);
  assert.equal(readFileSync(notes, 'utf8'), 'my notes');
});

test('a harmless departure is reported once, with its shortest example, and fails only a strict check', async (t) => {
  class Hopeful extends PaperRaft {
    override answer(input: LabInput): LabAnswer {
      const answer = super.answer(input);
      return { ...answer, done: { ...answer.done, matchIndex: { n2: 99 } } };
    }
  }
  const grade = graderOf(t);
  const { passed, departures } = await grade(Hopeful, { stages: ['persistence', 'kv'] });
  assert.equal(passed, true);
  // The shortest way to a leader is a timeout, a request and a vote, among three nodes.
  assert.deepEqual(
    departures.map(({ stage, trace }) => [stage, trace.nodes, trace.steps.length]),
    [['persistence', 3, 3]],
  );
  const strict = await grade(Hopeful, { strict: true });
  assert.equal(statusesOf(strict), 'persistence failed');
  assert.match(
    strict.failure?.lines.join('\n') ?? '',
    /^Warning: n1 has matchIndex 99 .* a strict check fails on a warning\.$/s,
  );
});

test('a warning about the election timeouts does not fail a strict check', async (t) => {
  const Narrow = await starterNode('narrow', [timeoutOf('150 + 15 * this.random')]);
  const { failure, departures } = await graderOf(t)(Narrow, { stages: ['election'], strict: true });
  assert.match(departures[0]?.text ?? '', /all other candidates have timeouts between/);
  assert.equal(failure, null);
});

test('a check that runs out of time fails its stage, of four or six by the version that the node declares', async (t) => {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const grade = graderOf(t);
  const options = {
    stages: undefined,
    timeoutMs: 2500,
    onProgress: () => t.mock.timers.tick(2500),
  };
  const four = await grade(PaperRaft, options);
  assert.equal(
    statusesOf(four),
    'election failed, replication skipped, persistence skipped, kv skipped',
  );
  assert.match(four.failure?.text ?? '', /time limit of 2\.5 s/);
  assert.equal((await grade(declaring({ protocolVersion: 3 }), options)).stages.length, 6);

  const stopping = new AbortController();
  const onProgress = () => stopping.abort(new Error('enough'));
  await assert.rejects(
    grade(PaperRaft, { ...options, signal: stopping.signal, onProgress }),
    /enough/,
  );
});

test('a report and its saved page say so if the time limit left the run unshrunk, and the next check shrinks it', async (t) => {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const [grade, failuresDir] = [graderOf(t), temporaryFolder(t)];
  const savedContext = () =>
    playbackIn(readFileSync(join(failuresDir, 'persistence.html'), 'utf8')).context;
  const options = { failuresDir, timeoutMs: 2500 };
  const long = await grade(Forgetful, options, (type) => {
    if (type === 'shrinking') t.mock.timers.tick(2500);
  });
  assert.equal(long.failure?.guarantee, 'election-safety');
  assert.match(
    long.failure.lines.join('\n'),
    /\n\nThis run was not shrunk, .* time limit of 2\.5 s\..*\nTo get a short run, .*--timeout.*$/,
  );
  assert.equal(savedContext().unshrunkAfterMs, 2500);
  const short = await grade(Forgetful, options);
  assert.doesNotMatch(short.failure?.lines.join('\n') ?? 'not shrunk', /not shrunk/);
  assert.equal(savedContext().unshrunkAfterMs, undefined);
});

test('a node without snapshots fails that stage, with the advice that suits its starter', async (t) => {
  const [grade, cwd] = [graderOf(t), temporaryFolder(t)];
  const advice = async (NodeClass: LabNodeClass = PaperRaft) =>
    (await grade(NodeClass, { cwd, stages: ['snapshots'] })).failure?.text ?? '';
  assert.match(await advice(), /does not declare version 3.* With your own plumbing/);
  writeFileSync(join(cwd, 'plumbing.py'), '');
  assert.match(await advice(), /from an earlier release.*--upgrade$/);
  writeFileSync(join(cwd, 'plumbing.py'), 'protocolVersion');
  assert.match(await advice(), /In your starter, the handler onTakeSnapshot/);
  assert.match(
    await advice(declaring({ protocolVersion: 3 })),
    /answered TakeSnapshot with no new snapshot/,
  );
});

test('a node that cannot start, or that is correct but not deterministic, fails without a saved file', async (t) => {
  class Unfinished extends PaperRaft {
    override onStart(): void {
      throw new Error('not written yet');
    }
  }
  let requests = 0;
  class Counting extends PaperRaft {
    override send(...[dest, body]: Parameters<PaperRaft['send']>): void {
      super.send(dest, body.type === 'ClientReply' ? { ...body, serial: requests++ } : body);
    }
  }
  const [grade, failuresDir] = [graderOf(t), temporaryFolder(t)];
  const unfinished = await grade(Unfinished, { failuresDir });
  assert.deepEqual(unfinished.failure?.lines.slice(0, 2), [
    '  0. n1 fails to start.',
    '     n1 | not written yet',
  ]);
  const counting = await grade(Counting, { failuresDir });
  assert.match(
    counting.failure?.lines.join('\n') ?? '',
    /^Broken: The protocol of the lab\. .*answers differ:\n[^\n]* answers in two ways\.$/s,
  );
  assert.deepEqual(readdirSync(failuresDir), []);
});

type Change = (answer: LabAnswer) => LabAnswer | ProgramFault;
const usual: Change = (answer) => answer;
const reporting =
  (fields: object): Change =>
  (answer) => ({ ...answer, done: { ...answer.done, ...fields } });
const timer = (electionTimerMs: number) => reporting({ electionTimerMs });
const failing =
  (fault: ProgramFault['fault']): Change =>
  () => ({ fault, text: `A ${fault}.`, stderr: '' });

/** How the first run and its two repetitions answer an election timeout. */
const repetitions: Record<string, readonly [readonly Change[], RegExp]> = {
  'only stderr and the order of persist differ': [
    [
      (answer) => ({ ...answer, stderr: 'hello' }),
      reporting({ persist: ['votedFor', 'currentTerm', 'votedFor'] }),
    ],
    /^passed$/,
  ],
  'every run differs': [
    [200, 201, 202].map(timer),
    /^n1 .* this ElectionTimeout in two ways\.\nFirst: Done.electionTimerMs was 200\nThen: Done.electionTimerMs was 201\nThe usual causes/,
  ],
  'only the first run differs': [
    [reporting({ persist: [] })],
    /First: Done.persist was \[\]\n.*\nNew processes agree/,
  ],
  'the order of messages differs': [
    [usual, (answer) => ({ ...answer, messages: answer.messages.toReversed() })],
    /First: messages\[0\].dest was "n2"\n.*"n3"\nIt sent to the same nodes in another order/,
  ],
  'a message is missing': [
    [usual, (answer) => ({ ...answer, messages: [] })],
    /Then: messages\[0\] was missing\nThe usual causes/,
  ],
  'one run hangs': [
    [usual, failing('hang')],
    /First: it answered as usual\.\nThen: A hang\.\nIf the machine was overloaded/,
  ],
  'one run crashes': [[failing('crash')], /First: A crash\.\nThen: it answered as usual/],
  'every run crashes': [[failing('crash'), failing('crash')], /^A crash\.$/],
  'one run has stray output': [[timer(200), usual, failing('garbage')], /^A garbage\.$/],
};

for (const [what, [changes, verdict]] of Object.entries(repetitions)) {
  test(`a replay is repeated to judge whether the node is deterministic: ${what}`, async (t) => {
    runInProcess(t, (earlier) => {
      class Changing extends CountedNodes {
        override answer(input: LabInput) {
          const answer = super.answer(input) as LabAnswer;
          return input.body.type === 'ElectionTimeout'
            ? (changes[earlier] ?? usual)(answer)
            : answer;
        }
      }
      return new Changing(PaperRaft);
    });
    const { passed, failure, html, steps } = await replayOnProgram({
      command,
      trace: { nodes: 3, seed: 1, steps: elected },
    });
    assert.match(failure?.text ?? 'passed', verdict);
    assert.deepEqual([passed, html === null, steps.length], [!failure, !failure, 3]);
    if (failure) assert.deepEqual(failure.trace.steps, [timeoutAt('n1')]);
  });
}
