/** Generates the random operations that the clients of a `check` run perform. */

import type { ByteString, Prng } from '../../core/base/index.ts';
import type { OperationKind } from '../../core/linearizability/index.ts';
import { nameLargeValue } from './large-values.ts';
import type { PlannedOperation } from './requests.ts';

/** The chance that a test SET writes a value large enough to be split over several log entries of 256 KiB each. */
const largeValueChance = 0.01;
const largeValueBytesMin = 300_000;
const largeValueBytesMax = 1_200_000;

/**
 * The range of the test keys' TTLs. A key may expire up to 500 ms early, so the minimum is above that. The maximum is
 * shorter than most injected faults, so that keys expire during them.
 */
const ttlMsMin = 700;
const ttlMsMax = 2000;

/** A kind of test key, such as a counter or a lock. `shares` weights its operations, in parts per 1000. */
interface KeyKind {
  readonly letter: string;
  /** The workload moves to a fresh key after this many operations, because short histories are faster to check. */
  readonly operationsMax: number;
  readonly shares: Readonly<Partial<Record<OperationKind, number>>>;
}

/** The name prefix of keys that model locks. A compare-and-set gives them a TTL; a plain set does not. */
const lockLetter = 'l';

const keyKinds: readonly KeyKind[] = [
  { letter: 'r', operationsMax: 400, shares: { get: 500, set: 350, cas: 70, del: 80 } },
  { letter: 'c', operationsMax: 400, shares: { get: 420, incr: 530, del: 50 } },
  { letter: 'a', operationsMax: 400, shares: { get: 420, append: 530, del: 50 } },
  {
    letter: lockLetter,
    // Keep a lock key longer than other keys: few of its operations write, and it must expire several times.
    operationsMax: 4000,
    shares: { get: 600, cas: 396, set: 2, del: 2 },
  },
];

/** A key in use, named `<name>.<generation>`. The workload increments `generation` to move to a fresh key. */
interface KeySlot {
  readonly kind: KeyKind;
  readonly name: string;
  generation: number;
  operations: number;
}

/**
 * Draws operations on registers r0, r1, ... (set, cas, del), counters c0, c1, ... (incr, del),
 * texts a0, a1, ... (append, del) and locks l0, l1, ... that expire (cas, rarely set or del), with
 * reads of all of them. No value is written twice.
 */
export class Workload {
  /** Every key that was used so far. */
  readonly keys: ByteString[] = [];
  readonly #slots: readonly KeySlot[];
  #lastValue = 0;

  /** `prefix` starts every key name. It must be new to the cluster, so that no key has a value from an earlier run. */
  constructor(keyCount: number, prefix: string) {
    this.#slots = Array.from({ length: keyCount }, (_, at) => {
      const kind = keyKinds[at % keyKinds.length] as KeyKind;
      const name = `${prefix}${kind.letter}${Math.floor(at / keyKinds.length)}`;
      this.keys.push(keyOf(name, 0));
      return { kind, name, generation: 0, operations: 0 };
    });
  }

  draw(prng: Prng): PlannedOperation {
    const slot = prng.pick(this.#slots);
    const op = drawKind(prng, slot.kind);
    const value = this.#newValue(op);
    const isLarge = op === 'set' && slot.kind.letter === 'r' && prng.chance(largeValueChance);
    const plan = { op, key: this.#nextKey(slot), expected: null };
    if (isLarge) return { ...plan, value: nameLargeValue(`${value}`, drawSize(prng)) };
    if (op !== 'cas' || slot.kind.letter !== lockLetter) return { ...plan, value };
    return { ...plan, value, ttlMs: prng.between(ttlMsMin, ttlMsMax) };
  }

  #nextKey(slot: KeySlot): ByteString {
    if (slot.operations === slot.kind.operationsMax) {
      slot.generation += 1;
      slot.operations = 0;
      this.keys.push(keyOf(slot.name, slot.generation));
    }
    slot.operations += 1;
    return keyOf(slot.name, slot.generation);
  }

  #newValue(op: OperationKind): ByteString | null {
    if (op !== 'set' && op !== 'cas' && op !== 'append') return null;
    this.#lastValue += 1;
    return op === 'append' ? `[${this.#lastValue}]` : `v${this.#lastValue}`;
  }
}

function keyOf(name: string, generation: number): ByteString {
  return `${name}.${generation}`;
}

function drawSize(prng: Prng): number {
  return prng.between(largeValueBytesMin, largeValueBytesMax);
}

function drawKind(prng: Prng, { shares }: KeyKind): OperationKind {
  let drawn = prng.below(1000);
  for (const [kind, share] of Object.entries(shares)) {
    if (drawn < share) return kind as OperationKind;
    drawn -= share;
  }
  return 'get';
}
