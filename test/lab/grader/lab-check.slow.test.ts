/** Tests `lab check` and `leto-cluster/lab` by inserting bugs into the lab's reference solution. */

import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { type TestContext, test } from 'node:test';
import { gradeProgram } from '../../../src/lab/grader/index.ts';
import { starterOf } from '../../../src/programs/cli/cluster/lab/init-starter.ts';
import { checkLab, type LabGrade, replayLab } from '../../../src/programs/library/lab.ts';
import { shortPause } from '../../helpers/load.ts';
import { fileAppears, programFile } from '../../helpers/program.ts';
import { endWithTest, temporaryFolder } from '../../helpers/resources.ts';
import { blocksOfDocument } from '../../product/docs/documents.ts';
import { releasedStarter } from '../../product/releases/released-starters.ts';
import { root } from '../../product/style/source-files.ts';
import { idleNode } from './programs.ts';

type Edit = readonly [old: string, replacement: string];

const command = [process.execPath, 'raft.mjs'];
const votesTwice: Edit = ['&& isFree &&', '&& (console.log("asked"), true) &&'];
const forgetsVote: Edit = ["persist('currentTerm', 'votedFor')", "persist('currentTerm')"];

function writeNode(folder: string, ...edits: Edit[]): string {
  mkdirSync(folder, { recursive: true });
  for (const [name, source] of starterOf('js', true).files) {
    const edited = edits.reduce((code, edit) => code.replace(...edit), source);
    writeFileSync(join(folder, name), name === 'raft.mjs' ? edited : source);
  }
  return folder;
}

function start(t: TestContext, cwd: string, ...words: string[]) {
  return endWithTest(t, spawn(process.execPath, words, { cwd }));
}

async function runNode(t: TestContext, cwd: string, ...words: string[]) {
  const child = start(t, cwd, ...words);
  const ends = [text(child.stdout), text(child.stderr), once(child, 'close')] as const;
  const [stdout, stderr, [code]] = await Promise.all(ends);
  return { stdout, stderr, code };
}

function check(t: TestContext, cwd: string, ...flags: string[]) {
  return runNode(t, cwd, programFile, 'lab', 'check', ...flags, '--', ...command);
}

test('the grader saves a failing scenario and replays it on later runs until the student fixes the bug', async (t) => {
  const folder = writeNode(temporaryFolder(t), votesTwice);
  const file = join(folder, 'lab-failures', 'election.html');
  const first = await check(t, folder);
  assert.equal(first.code, 1);
  assert.match(first.stdout, /seed 1.*FAILED.*n\d \| asked.*Election Safety.*election\.html/s);
  const again: LabGrade = JSON.parse((await check(t, folder, '--json')).stdout);
  assert.deepEqual(again.stages.slice(0, 2), [
    { stage: 'election', status: 'failed', saved: 'failing', reached: null, unreached: [] },
    { stage: 'replication', status: 'skipped', saved: null, reached: null, unreached: [] },
  ]);
  const other = join(folder, 'lab-failures', 'kv.html');
  writeFileSync(other, 'damaged');
  writeNode(folder);
  assert.equal((await check(t, folder, '--stage', 'election', '--no-save')).code, 0);
  assert.ok(existsSync(file));
  const fixed = await check(t, folder, '--stage', 'election');
  assert.equal(fixed.code, 0);
  assert.match(fixed.stdout, /election\.html no longer happens/);
  assert.match(fixed.stdout, /passed: .*\n +\d{3} elections\n/);
  assert.doesNotMatch(fixed.stderr, /damaged/);
  assert.equal(existsSync(file), false);
});

test("the grader does not mark an earlier failure as fixed if its steps cannot be replayed on the student's new code", async (t) => {
  const cwd = writeNode(temporaryFolder(t), votesTwice);
  const options = { command, cwd, failuresDir: cwd };
  const { file } = await checkLab({ ...options, stages: ['replication'] });
  const { stages } = await checkLab({ ...options, command: idleNode('') });
  assert.deepEqual(stages[1], {
    stage: 'replication',
    status: 'skipped',
    saved: null,
    reached: null,
    unreached: [],
  });
  assert.ok(file && existsSync(file));
});

test("the grader warns about a harmless deviation from the Raft paper's rules, and fails the student only with --strict", async (t) => {
  const cwd = writeNode(temporaryFolder(t), [
    'const isFree',
    'console.log("asked"); this.resetElectionTimer(); const isFree',
  ]);
  const { code, stdout } = await check(t, cwd, '--stage', 'election');
  assert.equal(code, 0);
  assert.match(
    stdout,
    /Warning: .*restarted its election timer.*\n.*refuses its vote.*\n +n\d \| asked/,
  );
  const strict = await check(t, cwd, '--strict', '--json');
  const { failure, departures, warnings }: LabGrade = JSON.parse(strict.stdout);
  assert.deepEqual([strict.code, failure?.guarantee, warnings], [1, 'program', []]);
  const [departure, ...others] = departures;
  assert.ok(departure && stdout.includes(departure.lines.join('\n')));
  assert.deepEqual(others, []);
  const { steps } = await replayLab({ command, cwd, trace: departure.trace });
  assert.match(steps.at(-1) ?? '', /refuses its vote/);
});

test('lab check --timeout stops a hanging node and still prints a grade', async (t) => {
  const cwd = writeNode(temporaryFolder(t), ['const isFree', 'for (;;); const isFree']);
  const { code, stdout } = await check(t, cwd, '--timeout', '1s', '--seed', '7', '--json');
  assert.equal(JSON.parse(stdout).seed, 7);
  assert.equal(code, 1);
  assert.match(JSON.parse(stdout).failure.text, /time limit of 1 s/);
});

test('the grader still reports the passes and failures found so far when it runs out of time', async (t) => {
  const cwd = writeNode(temporaryFolder(t), ['ok: true', 'ok: false']);
  const timeoutMs = 1000;
  t.mock.timers.enable({ apis: ['setTimeout'] });
  for (const [moment, guarantee] of [
    ['passed', 'program'],
    ['shrinking', 'progress'],
  ]) {
    const { stages, failure } = await gradeProgram({ command, cwd, timeoutMs }, ({ type }) => {
      if (type === moment) t.mock.timers.tick(timeoutMs);
    });
    assert.deepEqual(
      stages.map(({ status }) => status),
      ['passed', 'failed', 'skipped', 'skipped', 'skipped', 'skipped'],
    );
    assert.equal(failure?.guarantee, guarantee);
  }
});

test('the grader warns, but gives the same grade, when it cannot load or save a failing run', async (t) => {
  const cwd = writeNode(temporaryFolder(t), votesTwice);
  const file = join(cwd, 'election.html');
  const plain = await checkLab({ command, cwd, stages: ['election'] });
  const warningsWith = async (failuresDir: string) => {
    const grade = await checkLab({ command, cwd, stages: ['election'], failuresDir });
    assert.deepEqual(grade.failure, plain.failure);
    return grade.warnings.join('\n');
  };
  writeFileSync(file, '<html>');
  assert.match(await warningsWith(cwd), /is damaged.*\n.*was not saved/);
  assert.equal(readFileSync(file, 'utf8'), '<html>');
  rmSync(file);
  assert.equal(await warningsWith(cwd), '');
  const newer = readFileSync(file, 'utf8').replace(
    /\{"version":\d+,"trace"/,
    '{"version":99,"trace"',
  );
  writeFileSync(file, newer);
  assert.match(await warningsWith(cwd), /for a newer leto-cluster/);
  assert.equal(readFileSync(file, 'utf8'), newer);
  assert.match(await warningsWith(join(file, 'below')), /can't save the failure/);
});

test("when a student's node is non-deterministic, the failure names the output field that differed between runs and the likely cause", async (t) => {
  const textWith = async (...edits: Edit[]) => {
    const cwd = writeNode(temporaryFolder(t), ...edits);
    return (await checkLab({ command, cwd, stages: ['election'] })).failure?.text ?? 'passed';
  };
  const chance: Edit = ['this.random', 'Math.random()'];
  const expected = /not deterministic.*First: Done\.electionTimerMs was \d.*random numbers/s;
  assert.match(await textWith(chance), expected);
  assert.match(await textWith(chance, votesTwice), expected);
  const leak = await textWith([
    'this.store = new Map();',
    'this.currentTerm += globalThis.hasRun ?? 0; globalThis.hasRun = 1;',
  ]);
  assert.match(leak, /Done\.currentTerm.*real clock.*state that survives Init/s);
});

test("the grader reports a student's node as non-deterministic if it keeps its data in a global variable", async (t) => {
  const cwd = writeNode(temporaryFolder(t), [
    'this.store = new Map();',
    'this.store = globalThis.store ??= new Map();',
  ]);
  const { lines = [] } = (await checkLab({ command, cwd, stages: ['kv'] })).failure ?? {};
  assert.match(lines.join('\n'), /^Broken: .*\n.*is not deterministic.*a class variable/s);
  assert.equal(lines.filter((line) => /^[ >]*\d+\. /.test(line)).length, 1);
});

test('a node that keeps its state in memory across a restart does not pass persistence', async (t) => {
  const cwd = writeNode(temporaryFolder(t), [
    'run(Raft);',
    `let last = null;
    run(class extends Raft {
      constructor(init) {
        super(init);
        // The lab's disk holds only the mark that tells a restart from a new run.
        if (last && init.custom) Object.assign(this, { currentTerm: last.currentTerm, votedFor: last.votedFor, log: last.log });
        last = this;
        this.custom = true;
        super.persist('custom');
      }
      persist() {}
    });`,
  ]);
  const { failure } = await checkLab({ command, cwd, stages: ['persistence'] });
  assert.match(failure?.text ?? '', /is not deterministic.*state that survives Init/s);
});

test('a node that is killed from outside gets a hint about memory, and is not called non-deterministic', {
  skip: process.platform === 'win32' && 'Windows has no signals',
}, async (t) => {
  // The first kill hits only a reused process, as in a trial. The second hits only a new one, as in a repeated run.
  for (const isVictim of ['starts > 2', "starts === 1 && this.id === 'n1' && existsSync('used')"]) {
    const cwd = writeNode(
      temporaryFolder(t),
      ['class Raft', "import { existsSync, writeFileSync } from 'node:fs'; let starts = 0; $&"],
      ['onStart() {', "$& if (++starts === 5) writeFileSync('used', '');"],
      ['const isFree', `if (${isVictim}) process.kill(process.pid, 'SIGKILL'); $&`],
    );
    const { failure } = await checkLab({ command, cwd, stages: ['election'] });
    assert.match(failure?.text ?? '', /^n\d was ended by SIGKILL\. .*memory runs out/);
  }
});

test("when a student's node lets nextIndex fall below 1, the failure message says so", async (t) => {
  const cwd = writeNode(
    temporaryFolder(t),
    ['Math.max(matchIndex + 1, stepBack)', 'stepBack'],
    // Remove the solution's snapshot check, because a student's node has no snapshots yet at the replication stage.
    ['prevLogIndex < this.snapshotIndex) {', 'false) {'],
  );
  const { failure } = await checkLab({ command, cwd, stages: ['replication'] });
  assert.match(failure?.text ?? '', /nextIndex has fallen below 1/);
  assert.match(
    failure?.cause?.text ?? '',
    /got a refusal from n\d when nextIndex\[n\d\] was already 1/,
  );
});

test('a current starter with a misspelt snapshot handler is told its name, and is not told to upgrade', async (t) => {
  const cwd = writeNode(temporaryFolder(t), ['onTakeSnapshot', 'onTakeSnapshots']);
  const alone = await check(t, cwd, '--stage', 'snapshots');
  assert.match(alone.stdout, /FAILED.*the handler onTakeSnapshot .* is missing or misspelt/s);
  const all = await check(t, cwd);
  assert.match(all.stdout, /retries and snapshots were not checked.*the handler onTakeSnapshot /s);
  assert.doesNotMatch(alone.stdout + all.stdout, /upgrade/);
});

test('a starter from before snapshots is told how to upgrade', async (t) => {
  const { cwd } = releasedStarter(t, 'f3c0a47', 'js', 'solution');
  const words = ['--stage', 'snapshots', '--', process.execPath, join(cwd, 'raft.mjs')];
  const { stdout } = await runNode(t, temporaryFolder(t), programFile, 'lab', 'check', ...words);
  assert.match(stdout, /from an earlier release.*:\n {2}\S.* lab init \. --upgrade\n/);
});

test('a grade says so if cut messages were turned off', async (t) => {
  const words = ['--no-save', '--whole-messages', '--', ...idleNode('')];
  const run = (...flags: string[]) =>
    runNode(t, root, programFile, 'lab', 'check', ...flags, ...words);
  assert.match((await run()).stdout, /With --whole-messages, the lab cut no message short/);
  assert.equal(JSON.parse((await run('--json')).stdout).wholeMessages, true);
});

test("the grader fails a student's node that exits early, with a hint to keep reading its input", async () => {
  const command = idleNode('setImmediate(() => process.exit(0))');
  const { failure } = await checkLab({ command, stages: ['election'] });
  assert.match(failure?.text ?? '', /^n1 exited with code 0\. A node must keep reading/);
});

test("the grader fails a student's node that sends a message after reporting that it has finished handling an input", async () => {
  const late = `if (count > 1) setImmediate(() => console.log(JSON.stringify({ src: dest, dest: 'c1', body: { type: 'ClientReply', ok: false } })))`;
  const { failure } = await checkLab({ command: idleNode(late), stages: ['election'] });
  assert.match(failure?.text ?? '', /wrote after its Done line/);
});

test('the example scripts in lab-course.md work: one grades a folder of submissions and the other replays a scenario', async (t) => {
  const folder = writeNode(temporaryFolder(t), forgetsVote);
  writeNode(join(folder, 'submissions', 'a'), ['ok: true', 'ok: false']);
  writeNode(join(folder, 'submissions', 'b'), votesTwice);
  mkdirSync(join(folder, 'submissions', 'c'));
  mkdirSync(join(folder, 'node_modules'));
  symlinkSync(root, join(folder, 'node_modules', 'leto-cluster'), 'junction');
  const blocks = blocksOfDocument('docs/teaching/lab-course.md');
  const [grader = '', scenario = ''] = blocks.flatMap((b) => (b.language === 'ts' ? b.text : []));
  const run = (code: string) => runNode(t, folder, '--input-type=module', '-e', code);
  assert.match((await run(grader)).stdout, /^a: 25 points\n.*\nb: 0 points\n.*\nc: 0 points\n/s);
  assert.match((await run(scenario)).stdout, /n3.*leader/);
  assert.match(readFileSync(join(folder, 'forgotten-vote.html'), 'utf8'), /^<!doctype html>/);
});

test('checkLab, replayLab and `lab check` reject invalid arguments with a hint on how to fix them', async (t) => {
  const trace = (step: object) => ({ command, trace: { nodes: 3, seed: 1, steps: [step] } });
  const cases: [call: (options: never) => Promise<unknown>, options: unknown, message: RegExp][] = [
    [checkLab, undefined, /must be an object/],
    [checkLab, {}, /command is undefined; it must be a list/],
    [checkLab, { command: 'node raft.mjs' }, /it must be a list/],
    [checkLab, { command, stage: 'kv' }, /the nearest is stages/],
    [checkLab, { command, stages: [] }, /one or more of election/],
    [checkLab, { command, seed: 0.5 }, /a whole number/],
    [checkLab, { command, timeoutMs: 0 }, /a whole number from 1/],
    [checkLab, { command, cwd: 'nowhere' }, /a folder that exists/],
    [replayLab, trace({ type: 'calm', goal: 'all' }), /trace\.steps\.0\.goal is wrong/],
    [replayLab, trace({ type: 'kill', node: 'n4' }), /names n4, but trace\.nodes is 3/],
  ];
  for (const [call, options, message] of cases)
    await assert.rejects(call(options as never), { code: 'LETO_BAD_OPTION', message });
  const lines = [
    ['lab check', /name the program of your node after --/],
    ['lab check node raft.mjs', /lab check -- node raft\.mjs/],
    ['lab check kv -- node raft.mjs', /a stage needs --stage/],
  ] as const;
  for (const [line, message] of lines) {
    const { code, stderr } = await runNode(t, root, programFile, ...line.split(' '));
    assert.equal(code, 2);
    assert.match(stderr, message);
  }
});

function isRunning(pid: number): boolean {
  try {
    return !/\) Z /.test(readFileSync(`/proc/${pid}/stat`, 'utf8'));
  } catch {
    return false;
  }
}

test("a student's program and its child processes end when the grader is interrupted, killed or aborted", {
  skip: !existsSync('/proc/self/stat') && 'it needs /proc',
}, async (t) => {
  // The script first waits for a line of input. The grader sends one only after the program has
  // started and has been registered for cleanup.
  const script = `read line || exit; sleep 600 & echo $! $$ > new$$; mv new$$ pids
    while :; do sleep 1; done`;
  const wrapper = ['sh', '-c', script];
  for (const end of ['SIGINT', 'SIGTERM', 'SIGKILL', 'abort'] as const) {
    const cwd = temporaryFolder(t);
    const stop = new AbortController();
    const child =
      end === 'abort' ? null : start(t, cwd, programFile, 'lab', 'check', '--', ...wrapper);
    const ended = child
      ? once(child, 'exit')
      : assert.rejects(checkLab({ command: wrapper, cwd, signal: stop.signal }), {
          name: 'AbortError',
        });
    await fileAppears(join(cwd, 'pids'));
    const pids = readFileSync(join(cwd, 'pids'), 'utf8').split(' ').map(Number);
    assert.ok(pids.every(isRunning));
    if (end === 'abort') stop.abort();
    else child?.kill(end);
    await ended;
    while (pids.some(isRunning)) await shortPause();
  }
});

test('replayLab mentions a cut message only if the same steps do no harm without the cut', async (t) => {
  const vote = (from: string, to: string) =>
    ({ type: 'deliver', from, to, message: 'RequestVote', position: -1, withReply: true }) as const;
  const steps = [
    { type: 'timeout', node: 'n1' },
    vote('n1', 'n2'),
    { type: 'set', node: 'n1', key: 'x', value: '1', count: 2 },
    { ...vote('n1', 'n2'), message: 'AppendEntries', entriesMax: 1 },
    { type: 'timeout', node: 'n2' },
    vote('n2', 'n3'),
  ] as const;
  const reportWith = async (edit: Edit) => {
    const cwd = writeNode(temporaryFolder(t), edit);
    const { failure } = await replayLab({ command, cwd, trace: { nodes: 3, seed: 1, steps } });
    assert.ok(failure);
    return failure.lines.join('\n');
  };
  const confirmsTwo: Edit = ['success: true, matchIndex }', 'success: true, matchIndex: 2 }'];
  assert.match(await reportWith(confirmsTwo), /This run needs a message .* in step 4\./);
  const crashes: Edit = ['onElectionTimeout() {', '$& if (this.id === "n2") throw new Error();'];
  assert.doesNotMatch(await reportWith(crashes), /This run/);
});

test("a student's node gets the variables that make Python deterministic and write UTF-8", async () => {
  const node = idleNode('throw process.env.PYTHONHASHSEED + " " + process.env.PYTHONIOENCODING');
  assert.match(JSON.stringify((await checkLab({ command: node })).failure), /0 utf-8/);
});
