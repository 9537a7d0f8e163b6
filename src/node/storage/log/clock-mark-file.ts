/**
 * The file `clock.mark` holds the node's clock mark (core/replica/clock-mark.ts). Without it, keys only expire later
 * after a restart of all nodes. So a missing or unreadable file is ignored, and no write waits for its sync.
 */

import { constants, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { crc32c } from '../../../core/base/index.ts';
import type { Term } from '../../../core/raft/index.ts';
import type { ClockMark } from '../../../core/replica/index.ts';
import { privateMode, syncFolder } from '../../platform/index.ts';
import { syncPath } from '../files/blocking-file.ts';

export const clockMarkName = 'clock.mark';

export interface StoredClockMark extends ClockMark {
  /** The `ClusterClock` on which `nowMs` was read, or `noClockId`. */
  readonly clockId: number;
}

export const noClockId = -1;

/** The file is a version byte, these fields as little-endian doubles, and a CRC-32C. */
const fields = ['lastTerm', 'logTimeMs', 'dateMs', 'nowMs', 'clockId'] as const;
const version = 1;
const offsetOf = (field: number) => 1 + field * Float64Array.BYTES_PER_ELEMENT;
const checksumAt = offsetOf(fields.length);
const markBytes = checksumAt + Uint32Array.BYTES_PER_ELEMENT;

/** A new term's mark is synced only after this delay, so that the sync does not slow the failover down. */
const syncDelayMs = 1000;

export function readClockMark(location: string): StoredClockMark | null {
  let bytes: Buffer;
  try {
    bytes = readFileSync(join(location, clockMarkName));
  } catch {
    return null;
  }
  if (bytes.length !== markBytes || bytes[0] !== version) return null;
  if (bytes.readUInt32LE(checksumAt) !== crc32c(bytes, 0, checksumAt)) return null;
  const entries = fields.map((field, at) => [field, bytes.readDoubleLE(offsetOf(at))]);
  return Object.fromEntries(entries) as StoredClockMark;
}

export class ClockMarkFile {
  readonly #location: string;
  readonly #path: string;
  #lastTerm: Term | null = null;
  #timer: NodeJS.Timeout | null = null;

  constructor(location: string) {
    this.#location = location;
    this.#path = join(location, clockMarkName);
  }

  /** Overwrites the file in place, so that a crash never leaves it empty. */
  write(mark: StoredClockMark): void {
    const bytes = Buffer.alloc(markBytes, version);
    for (const [at, field] of fields.entries()) bytes.writeDoubleLE(mark[field], offsetOf(at));
    bytes.writeUInt32LE(crc32c(bytes, 0, checksumAt), checksumAt);
    try {
      const flag = constants.O_WRONLY | constants.O_CREAT;
      writeFileSync(this.#path, bytes, { flag: flag as unknown as string, mode: privateMode });
    } catch {
      // The former mark may be ahead of the entries that follow.
      rmSync(this.#path, { force: true });
      return;
    }
    // After a power loss, a mark of the same term is nearly right, but one of an earlier term is of no use.
    if (mark.lastTerm !== this.#lastTerm)
      this.#timer ??= setTimeout(() => this.sync(), syncDelayMs).unref();
    this.#lastTerm = mark.lastTerm;
  }

  /** Does the sync that is planned, if any. */
  sync(): void {
    if (!this.#timer) return;
    clearTimeout(this.#timer);
    this.#timer = null;
    try {
      syncPath(this.#path);
      syncFolder(this.#location);
    } catch {
      // The system writes it within seconds anyway.
    }
  }
}
