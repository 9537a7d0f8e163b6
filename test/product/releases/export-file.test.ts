/** Files written by `export` load completely, and damaged or unrelated files are rejected. */

import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { ExportReader, ExportWriter } from '../../../src/programs/export/index.ts';
import { temporaryFolder } from '../../helpers/resources.ts';
import { fixtureBytes, newerError } from './format-fixtures.ts';

const exportOf = (commit: string) => fixtureBytes(commit, 'export.resp').toString('latin1');
const fixture = exportOf('34a1317');

async function linesIn(file: string): Promise<string[]> {
  const reader = await ExportReader.open(file);
  const lines: string[] = [];
  for await (const commands of reader.read()) lines.push(...commands.map((all) => all.join(' ')));
  await reader.close();
  return lines;
}

function opener(t: TestContext): (text: string) => Promise<string[]> {
  const file = join(temporaryFolder(t), 'export');
  return (text) => {
    writeFileSync(file, text, 'latin1');
    return linesIn(file);
  };
}

for (const commit of [
  '34a1317',
  'e392ced',
  'f3c0a47',
  '1bd065a',
  '79c388d',
  '351d965',
  '03b5fc3',
]) {
  test(`ExportReader reads every command of an export written by commit ${commit}`, async (t) => {
    const text = exportOf(commit);
    const lines = await opener(t)(text);
    assert.equal(lines.length, text.match(/\r\n\*\d+\r\n/g)?.slice(1).length);
    const names =
      'DEL FUNCTION HMSET PEXPIREAT RPUSH SADD SELECT SET XADD XCLAIM XDEL XGROUP XSETID XTRIM ZADD';
    assert.equal([...new Set(lines.map((line) => line.split(' ')[0]))].sort().join(' '), names);
    for (const line of ['SET text \xff\0', 'ZADD ranks -inf low', 'SELECT 2'])
      assert.ok(lines.includes(line), line);
  });
}

test('an export file is rejected as damaged if bytes were cut off, changed or appended', async (t) => {
  const open = opener(t);
  const damaged = [
    fixture.replace('low', 'lov'),
    `${fixture}*`,
    `${fixture}\r\n`,
    fixture + fixture,
  ];
  for (let end = fixture.length - 1; end > 60; end -= 37) damaged.push(fixture.slice(0, end));
  damaged.push(fixture.slice(0, fixture.lastIndexOf('*2')));
  for (const text of damaged) await assert.rejects(open(text), { code: 'LETO_DATA_DAMAGED' });
});

test('ExportReader gives distinct errors for a newer export, an RDB file, a backup and plain RESP', async (t) => {
  const open = opener(t);
  await assert.rejects(
    open(fixture.replace('"formatVersion":1,"takenAt"', '"formatVersion":99,"takenA"')),
    newerError,
  );
  await assert.rejects(open(''), /is not an export/);
  await assert.rejects(open('VALKEY080'), /is an RDB file/);
  await assert.rejects(open('{"format":"leto-backup"}\n'), /use leto-cluster restore/);
  await assert.rejects(open('*1\r\n$4\r\nPING\r\n'), /use redis-cli --pipe/);
});

test('an export that contains FLUSHALL is rejected, even with a valid checksum', async (t) => {
  const file = join(temporaryFolder(t), 'export');
  const writer = await ExportWriter.create(file, { replaces: false, writtenBy: '' });
  await writer.begin();
  await writer.write([['FLUSHALL']]);
  await assert.rejects(
    writer.finish().finally(() => writer.close()),
    { code: 'LETO_DATA_DAMAGED' },
  );
  await assert.rejects(linesIn(file), { code: 'LETO_FILE_UNREADABLE' });
});
