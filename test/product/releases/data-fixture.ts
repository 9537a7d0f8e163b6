/**
 * A data fixture written by the build of an earlier commit: `<name>.br` in fixtures/<commit>/data,
 * and next to it `<name>.json` with the state that the build reported. The archive holds the folder
 * `data`, and optionally a backup of the same state. run-write-fixtures.ts writes the fixtures, and
 * they never change.
 */

import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { brotliCompressSync, brotliDecompressSync, constants } from 'node:zlib';
import type { StoredState } from './stored-state.ts';

const fixtures = fileURLToPath(new URL('fixtures', import.meta.url));

export const dataName = 'data';
export const backupName = 'backup.leto';

export interface DataFixture {
  readonly commit: string;
  readonly name: string;
  /** The folder is the `-raftdir` of `leto`, or the `--data-dir` of `leto-cluster`. */
  readonly program: 'leto' | 'leto-cluster';
  readonly hasBackup: boolean;
  /** True if the data has last run with a password. */
  readonly hadPassword?: true;
  readonly state: StoredState;
}

/** File contents by path, with forward slashes. */
type Files = Map<string, Buffer>;

/**
 * One file in an archive. An archive starts with one JSON line that lists its files, followed by the bytes of each file
 * without its trailing zeros.
 */
type Listed = [path: string, bytes: number, storedBytes: number];

/** LevelDB's lock file and its own logs are not data. */
const ignoredNames = ['LOCK', 'LOG', 'LOG.old'];

export function dataFixtures(): DataFixture[] {
  return readdirSync(fixtures).flatMap((commit) => {
    const folder = join(fixtures, commit, 'data');
    const files = existsSync(folder) ? readdirSync(folder) : [];
    return files
      .filter((file) => file.endsWith('.json'))
      .map((file) => ({
        commit,
        name: basename(file, '.json'),
        ...JSON.parse(readFileSync(join(folder, file), 'utf8')),
      }));
  });
}

export function readFiles(folder: string): Files {
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' }).sort();
  return new Map(
    paths
      .filter((path) => statSync(join(folder, path)).isFile())
      .filter((path) => !ignoredNames.includes(basename(path)))
      .map((path) => [path.replaceAll(sep, '/'), readFileSync(join(folder, path))]),
  );
}

export function saveFixture({ commit, name, ...content }: DataFixture, files: Files): void {
  const stored = [...files].map(([path, file]) => {
    const bytes = file.subarray(0, file.findLastIndex((byte) => byte !== 0) + 1);
    return { bytes, listed: [path, file.length, bytes.length] satisfies Listed };
  });
  const list = Buffer.from(`${JSON.stringify(stored.map(({ listed }) => listed))}\n`);
  const archive = Buffer.concat([list, ...stored.map(({ bytes }) => bytes)]);
  // Use Brotli's largest window, so that it finds the repetition between the nodes of a cluster, which hold nearly the
  // same bytes.
  const params = { [constants.BROTLI_PARAM_LGWIN]: constants.BROTLI_MAX_WINDOW_BITS };
  const path = join(fixtures, commit, 'data', name);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(`${path}.br`, brotliCompressSync(archive, { params }));
  writeFileSync(`${path}.json`, toLines(content));
}

/** Formats JSON with each array on one line, so that each key takes one line. */
function toLines(value: unknown, indent = ''): string {
  if (typeof value !== 'object' || Array.isArray(value)) return JSON.stringify(value);
  const fields = Object.entries(value ?? {}).map(
    ([name, field]) => `\n${indent}  ${JSON.stringify(name)}: ${toLines(field, `${indent}  `)}`,
  );
  return `{${fields.join(',')}\n${indent}}${indent === '' ? '\n' : ''}`;
}

export function unpackFixture({ commit, name }: DataFixture, folder: string): void {
  const archive = brotliDecompressSync(readFileSync(join(fixtures, commit, 'data', `${name}.br`)));
  let at = archive.indexOf('\n') + 1;
  const list: Listed[] = JSON.parse(archive.toString('utf8', 0, at));
  for (const [path, bytes, storedBytes] of list) {
    const file = Buffer.alloc(bytes);
    at += archive.copy(file, 0, at, at + storedBytes);
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), file);
  }
}
