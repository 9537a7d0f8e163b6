/** Reads the files in `fixtures` that a release wrote or read. They are never regenerated. */

import { readdirSync, readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';

const fixtures = new URL('fixtures/', import.meta.url);

/**
 * The commit of the latest release. The quick tests open the data written by this commit, and the slow tests open the
 * data of all other commits.
 */
export const latestRelease = '03b5fc3';

export function fixtureBytes(commit: string, name: string): Buffer {
  const bytes = readFileSync(new URL(`${commit}/${name}`, fixtures));
  return name.endsWith('.gz') ? gunzipSync(bytes) : bytes;
}

export function fixtureNames(commit: string, folder: string): string[] {
  return readdirSync(new URL(`${commit}/${folder}`, fixtures));
}

export function fixtureText(commit: string, name: string): string {
  return String(fixtureBytes(commit, name));
}

/**
 * For `assert.throws`: matches the error that asks for an upgrade, which the tests provoke with files that claim format
 * version 99.
 */
export const newerError = {
  code: 'LETO_DATA_FOREIGN',
  message: /is for a newer leto-cluster: its format has version 99, .*; upgrade leto-cluster/,
};
