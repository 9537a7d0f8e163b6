/**
 * Loads a CommonJS file with V8's code cache, which is kept beside it. Whoever can write the cache can change the
 * code too, so it needs no other protection. Node's own compile cache exists only from version 22 on.
 */

import { createHash } from 'node:crypto';
import { readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { Script } from 'node:vm';
import { threadId } from 'node:worker_threads';

export interface CachedModule<Exports> {
  readonly exports: Exports;
  /**
   * Writes the cache, unless there was a usable one. It holds the functions that have run until then, and no data. A
   * folder that cannot be written only makes the next start slower.
   */
  saveCache(): void;
}

const digestBytes = 32;

export function loadCachedModule<Exports>(path: string): CachedModule<Exports> {
  const source = readFileSync(path);
  const cachePath = `${path}.cache`;
  const cachedData = readCache(cachePath, source);
  const script = new Script(`(function (module, require) {${source.toString()}\n})`, {
    filename: path,
    ...(cachedData && { cachedData }),
  });
  const module = { exports: {} as Exports };
  script.runInThisContext()(module, createRequire(path));
  let unsavedSource = cachedData && !script.cachedDataRejected ? null : source;
  const saveCache = () => {
    if (unsavedSource) writeCache(cachePath, unsavedSource, script);
    unsavedSource = null;
  };
  return { exports: module.exports, saveCache };
}

/** V8 itself compares only the length of the source, and may crash on a damaged cache. */
function digestOf(source: Buffer, data: Buffer): Buffer {
  const runtime = `${process.version} ${process.platform} ${process.arch}`;
  return createHash('sha256').update(runtime).update(source).update(data).digest();
}

function readCache(path: string, source: Buffer): Buffer | null {
  try {
    const file = readFileSync(path);
    const data = file.subarray(digestBytes);
    return digestOf(source, data).equals(file.subarray(0, digestBytes)) ? data : null;
  } catch {
    return null;
  }
}

function writeCache(path: string, source: Buffer, script: Script): void {
  const temporary = `${path}.${process.pid}-${threadId}`;
  try {
    // This fails before the work is done where nothing can be written.
    writeFileSync(temporary, '');
    try {
      const data = script.createCachedData();
      writeFileSync(temporary, Buffer.concat([digestOf(source, data), data]));
      renameSync(temporary, path);
    } finally {
      rmSync(temporary, { force: true });
    }
  } catch {
    // The code runs without it.
  }
}
