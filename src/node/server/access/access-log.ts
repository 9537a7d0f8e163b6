/** The log behind ACL LOG: recently denied commands and logins. Each node keeps its own. */

import {
  arrayReply,
  type ByteString,
  doubleReply,
  printable,
  type Reply,
} from '../../../core/base/index.ts';
import { fieldsReply } from '../../../core/kv/index.ts';

/** How many entries are kept, as in the default of Redis. */
const accessLogMax = 128;
/** Identical denials within this interval share one ACL LOG entry. */
const repeatMsMax = 60_000;
const objectCharsMax = 256;

interface Refused {
  readonly reason: 'command' | 'key' | 'channel' | 'auth';
  readonly context: 'toplevel' | 'multi';
  readonly object: ByteString;
  readonly username: ByteString;
  readonly clientInfo: string;
}

interface LoggedRefusal extends Refused {
  count: number;
  latestMs: number;
  readonly id: number;
  /** When this denial first and last occurred, in Unix milliseconds. */
  readonly createdAtMs: number;
  readonly updatedAtMs: number;
}

export class AccessLog {
  #entries: LoggedRefusal[] = [];
  #nextId = 0;

  add(refused: Refused): void {
    const nowMs = performance.now();
    const object = printable(refused.object, objectCharsMax);
    const username = printable(refused.username, objectCharsMax);
    const same = this.#entries.find(
      (entry) =>
        entry.reason === refused.reason &&
        entry.context === refused.context &&
        entry.object === object &&
        entry.username === username &&
        nowMs - entry.latestMs < repeatMsMax,
    );
    const updatedAtMs = Date.now();
    const first = same ?? { id: this.#nextId, createdAtMs: updatedAtMs, count: 0 };
    if (!same) this.#nextId += 1;
    const latest = { object, username, count: first.count + 1, latestMs: nowMs, updatedAtMs };
    const entry = { ...first, ...refused, ...latest };
    const others = this.#entries.filter((each) => each !== same);
    this.#entries = [entry, ...others].slice(0, accessLogMax);
  }

  clear(): void {
    this.#entries = [];
  }

  /** Returns the latest entries, newest first, in Redis's form. */
  toReply(countMax: number): Reply {
    const nowMs = performance.now();
    return arrayReply(
      this.#entries.slice(0, countMax).map((entry) =>
        fieldsReply({
          count: entry.count,
          reason: entry.reason,
          context: entry.context,
          object: entry.object,
          username: entry.username,
          'age-seconds': doubleReply(`${(nowMs - entry.latestMs) / 1000}`),
          'client-info': entry.clientInfo,
          'entry-id': entry.id,
          'timestamp-created': entry.createdAtMs,
          'timestamp-last-updated': entry.updatedAtMs,
        }),
      ),
    );
  }
}
