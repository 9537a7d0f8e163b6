/**
 * Loads a CommonJS file with V8's code cache, which is kept beside it. Whoever can write the cache can change the
 * code too, so it needs no other protection. Node's own compile cache exists only from version 22 on.
 *
 * V8 accepts a cache only under the V8 flags with which the cache was made. `leto-cluster` loads its own code under the
 * default flags, and then changes some flags to tune V8. It saves the cache before that change, because the next start
 * will load the cache under the default flags again.
 */

import { createHash, type Hash } from 'node:crypto';
import { existsSync, readFileSync, renameSync, unlinkSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { cachedDataVersionTag } from 'node:v8';
import { Script } from 'node:vm';
import { threadId } from 'node:worker_threads';

/** When a module's V8 code cache was saved: right after loading, or after use, when more of it is compiled. */
type CachePhase = 'used' | 'loaded';

interface CachedModule<Exports> {
  readonly exports: Exports;
  /** Saves the module's V8 code cache to speed up the next start. Skipped if it exists or the folder is read-only. */
  saveCache(phase: CachePhase): void;
}

const digestBytes = 32;

export function loadCachedModule<Exports>(path: string): CachedModule<Exports> {
  const source = readFileSync(path);
  // Validate the cache with a hash: V8 compares only the length of the source, and may crash on a damaged cache.
  const hash = createHash('sha256').update(`${process.version} ${process.arch}`).update(source);
  const cachedData =
    readCache(cacheOf(path, 'used'), hash) ?? readCache(cacheOf(path, 'loaded'), hash);
  const script = new Script(`(function (module, require) {${source.toString()}\n})`, {
    filename: path,
    ...(cachedData && { cachedData }),
  });
  const module = { exports: {} as Exports };
  script.runInThisContext()(module, createRequire(path));
  const saveCache = (phase: CachePhase) => {
    const cachePath = cacheOf(path, phase);
    if (![cachePath, cacheOf(path, 'used')].some(existsSync)) writeCache(cachePath, hash, script);
  };
  return { exports: module.exports, saveCache };
}

/** Returns the path of a module's code cache file, which is specific to the V8 version and its current flags. */
function cacheOf(path: string, phase: CachePhase): string {
  return `${path}.${cachedDataVersionTag()}.${phase}.cache`;
}

/** Returns the cached data, or null. Deletes a cache file that is damaged or was made from other source code. */
function readCache(path: string, hash: Hash): Buffer | null {
  try {
    const file = readFileSync(path);
    const data = file.subarray(digestBytes);
    if (hash.copy().update(data).digest().equals(file.subarray(0, digestBytes))) return data;
    unlinkSync(path);
  } catch {
    // The cache is optional.
  }
  return null;
}

function writeCache(path: string, hash: Hash, script: Script): void {
  const temporary = `${path}.${process.pid}-${threadId}`;
  try {
    // Create the file first, so that a read-only folder fails before the cost of serializing the cache.
    writeFileSync(temporary, '');
    try {
      const data = script.createCachedData();
      writeFileSync(temporary, Buffer.concat([hash.copy().update(data).digest(), data]));
      renameSync(temporary, path);
    } catch {
      unlinkSync(temporary);
    }
  } catch {
    // The cache is optional.
  }
}
