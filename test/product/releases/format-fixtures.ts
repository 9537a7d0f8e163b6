/** Reads the files in `fixtures` that a release wrote or read. They are never regenerated. */

import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';

const fixtures = new URL('../../../../test/product/releases/fixtures/', import.meta.url);

/** The fast test tier opens the data of this commit, and the slow tier that of all others. */
export const latestRelease = 'f3c0a47';

export function fixtureBytes(commit: string, name: string): Buffer {
  const bytes = readFileSync(new URL(`${commit}/${name}`, fixtures));
  return name.endsWith('.gz') ? gunzipSync(bytes) : bytes;
}

export function fixtureText(commit: string, name: string): string {
  return String(fixtureBytes(commit, name));
}

/** Matches the error for data of version 99, for `assert.throws`. */
export const newerError = {
  code: 'LETO_DATA_FOREIGN',
  message: /is for a newer leto-cluster: its format has version 99, .*; upgrade leto-cluster/,
};
