/**
 * What is left of a session that sessions.ts has forgotten: its last serial number. That is enough to refuse a retry,
 * and to let the client's next write run. Dissertation 6.3 refuses both, but there the cluster hands out the ids.
 */

import type { ByteString } from '../../base/index.ts';
import { sha1 } from '../../lua/index.ts';

/** At least this many forgotten sessions are known, and at most twice as many, which take about 10 MiB. */
export const forgottenSessionsMin = 50_000;

/** A hash of 64 bits stands for an id, which may be long. */
const hashDigits = 16;

/** The last serial number by the hash of the session's id. */
export type Serials = Map<ByteString, number>;

export class ForgottenSessions {
  /** When `newer` is full, it replaces `older`. Removing the oldest entries of one Map would make V8 slow to iterate it. */
  newer: Serials = new Map();
  older: Serials = new Map();
  /** False once a session has been dropped without a trace. */
  isComplete = true;
  readonly #countMin: number;

  constructor(countMin = forgottenSessionsMin) {
    this.#countMin = countMin;
  }

  get size(): number {
    return this.newer.size + this.older.size;
  }

  serialOf(id: ByteString): number | undefined {
    if (this.size === 0) return undefined;
    const hash = hashOf(id);
    return this.newer.get(hash) ?? this.older.get(hash);
  }

  add(id: ByteString, serial: number): void {
    if (this.newer.size >= this.#countMin) {
      this.isComplete &&= this.older.size === 0;
      this.older = this.newer;
      this.newer = new Map();
    }
    this.newer.set(hashOf(id), serial);
  }

  /** Called when the session is in use again. */
  delete(id: ByteString): void {
    const hash = hashOf(id);
    this.newer.delete(hash);
    this.older.delete(hash);
  }

  clear(): void {
    this.newer = new Map();
    this.older = new Map();
    this.isComplete = true;
  }

  /** Returns a function that undoes the `add` of the given ids, if nothing else has changed since this call. */
  save(): (ids: readonly ByteString[]) => void {
    const { newer, older, isComplete } = this;
    return (ids) => {
      for (const id of ids) newer.delete(hashOf(id));
      Object.assign(this, { newer, older, isComplete });
    };
  }

  copy(): ForgottenSessions {
    const { newer, older, isComplete } = this;
    const state = { newer: new Map(newer), older: new Map(older), isComplete };
    return Object.assign(new ForgottenSessions(this.#countMin), state);
  }
}

function hashOf(id: ByteString): ByteString {
  return sha1(id).slice(0, hashDigits);
}
