/** Runs all lessons on real clusters, compares their pictures with the simulated ones, and tests the `lesson` command. */

import assert from 'node:assert/strict';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, test } from 'node:test';
import type { Status } from '../../../src/core/control/index.ts';
import { isOnPath } from '../../../src/node/platform/index.ts';
import { readLessons } from '../../../src/programs/cli/cluster/lesson/lesson-files.ts';
import {
  type Lesson,
  needsRedis,
  renderLessonReport,
  type TimedLessonEvent,
} from '../../../src/screens/lesson/index.ts';
import { setVariable } from '../../engines/cluster/fakes.ts';
import { shortPause } from '../../helpers/load.ts';
import { holdPort, reservePorts } from '../../helpers/ports.ts';
import { Program } from '../../helpers/program.ts';
import { fileScope, temporaryFolder } from '../../helpers/resources.ts';
import { retryUntil } from '../../helpers/retries.ts';
import { missing } from '../../helpers/tools.ts';
import { fixtureText } from '../releases/format-fixtures.ts';
import { compareClusters } from './lesson-pictures.ts';

const scope = fileScope();
const program = Program.create(scope);
setVariable(scope, 'LETO_CLUSTER_HOME', temporaryFolder(scope));
const lessons = readLessons();

function eventsIn(stdout: string): TimedLessonEvent[] {
  return stdout
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as TimedLessonEvent);
}

/** Returns the titles of the lesson steps whose goal was already met when the step began. */
function earlySteps(notes: readonly TimedLessonEvent[]): string[] {
  return notes.flatMap((note) => (note.type === 'step' && note.isComplete ? note.title : []));
}

/** Checks that a lesson ran to its end, and that its report lists what was observed in each step. */
function assertFinished({ steps }: Lesson, notes: readonly TimedLessonEvent[], markdown: string) {
  assert.deepEqual(earlySteps(notes), [], 'complete before anything was done');
  const evidence = notes.flatMap((note) => (note.type === 'evidence' ? [note.text] : []));
  assert.equal(evidence.length, steps.filter(({ answer }) => answer !== '').length);
  const end = notes.at(-1);
  assert.ok(end?.type === 'end' && end.outcome.type === 'done', JSON.stringify(end));
  const report = markdown.replace(/\\(.)/g, '$1').replaceAll('&lt;', '<');
  for (const text of evidence.filter(Boolean))
    assert.ok(report.includes(`**Evidence:** ${text}.`), text);
}

function startLesson(...words: readonly string[]) {
  const child = program.start('lesson', ...words);
  let stdout = '';
  child.stdout?.on('data', (chunk) => {
    stdout += chunk;
  });
  const says = async (text: RegExp) => {
    const mayCome = () => child.exitCode === null && !stdout.includes('"type":"trouble"');
    while (!text.test(stdout) && mayCome()) await shortPause();
    assert.match(stdout, text);
  };
  return { child, closed: program.ended(child), says, output: () => stdout };
}

describe('lessons on real clusters', { concurrency: 2 }, () => {
  for (const lesson of lessons.filter((one) => needsRedis(one) || one.name === 'election')) {
    const { name } = lesson;
    const skip = needsRedis(lesson) && missing('redis-server');
    test(`the ${name} lesson runs unattended to its end, and its report lists each step's observed result`, {
      skip,
    }, async () => {
      const file = join(program.home, `${name}.md`);
      const flags = ['--auto', '--json', '--report', file, '--name', name];
      const { code, stdout, stderr } = await program.run('lesson', name, ...flags);
      assert.equal(code, 0, stderr + stdout);
      assertFinished(lesson, eventsIn(stdout), await readFile(file, 'utf8'));
    });
  }

  for (const lesson of lessons.filter((one) => !needsRedis(one))) {
    test(`each step of the ${lesson.name} lesson has the same picture on a real and on a simulated cluster`, async (t) => {
      const { events, places, simulatedPlaces, differences } = await compareClusters(t, lesson);
      assertFinished(lesson, events, renderLessonReport(events));
      assert.deepEqual(places, simulatedPlaces);
      assert.equal(new Set(places.map((place) => place.split(' ')[0])).size, lesson.steps.length);
      for (const { place, real, simulated } of differences)
        assert.deepEqual({ place, picture: real }, { place, picture: simulated });
    });
  }
});

test('in the lost-entry lesson, the client whose write is lost gets an UNCERTAIN error', async () => {
  const { stdout } = await program.run('lesson', 'lost-entry', '--auto');
  assert.match(stdout, /\(error\) UNCERTAIN /);
  assert.match(
    stdout,
    /\n {2}> leto-cluster --name lesson heal\n[\s\S]*no node\s+holds\s+SET\s+b\s+2/,
  );
  const [, command = ''] = /\ndone\nnext: (.+) lesson log-repair\n$/.exec(stdout) ?? [];
  assert.match(
    command,
    isOnPath('leto-cluster') ? /^leto-cluster$/ : /^node .*leto-cluster\.js'?$/,
  );
});

test('lesson --web prints the URL of its page and runs to the end', async () => {
  const flags = ['--web', '--auto', '--pace', '0', '--json', '--name', 'page'];
  const { code, stdout, stderr } = await program.run('lesson', 'first-write', ...flags);
  assert.equal(code, 0, stderr + stdout);
  assert.match(stderr, /^leto-cluster: page: http:\/\/127\.0\.0\.1:\d+\/#\S+$/m);
  const end = eventsIn(stdout).at(-1);
  assert.ok(end?.type === 'end' && end.outcome.type === 'done');
});

test('`lesson --auto` waits for --pace before a step, and its cluster listens on --port', async (t) => {
  const file = join(program.home, 'paced.md');
  await writeFile(
    file,
    '# Paced\n\nTeaches.\n\n## Kill\n\nDo it.\n\n- do: kill n2\n- until: n2 is dead\n',
  );
  const port = await holdPort(t, await reservePorts(3));
  const refused = await program.run('lesson', file, '--auto', '--port', `${port}`);
  assert.match(refused.stderr, new RegExp(`port ${port} is in use`));
  const { stdout } = await program.run('lesson', file, '--auto', '--pace', '2s', '--json');
  const timesMs = eventsIn(stdout).map(({ at }) => Date.parse(at));
  assert.ok(Math.max(...timesMs) - Math.min(...timesMs) >= 1900, stdout);
});

test('a lesson advances on Enter or on a command from another shell, and Ctrl-C writes a partial report', async () => {
  const file = join(program.home, 'student.md');
  // In this version of the lesson, the student kills the leader.
  const lesson = join(program.home, 'election.md');
  await writeFile(lesson, fixtureText('37d78a9', 'lesson-election.md'));
  const { child, closed, says, output } = startLesson(lesson, '--json', '--report', file);
  await says(/"type":"step","number":1/);
  // A lesson sets its own election timeouts, so there may be no leader at this moment.
  await retryUntil('there was no leader', async () => {
    const { code, stderr } = await program.run('--name', 'lesson', 'kill', 'leader');
    if (stderr.includes('there is no leader now')) return false;
    assert.equal(code, 0, stderr);
    return true;
  });
  await says(/"type":"step","number":2/);
  child.stdin?.write('\n');
  await says(/"type":"step","number":3/);
  child.stdin?.write('\n');
  await says(/"type":"step","number":4/);
  const by = eventsIn(output()).flatMap((note) => (note.type === 'evidence' ? [note.by] : []));
  assert.deepEqual(by, ['student', 'program']);
  const status = await program.run('status', '--name', 'lesson', '--json');
  assert.ok((JSON.parse(status.stdout) as Status).nodes.some(({ state }) => state === 'dead'));
  child.kill('SIGINT');
  const code = await closed;
  assert.equal(code, 1);
  assert.match(
    await readFile(file, 'utf8'),
    /## Not finished\n\nThe lesson ended at .*step 4 of 7\.\n$/,
  );
  assert.equal((await program.run('status', '--name', 'lesson')).code, 3);
});

test('a write sent from another terminal during a lesson returns OK once the student advances through the next steps', async () => {
  const { child, closed, says } = startLesson('first-write', '--json', '--name', 'other');
  await says(/"type":"step","number":1/);
  child.stdin?.write('\n');
  await says(/"commands":\["leto-cluster --name other send n1 \\"set course raft\\""\]/);
  const sent = program.run('--name', 'other', 'send', 'n1', 'set course raft');
  await says(/"type":"step","number":3/);
  child.stdin?.write('\n');
  await says(/"type":"step","number":4/);
  child.stdin?.write('\n');
  await says(/"type":"step","number":5/);
  assert.equal((await sent).stdout, 'OK\n');
  child.kill('SIGINT');
  await closed;
});

test('`lesson list` prints all lessons in teaching order', async () => {
  const { code, stdout } = await program.run('lesson', 'list');
  assert.equal(code, 0);
  const names = stdout.split('\n').flatMap((line) => line.split(' ')[0] || []);
  assert.deepEqual(names, ['LESSON', ...lessons.map(({ name }) => name)]);
  const listed = JSON.parse((await program.run('lesson', 'list', '--json')).stdout);
  assert.deepEqual(
    listed.map((lesson: { name: string }) => lesson.name),
    lessons.map(({ name }) => name),
  );
});

test('`lesson list` marks the lessons that need Redis', async () => {
  const { stdout } = await program.run('lesson', 'list');
  assert.deepEqual(stdout.match(/^\S+(?=.* \(needs Redis\)$)/gm), ['why-raft']);
  const listed: { name: string; needsRedis: boolean }[] = JSON.parse(
    (await program.run('lesson', 'list', '--json')).stdout,
  );
  assert.deepEqual(
    listed.filter(({ needsRedis }) => needsRedis).map(({ name }) => name),
    ['why-raft'],
  );
});

test('`lesson` exits with code 2 if the lesson is unknown, or if it needs keyboard input and stdin is closed', async () => {
  const unknown = await program.run('lesson', 'paxos');
  assert.equal(unknown.code, 2);
  assert.match(
    unknown.stderr,
    /^leto-cluster: there is no lesson \(hidden\); choose one of basics, .*\n$/,
  );
  const child = program.start('lesson', 'election', '--name', 'nobody');
  let stderr = '';
  child.stderr?.on('data', (chunk) => {
    stderr += chunk;
  });
  child.stdin?.end();
  const code = await program.ended(child);
  assert.equal(code, 2);
  assert.match(stderr, /Enter cannot be pressed; add --auto/);
});
