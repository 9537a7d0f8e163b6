/**
 * Rate-limits password guessing with a token bucket per address. Each wrong password uses up one try, and tries refill
 * slowly. With none left, the next password check waits for a refill. Correct passwords wait too, because a faster
 * reply would reveal them.
 */

import { isIPv6 } from 'node:net';

/** The burst size: how many wrong passwords an address may send before it is throttled. */
export const triesMax = 20;
/** An address regains one password attempt per interval. */
export const tryIntervalMs = 100;
/** How many password checks may be queued for one address. */
export const waitingMax = 64;
/** How many addresses are tracked. Beyond this, the oldest is evicted. */
const addressesMax = 10_000;

/** A queued password check. */
interface Guess {
  /** Checks the password, and calls `wrongFrom` if it is wrong. */
  check(): void;
  /** True when the client has disconnected. */
  isGone(): boolean;
}

interface Guesser {
  /** When this address's token bucket will be full again. */
  fullAtMs: number;
  waiting: Guess[];
  timer: NodeJS.Timeout | null;
}

export class PasswordGuesses {
  readonly #nowMs: () => number;
  /** The rate limit state of each address that has sent a wrong password. */
  readonly #guessers = new Map<string, Guesser>();

  constructor(nowMs: () => number) {
    this.#nowMs = nowMs;
  }

  /** Applies the rate limit to a password check from `address`. `never` means that too many are already queued. */
  turnOf(address: string): 'now' | 'later' | 'never' {
    const guesser = this.#guessers.get(networkOf(address));
    if (!guesser) return 'now';
    guesser.waiting = guesser.waiting.filter((guess) => !guess.isGone());
    const waitingCount = guesser.waiting.length;
    if (waitingCount === 0 && this.#waitMs(guesser) <= 0) return 'now';
    return waitingCount < waitingMax ? 'later' : 'never';
  }

  /** Queues a password check until the rate limit allows it. Call only after `turnOf` has returned `later`. */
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
    // Evicting is safe: the evicted entry's timer still runs its queued checks.
    if (oldest !== undefined && this.#guessers.size >= addressesMax) this.#guessers.delete(oldest);
    const guesser = { fullAtMs: 0, waiting: [], timer: null };
    this.#guessers.set(network, guesser);
    return guesser;
  }

  /** Returns the time until the next attempt is allowed; zero or less if it is allowed now. */
  #waitMs({ fullAtMs }: Guesser): number {
    return fullAtMs - (triesMax - 1) * tryIntervalMs - this.#nowMs();
  }

  #schedule(guesser: Guesser): void {
    const checkWaiting = () => {
      guesser.timer = null;
      while (guesser.waiting.length > 0 && this.#waitMs(guesser) <= 0) {
        const guess = guesser.waiting.shift();
        if (!guess?.isGone()) guess?.check();
      }
      if (guesser.waiting.length > 0) this.#schedule(guesser);
    };
    const waitMs = Math.max(0, Math.ceil(this.#waitMs(guesser)));
    guesser.timer ??= setTimeout(checkWaiting, waitMs).unref();
  }
}

/** Reduces an IPv6 address to its /64 prefix, because one client usually controls the whole prefix. */
function networkOf(address: string): string {
  if (!isIPv6(address) || address.includes('.')) return address;
  const [head = '', tail] = address.split('::');
  const groups = head === '' ? [] : head.split(':');
  const after = tail ? tail.split(':') : [];
  while (tail !== undefined && groups.length + after.length < 8) groups.push('0');
  return [...groups, ...after].slice(0, 4).join(':');
}
