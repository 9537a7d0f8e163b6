/**
 * Tests that lesson, settings, benchmark and history files from earlier releases can still be read, and that files with
 * a newer format version are rejected.
 */

import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { toHistoryRecord } from '../../../src/programs/check/history.ts';
import { SavedFigures } from '../../../src/programs/cli/cluster/measure/saved-figures.ts';
import { withConfigFile } from '../../../src/programs/cli/leto/config-file.ts';
import { type Lesson, parseLesson } from '../../../src/screens/lesson/index.ts';
import { temporaryFolder } from '../../helpers/resources.ts';
import { textEncodings } from '../../helpers/text-encodings.ts';
import { readHistory } from '../../programs/check/read-history.ts';
import { fixtureText, newerError } from './format-fixtures.ts';

function fileWith(t: TestContext, text: string): string {
  const file = join(temporaryFolder(t), 'file');
  writeFileSync(file, text);
  return file;
}

function lessonOf(text: string): Lesson {
  return parseLesson(text, 'my.md', 'my');
}

function settingsOf(t: TestContext, text: string): Record<string, string> {
  const flags = withConfigFile(new Map([['config', fileWith(t, text)]]));
  const { config: _, ...settings } = Object.fromEntries(flags);
  return settings;
}

const everyForm = fixtureText('eeee35a', 'lesson-every-form.md');

function lessonWithVersion(version: string): string {
  return everyForm.replace('- nodes: 5', `- nodes: 5\n- version: ${version}`);
}

test('lesson files from release eeee35a still parse, including one that uses all of the syntax', () => {
  const conditionsOf = ({ steps }: Lesson) => steps.map(({ until }) => until.length);
  const lesson = lessonOf(everyForm);
  assert.deepEqual(lesson.settings, { nodes: 5, preVote: false, checkQuorum: false });
  assert.deepEqual(conditionsOf(lesson), [1, 1, 30]);
  const figure8 = lessonOf(fixtureText('eeee35a', 'lesson-figure-8.md'));
  assert.deepEqual(conditionsOf(figure8), [2, 2, 2, 2, 2, 3, 3, 2]);
});

test('a lesson file parses to the same lesson if its spaces become tabs or no-break spaces and its keywords are in upper case', () => {
  const typed = everyForm.replace(/^- (\w+):/gm, (item) => item.toUpperCase());
  const shown = (text: string) => JSON.stringify(lessonOf(text));
  for (const space of ['\t', '\u00a0'])
    assert.equal(shown(typed.replaceAll(' ', space)), shown(everyForm));
});

test('a lesson file with a newer format version gets an upgrade hint instead of syntax errors', () => {
  assert.equal(lessonOf(lessonWithVersion('1')).steps.length, 3);
  assert.throws(() => lessonOf('# New\n\n- colour: red\n- version: 99\n\n### More'), newerError);
  assert.throws(() => lessonOf(lessonWithVersion('0.1.0')), {
    code: 'LETO_BAD_OPTION',
    message: 'my.md:10: version is 0.1.0; write: - version: 6',
  });
});

test('a settings file from release eeee35a is read, with or without a version line', (t) => {
  const text = fixtureText('eeee35a', 'leto.conf');
  const expected = {
    id: 'id1',
    listen: '10.0.0.1:5379',
    raftbind: '10.0.0.1:15379',
    http: '10.0.0.1:4001',
    'password-file': '/etc/leto/password',
    'secret-file': '/etc/leto/secret',
    v: 'true',
  };
  assert.deepEqual(settingsOf(t, text), expected);
  assert.deepEqual(settingsOf(t, `version 1\n${text}`), expected);
});

test('a settings file from a newer release is rejected with an upgrade hint, not an unknown-setting error', (t) => {
  assert.throws(() => settingsOf(t, 'colour red\nversion 99\n'), newerError);
  assert.throws(() => settingsOf(t, 'version one'), {
    code: 'LETO_BAD_OPTION',
    message: /:1: version is "one"; write: version 1$/,
  });
});

test('benchmark results saved by release eeee35a are read, and new ones are appended in the same format', async (t) => {
  const text = fixtureText('eeee35a', 'figures.jsonl');
  const file = fileWith(t, text);
  const saved = await SavedFigures.open(file);
  await saved.append(JSON.parse(text)).finally(() => saved.close());
  assert.deepEqual(saved.latest, JSON.parse(text));
  const added = JSON.parse(readFileSync(file, 'utf8').slice(text.length));
  assert.deepEqual(added, JSON.parse(text));
});

test('saved benchmark results are read in any text encoding, and new ones are appended in that encoding', async (t) => {
  const text = fixtureText('eeee35a', 'figures.jsonl');
  const file = fileWith(t, '');
  const next = { ...JSON.parse(text), throughput: [] };
  for (const [form, bytes] of textEncodings(text)) {
    writeFileSync(file, bytes);
    for (const expected of [JSON.parse(text), next]) {
      const saved = await SavedFigures.open(file);
      await saved.append(next).finally(() => saved.close());
      assert.deepEqual(saved.latest, expected, form);
    }
  }
});

test('benchmark results with a newer format version are rejected with an upgrade hint', async (t) => {
  await assert.rejects(SavedFigures.open(fileWith(t, '{"formatVersion":99}\n')), newerError);
});

test('`check --history` reads files from earlier releases, but rejects a file with a newer format version', () => {
  for (const commit of ['7d4de23', 'eeee35a']) {
    const text = fixtureText(commit, 'history.jsonl');
    const lines = text.trimEnd().split('\n');
    assert.deepEqual(
      readHistory(text).map(toHistoryRecord),
      lines.map((line) => JSON.parse(line)),
    );
  }
  assert.throws(() => readHistory('{"formatVersion":99}'), newerError);
});
