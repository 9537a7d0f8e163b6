/**
 * Slows down who guesses passwords, by address. Each wrong password costs its address a try, and tries
 * come back slowly. Without any left, the next password from there is looked at when one has come back: the
 * right one as well, since a reply that comes sooner would tell which one is right.
 */

import { isIPv6 } from 'node:net';

/** How many wrong passwords an address may send at once. */
export const triesMax = 20;
/** The time after which a try comes back. */
export const tryIntervalMs = 100;
/** How many passwords of one address may wait. */
export const waitingMax = 64;
/** How many addresses are remembered; beyond it, the one that has been known for longest is forgotten. */
const addressesMax = 10_000;

/** A password that waits to be looked at. */
interface Guess {
  /** Looks at the password, and calls `wrongFrom` when it is wrong. */
  look(): void;
  /** True when nobody waits for the answer any more. */
  isGone(): boolean;
}

interface Guesser {
  /** When all tries will have come back. */
  fullAtMs: number;
  waiting: Guess[];
  timer: NodeJS.Timeout | null;
}

export class PasswordGuesses {
  readonly #nowMs: () => number;
  /** Those who have sent wrong passwords, by their address. */
  readonly #guessers = new Map<string, Guesser>();

  constructor(nowMs: () => number) {
    this.#nowMs = nowMs;
  }

  /**
   * Returns when a password from this address may be looked at: `now`, `later` when `wait` says so, or
   * `never` when too many wait already.
   */
  turnOf(address: string): 'now' | 'later' | 'never' {
    const guesser = this.#guessers.get(networkOf(address));
    if (!guesser) return 'now';
    guesser.waiting = guesser.waiting.filter((guess) => !guess.isGone());
    const waitingCount = guesser.waiting.length;
    if (waitingCount === 0 && this.#waitMs(guesser) <= 0) return 'now';
    return waitingCount < waitingMax ? 'later' : 'never';
  }

  /** Must be called only when `turnOf` has said `later`. */
  wait(address: string, guess: Guess): void {
    const guesser = this.#guesserAt(networkOf(address));
    guesser.waiting.push(guess);
    this.#schedule(guesser);
  }

  /** Must be called for each wrong password. */
  wrongFrom(address: string): void {
    const guesser = this.#guesserAt(networkOf(address));
    guesser.fullAtMs = Math.max(this.#nowMs(), guesser.fullAtMs) + tryIntervalMs;
  }

  #guesserAt(network: string): Guesser {
    const known = this.#guessers.get(network);
    if (known) return known;
    const [oldest] = this.#guessers.keys();
    // Its timer still looks at the passwords that wait.
    if (oldest !== undefined && this.#guessers.size >= addressesMax) this.#guessers.delete(oldest);
    const guesser = { fullAtMs: 0, waiting: [], timer: null };
    this.#guessers.set(network, guesser);
    return guesser;
  }

  /** Returns the time until a try has come back; not positive when there is one. */
  #waitMs({ fullAtMs }: Guesser): number {
    return fullAtMs - (triesMax - 1) * tryIntervalMs - this.#nowMs();
  }

  #schedule(guesser: Guesser): void {
    const lookAtWaiting = () => {
      guesser.timer = null;
      while (guesser.waiting.length > 0 && this.#waitMs(guesser) <= 0) {
        const guess = guesser.waiting.shift();
        if (!guess?.isGone()) guess?.look();
      }
      if (guesser.waiting.length > 0) this.#schedule(guesser);
    };
    guesser.timer ??= setTimeout(lookAtWaiting, Math.ceil(this.#waitMs(guesser))).unref();
  }
}

/** Who has one IPv6 address usually has all that begin with the same 64 bits. */
function networkOf(address: string): string {
  if (!isIPv6(address) || address.includes('.')) return address;
  const [head = '', tail] = address.split('::');
  const groups = head === '' ? [] : head.split(':');
  const after = tail ? tail.split(':') : [];
  while (tail !== undefined && groups.length + after.length < 8) groups.push('0');
  return [...groups, ...after].slice(0, 4).join(':');
}
