/** Data must be the same after a trip through an export file, and a changed file must not be imported. */

import assert from 'node:assert/strict';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { LocalCluster } from '../../../src/engines/cluster/index.ts';
import { encodeReply, encodeRequest } from '../../../src/node/resp/index.ts';
import { DataCopy } from '../../../src/programs/export/data-copy.ts';
import { isExportCommand } from '../../../src/programs/export/export-format.ts';
import { ExportReader } from '../../../src/programs/export/export-reader.ts';
import { ExportWriter } from '../../../src/programs/export/export-writer.ts';
import { RedisServer, type ServerAccess } from '../../../src/programs/export/redis-server.ts';
import { ServerSource } from '../../../src/programs/export/server-source.ts';
import { ServerTarget } from '../../../src/programs/export/server-target.ts';
import { type PieceForm, writingCommands } from '../../../src/programs/export/value-forms.ts';
import { stub } from '../../engines/cluster/fakes.ts';
import { endWithTest, temporaryFolder } from '../../helpers/resources.ts';

const options = { skipsUnsupported: false, onProgress() {} };
const times = (count: number, make: (at: number) => string) =>
  Array.from({ length: count }, (_, at) => make(at + 1));

/** Each kind of value is slightly larger than one read of 512 elements or 1 MiB. */
const filling = [
  'FUNCTION LOAD #!lua\tname=shop\nredis.register_function("one",function()return(1)end)',
  'SETRANGE long 1048570 across-the-border',
  `RPUSH list ${times(513, String).join(' ')}`,
  `SADD set ${times(600, (at) => `m${at}`).join(' ')}`,
  `HSET hash ${times(600, (at) => `f${at} ${at}`).join(' ')}`,
  `ZADD ranks -inf low ${times(600, (at) => `${at / 7} m${at}`).join(' ')}`,
  ...times(520, (at) => `XADD stream 7-${at} f ${at}`),
  'XGROUP CREATE stream g 0',
  'XGROUP CREATECONSUMER stream g idle',
  'XREADGROUP GROUP g busy COUNT 515 STREAMS stream >',
  'XCLAIM stream g other 0 7-9 RETRYCOUNT 4',
  'XDEL stream 7-10 7-520',
  'XTRIM stream MINID 7-3',
  'XADD trimmed 1-1 f v',
  'XGROUP CREATE trimmed g 0',
  'XREADGROUP GROUP g busy STREAMS trimmed >',
  'XTRIM trimmed MAXLEN 0',
  'EXPIRE list 36000',
  'SELECT 15',
  `MSET ${times(600, (at) => `k${at} \xff${at}`).join(' ')}`,
];
const reading = [
  ...[
    'SELECT 0',
    'FUNCTION LIST WITHCODE',
    'GETRANGE long 1048560 -1',
    'LRANGE list 0 -1',
    'SORT set ALPHA',
  ],
  `HMGET hash ${times(600, (at) => `f${at}`).join(' ')}`,
  ...[
    'ZRANGE ranks 0 -1 WITHSCORES',
    'XINFO STREAM stream FULL COUNT 0',
    'XINFO STREAM trimmed FULL',
  ],
  ...[
    'PEXPIRETIME list',
    'PEXPIRETIME set',
    'SELECT 15',
    `MGET ${times(600, (at) => `k${at}`).join(' ')}`,
  ],
];

test('every type of value, with its expiry and its consumer groups, survives an export and an import', async (t) => {
  const cluster = await endWithTest(t, LocalCluster.start({ nodes: 1, port: 0 }));
  await cluster.waitForReady();
  const access = stub<ServerAccess>({ ...cluster.addresses()[0], password: null, advice: {} });
  const server = await endWithTest(t, RedisServer.open(access));
  const startMs = Date.now();
  /** Returns the replies as text, with dates in hours from now, and without the layout of streams in memory. */
  const ask = async (lines: readonly string[]) => {
    const replies = await server.askAll(
      lines.map((line) => line.split(' ').map((word) => word.replace('\t', ' '))),
    );
    assert.deepEqual(
      replies.filter(({ type }) => type === 'error'),
      [],
    );
    return replies.map((reply) =>
      encodeReply(reply, 2)
        .replace(/(radix-tree-\w+|active-time)\s+\S+/g, '')
        .replace(
          /:(\d{13})/g,
          (_, date) => `${Math.round((Number(date) - startMs) / 3_600_000)} h`,
        ),
    );
  };
  await ask(filling);
  const before = await ask(reading);
  const file = join(temporaryFolder(t), 'copy');
  const writer = await endWithTest(
    t,
    ExportWriter.create(file, { replaces: false, writtenBy: '1' }),
  );
  const { warnings: _, ...counts } = await new DataCopy(
    new ServerSource(server, 0),
    writer,
    options,
  ).run();
  assert.deepEqual(counts, { keys: 607, databases: 2, libraries: 1, expired: 0 });
  await ask(['FLUSHALL', 'FUNCTION FLUSH']);
  const reader = await endWithTest(t, ExportReader.open(file));
  assert.equal(await reader.countKeys(), 607);
  await new DataCopy(reader, await ServerTarget.open(server, false), options).run();
  assert.deepEqual(await ask(reading), before);
});

test('an export replaces no file that appeared meanwhile, and is refused once it was changed', async (t) => {
  const folder = temporaryFolder(t);
  const file = join(folder, 'copy');
  const write = async (replaces: boolean) => {
    const writer = await ExportWriter.create(file, { replaces, writtenBy: '1' });
    writeFileSync(file, 'mine');
    await writer.begin();
    await writer.write([
      ['DEL', 'k'],
      ['SET', 'k', 'good'],
    ]);
    await writer.finish().finally(() => writer.close());
  };
  await assert.rejects(write(false), /exists already/);
  await write(true);
  assert.deepEqual(readdirSync(folder), ['copy']);
  const text = readFileSync(file, 'latin1');
  for (const [changed, message] of [
    [text.replace('good', 'evil'), /was changed after it was written/],
    [text.slice(0, -3), /its end is missing/],
    [`${text}*`, /bytes that belong to no command/],
    [text + text, /bytes follow its end/],
    [text.replace('Version":1', 'Version":2'), /newer/],
    ['REDIS0011', /is an RDB file/],
    [encodeRequest(['PING']), /use redis-cli --pipe/],
    ['hello', /is not an export/],
  ] as const) {
    writeFileSync(file, changed, 'latin1');
    await assert.rejects(endWithTest(t, ExportReader.open(file)), message);
  }
  await assert.rejects(ExportReader.open(folder), /not a regular file/);
});

test('an export file may hold no command that an export does not write', () => {
  for (const line of [
    'FLUSHALL',
    'EVAL x 0',
    'FUNCTION FLUSH',
    'SELECT -1',
    'PEXPIREAT 1 soon',
    'XCLAIM k g c 0 1',
  ])
    assert.equal(isExportCommand(line.split(' ')), false, line);
});

test('elements are written in commands of at most 2048 words and 1 MiB, without splitting a pair', () => {
  const form = stub<PieceForm>({ writeCommand: 'HMSET', wordsPerElement: 2 });
  const lengths = (count: number, bytes: number) =>
    writingCommands(form, 'k', Array(count).fill('x'.repeat(bytes))).map(({ length }) => length);
  assert.deepEqual(lengths(2048, 1), [2048, 4]);
  assert.deepEqual(lengths(10, 2 ** 18), [6, 6, 4]);
});
