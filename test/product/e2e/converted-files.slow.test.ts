/**
 * Converts the line endings or the encoding of every kind of file that the programs read, as git or
 * an editor might. The file must still be readable, or the error must suggest a conversion as the cause.
 */

import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { readFields, repairAdvice } from '../../../src/engines/cluster/data/cluster-record.ts';
import { SavedFailures } from '../../../src/lab/grader/saved-failures.ts';
import { BackupReader, verifyFolder } from '../../../src/node/storage/index.ts';
import { findLesson } from '../../../src/programs/cli/cluster/lesson/lesson-files.ts';
import { SavedFigures } from '../../../src/programs/cli/cluster/measure/saved-figures.ts';
import { withConfigFile } from '../../../src/programs/cli/leto/config-file.ts';
import { readPassword, readSecret } from '../../../src/programs/cli/shell/secret-files.ts';
import { readPem } from '../../../src/programs/cli/shell/tls-files.ts';
import { ExportReader } from '../../../src/programs/export/index.ts';
import { reservePorts } from '../../helpers/ports.ts';
import { Program } from '../../helpers/program.ts';
import { fixtureBytes } from '../releases/format-fixtures.ts';

/** Each conversion (on bytes held as a Latin-1 string). */
const conversions: ((bytes: string) => string)[] = [
  (bytes) => bytes.replaceAll('\r\n', '\n'),
  (bytes) => bytes.replace(/\r?\n/g, '\r\n'),
  (bytes) => bytes.replace(/\r?\n/g, '\r'),
  (bytes) => `\xef\xbb\xbf${bytes}`,
  (bytes) => Buffer.from(`\ufeff${Buffer.from(bytes, 'latin1')}`, 'utf16le').toString('latin1'),
];
const binaryFile = /^(export|backup)$|CURRENT$/;

const givenFiles = {
  settings: fixtureBytes('eeee35a', 'leto.conf'),
  figures: fixtureBytes('eeee35a', 'figures.jsonl'),
  'lesson.md': fixtureBytes('e392ced', 'lesson-figure-8.md'),
  'election.html': fixtureBytes('e392ced', 'failure.html.gz'),
  password: 'sesame\n',
  secret: 'a secret of this test\n',
  pem: '-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n',
};

type Run = (...words: string[]) => Promise<string>;

function readersIn(folder: string, run: Run): Record<string, (file: string) => unknown> {
  const data = join(folder, 'data');
  return {
    export: async (file) => {
      const reader = await ExportReader.open(file);
      return reader.countKeys().finally(() => reader.close());
    },
    backup: async (file) => {
      const reader = await BackupReader.open(file);
      return reader
        .chunks()
        .next()
        .finally(() => reader.close());
    },
    figures: async (file) => {
      const figures = await SavedFigures.open(file);
      return figures.close().then(() => figures.latest);
    },
    recording: (file) => run('replay', file, '--json'),
    settings: (file) => withConfigFile(new Map([['config', file]])),
    'lesson.md': (file) => JSON.stringify(findLesson(file)),
    'election.html': () => new SavedFailures(folder, assert.fail).read('election'),
    password: (file) => readPassword(file, 'flag'),
    secret: (file) => readSecret(file, 'flag'),
    pem: (file) => readPem(file, 'flag'),
    'home/default/home.json': () => run('ps', '--json'),
    'data/cluster.json': () => readFields(data),
    'data/n1/node.json': () => Promise.all([verifyFolder(join(data, 'n1')), repairAdvice(data)]),
    'data/n1/raft-log/CURRENT': () => verifyFolder(join(data, 'n1')),
  };
}

test('input files with converted line endings or encoding still load if they are text, and are rejected if they are binary', async (t) => {
  const program = Program.create(t);
  const at = (name: string) => join(program.home, name);
  const run: Run = async (...words) => {
    const { code, stdout, stderr } = await program.run(...words);
    assert.equal(code, 0, stderr);
    return stdout;
  };
  const places = ['--data-dir', at('data'), '--record', at('recording')];
  await run('up', '-d', '-n', '1', '-p', `${await reservePorts(1)}`, ...places);
  await run('send', 'leader', 'set', 'lines', 'one\ntwo\r\n');
  for (const verb of ['export', 'backup']) await run(verb, at(verb));
  await run('down');
  for (const [name, bytes] of Object.entries(givenFiles))
    writeFileSync(at(name), bytes, { mode: 0o600 });

  for (const [name, reader] of Object.entries(readersIn(program.home, run))) {
    await t.test(
      `the file "${name}" ${binaryFile.test(name) ? 'is rejected' : 'still loads'} after its line endings or encoding are converted`,
      async () => {
        const read = async () => reader(at(name));
        const [original, expected] = [readFileSync(at(name), 'latin1'), await read()];
        assert.ok(expected);
        for (const convert of conversions) {
          writeFileSync(at(name), convert(original), 'latin1');
          if (binaryFile.test(name) && convert(original) !== original)
            await assert.rejects(read, /an editor converted it, use the original/);
          else assert.deepEqual(await read(), expected, `${convert}`);
        }
        writeFileSync(at(name), original, 'latin1');
      },
    );
  }
});
