/** A redis-server whose clock moves only when the test says so. libfaketime reads the time from a file. */

import { execFile } from 'node:child_process';
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { type CleanupScope, temporaryFolder } from '../../helpers/resources.ts';
import { RedisPeer } from './peers.ts';

export class FrozenRedis {
  readonly peer: RedisPeer;
  readonly #file: string;

  private constructor(peer: RedisPeer, file: string) {
    this.peer = peer;
    this.#file = file;
  }

  static async start(t: CleanupScope, dateMs: number): Promise<FrozenRedis> {
    const file = join(temporaryFolder(t), 'date');
    writeDate(file, dateMs);
    const peer = await RedisPeer.launch(t, ['--save', ''], {
      ...process.env,
      LD_PRELOAD: await preloadedLibrary(),
      FAKETIME_TIMESTAMP_FILE: file,
      FAKETIME_NO_CACHE: '1',
      FAKETIME_DONT_FAKE_MONOTONIC: '1',
      TZ: 'UTC',
      LC_ALL: 'C',
    });
    return new FrozenRedis(peer, file);
  }

  setDate(dateMs: number): void {
    writeDate(this.#file, dateMs);
  }
}

/** The program `faketime` knows where its library is. It cannot start Redis itself, because a kill would miss its child. */
async function preloadedLibrary(): Promise<string> {
  const printing = ['-m', '-f', '+0', 'printenv', 'LD_PRELOAD'];
  return (await promisify(execFile)('faketime', printing)).stdout.trim();
}

function writeDate(file: string, dateMs: number): void {
  // libfaketime reads the fraction as a double. The middle of the millisecond cannot round into the one before.
  const text = new Date(dateMs).toISOString().replace('T', ' ').replace('Z', '5');
  // Redis may read the file at any moment, so it is overwritten without being emptied first.
  writeFileSync(file, text, { flag: existsSync(file) ? 'r+' : 'w' });
}
