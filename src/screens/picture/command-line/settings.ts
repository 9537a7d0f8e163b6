/** The commands whose effect lasts as long as a connection, and which a new connection must therefore get again. */

import type { ByteString } from '../../../core/base/index.ts';

type Words = readonly ByteString[];

export interface Setting {
  /** A setting replaces an earlier one of the same name. */
  readonly name: (typeof names)[number];
  readonly words: Words;
  /** The node for which it was made. Null if it follows the user to every node. */
  readonly node: string | null;
}

/** In the order in which they are sent again. */
const names = [
  'AUTH',
  'HELLO',
  'SELECT',
  'READONLY',
  'RAFT READS',
  'RAFT FOLLOWER',
  'CLIENT SETNAME',
  'RAFT SESSION',
] as const;

/** Returns what a command sets at `node`, if it succeeds. */
export function settingsIn(words: Words, node: string): Setting[] {
  const [first = '', second = ''] = words.slice(0, 2).map((word) => word.toUpperCase());
  if (first === 'AUTH' || first === 'SELECT') return [{ name: first, words, node: null }];
  if (first === 'READONLY' || first === 'READWRITE') return [{ name: 'READONLY', words, node }];
  if (first === 'HELLO' && words.length > 1) {
    const at = words.findIndex((word) => word.toUpperCase() === 'AUTH');
    const login = at < 0 ? [] : settingsIn(words.slice(at, at + 3), node);
    return [...login, { name: first, words: words.slice(0, 2), node: null }];
  }
  const name = names.find((one) => one === `${first} ${second}`);
  return name ? [{ name, words, node }] : [];
}

/**
 * A user's settings. One counts from the moment that it is sent until it is refused, so that no later command can miss
 * it, even if its reply is late or lost.
 */
export class Settings {
  #made: readonly Setting[] = [];

  get all(): readonly Setting[] {
    return this.#made;
  }

  inForceAt(node: string): Setting[] {
    const own = this.#made.filter((one) => one.node === null || one.node === node);
    return names.flatMap((name) => own.findLast((one) => one.name === name) ?? []);
  }

  /** Returns the function to call with the outcome. */
  propose(setting: Setting): (isAccepted: boolean) => void {
    this.#made = [...this.#made, setting];
    return (isAccepted) => {
      const earlier = this.#made.slice(0, Math.max(0, this.#made.indexOf(setting)));
      const isReplaced = (one: Setting) =>
        one.name === setting.name && one.node === setting.node && earlier.includes(one);
      this.forget(isAccepted ? isReplaced : (one) => one === setting);
    };
  }

  forget(isObsolete: (setting: Setting) => boolean): void {
    this.#made = this.#made.filter((one) => !isObsolete(one));
  }
}
