/**
 * Tests that the `world` subcommand writes the simulator's web page with a teacher's own lessons, or reports an error
 * and writes nothing.
 */

import assert from 'node:assert/strict';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { readWorldLessonTexts } from '../../../src/programs/cli/cluster/lesson/lesson-files.ts';
import { eventually } from '../../engines/cluster/fakes.ts';
import { quizText } from '../../screens/web/quiz-lesson.ts';
import { programInProcess } from './in-process.ts';

function folderWith(parent: string, name: string, files: Readonly<Record<string, string>>): string {
  const folder = join(parent, name);
  mkdirSync(folder);
  for (const [file, text] of Object.entries(files)) writeFileSync(join(folder, file), text);
  return folder;
}

function lessonWith(...items: readonly string[]): string {
  return `# T\n\nT.\n\n- version: 6\n\n## S\n\nDo.\n\n${items.map((item) => `- ${item}\n`).join('')}`;
}

test('--lesson only warns of a step that waits for the student to think of an action', async (t) => {
  const program = programInProcess(t);
  const folder = folderWith(program.home, 'own', { 'a.md': lessonWith('until: n3 is dead') });
  const out = join(program.home, 'page.html');
  const { code, stderr } = await program.run('world', '--lesson', folder, '--out', out);
  assert.deepEqual([code, existsSync(out)], [0, true]);
  assert.match(stderr, /warning: .*a\.md does not finish unless the student acts: step 1 of 1/);
});

test('--lesson adds custom lessons to the browser simulator, replacing built-in lessons of the same name', async (t) => {
  const program = programInProcess(t);
  const files = { '10-Last One.md': quizText, '9-first.md': quizText, 'election.md': quizText };
  const folder = folderWith(program.home, 'good', {
    ...files,
    'README.md': 'Hello',
    'notes.txt': '',
  });
  const out = join(program.home, 'some/folder/index.html');
  const { code, stderr } = await program.run(
    ...['world', '--lesson', folder, '--lesson', join(folder, '9-first.md'), '--out', out],
    ...['--base-url', 'https://example.org/a"b/?c&lt;#world'],
  );
  assert.equal(code, 0, stderr);
  assert.match(stderr, /election\.md replaces the built-in lesson election/);
  const html = readFileSync(out, 'utf8');
  const lessons = JSON.parse(/id="lessons">(.*)<\/script>/.exec(html)?.[1] ?? '');
  assert.deepEqual(Object.keys(lessons), [
    'first',
    'last-one',
    ...Object.keys(readWorldLessonTexts()),
  ]);
  assert.equal(lessons.election, quizText);
  assert.ok(html.includes('content="https://example.org/a%22b/?c&amp;lt;">'));
});

test('`leto-cluster world` explains why a --lesson or --base-url is invalid, and writes no files', async (t) => {
  const program = programInProcess(t);
  const wrong = quizText.replace('- reply', '- replay');
  const cases = [
    [
      '--lesson',
      folderWith(program.home, 'bad', { 'a.md': wrong, 'b.md': 'x' }),
      /a\.md:\d+: .*\n.*b\.md:1: /s,
    ],
    [
      '--lesson',
      folderWith(program.home, 'twins', { '1-a.md': quizText, 'A.md': quizText }),
      /both be the/,
    ],
    [
      '--lesson',
      folderWith(program.home, 'unplayable', {
        'a.md': lessonWith('do: record run.jsonl', 'until: there is a leader'),
        'b.md': lessonWith('do: kill n2', 'until: n3 is dead'),
      }),
      /a\.md cannot run on a page: step 1 of 1: .*recording.*b\.md cannot run .*n3 is dead/s,
    ],
    ['--lesson', folderWith(program.home, 'empty', {}), /has no lesson/],
    ['--lesson', join(program.home, 'missing'), /can't read/],
    ['--base-url', 'javascript:alert(1)', /must be an http or https address/],
    ['--base-url', 'https://me:secret@example.org/', /^(?!.*secret).*a user name or a password/],
  ] as const;
  const site = join(program.home, 'site');
  for (const [flag, value, message] of cases) {
    const { code, stderr } = await program.run('world', flag, value, '--out', `${site}/`);
    assert.notEqual(code, 0);
    assert.match(stderr, message);
    assert.equal(existsSync(site), false);
  }
});

test('exporting the browser simulator writes index.html and break-a-rule.html, but never overwrites an existing file', async (t) => {
  const program = programInProcess(t);
  const site = folderWith(program.home, 'with-challenges', {});
  const [page, challenges] = [join(site, 'index.html'), join(site, 'break-a-rule.html')];
  const write = () => program.run('world', '--out', site, '--base-url', 'https://example.org/a');
  writeFileSync(challenges, 'mine');
  assert.match((await write()).stderr, /break-a-rule\.html exists already/);
  assert.equal(existsSync(page), false);
  for (const removed of [challenges, page]) {
    rmSync(removed);
    assert.equal((await write()).code, 0);
  }
  assert.match(readFileSync(page, 'utf8'), /name="challenges-url" content="break-a-rule\.html"/);
  assert.match(readFileSync(challenges, 'utf8'), /"https:\/\/example\.org\/a\/break-a-rule\.html"/);
});

test('`lab break` with an unknown challenge fails and lists the valid ones', async (t) => {
  const program = programInProcess(t);
  const { code, stderr } = await program.run('lab', 'break', 'votes');
  assert.notEqual(code, 0);
  assert.match(stderr, /no challenge "\(hidden\)"; the challenges are vote-restriction, /);
});

test('`lab break` serves the challenge with the given number until Ctrl-C', async (t) => {
  const program = programInProcess(t);
  const { output, interrupt, ended } = program.start('lab', 'break', '1');
  await eventually(() => output.stdout || output.stderr).finally(interrupt);
  assert.match((await ended).stdout, /^page: http:\S+#challenge=vote-restriction\n$/);
});
