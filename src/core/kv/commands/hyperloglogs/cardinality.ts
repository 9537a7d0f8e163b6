/** Estimates the number of distinct elements from HyperLogLog registers (Ertl, "New cardinality estimation algorithms"). */

import type { ByteString } from '../../../base/index.ts';
import type { RuleSet } from '../../rule-sets.ts';
import { patternBits, registerCount } from './registers.ts';

const alpha = 0.5 / Math.LN2;
/** How many registers have each value. */
const counts = new Int32Array(64);

export function estimate(registers: Uint8Array, rules: RuleSet): number {
  countValues(new Int32Array(registers.buffer, registers.byteOffset, registerCount / 4));
  const countOf = (value: number) => counts[value] as number;
  let sum = registerCount * tau(1 - countOf(patternBits + 1) / registerCount);
  for (let value = patternBits; value >= 1; value -= 1) sum = (sum + countOf(value)) * 0.5;
  sum += registerCount * sigma(countOf(0) / registerCount);
  // The order of the operations decides the last digits of a huge estimate.
  const scale = alpha * registerCount;
  return Math.round(
    rules.repliesAs72 ? (scale * registerCount) / sum : scale * (registerCount / sum),
  );
}

/** Reads four registers at a time, because most are zero in a small HyperLogLog. */
function countValues(words: Int32Array): void {
  counts.fill(0);
  let emptyWords = 0;
  for (let at = 0; at < words.length; at += 1) {
    const word = words[at] as number;
    if (word === 0) emptyWords += 1;
    else for (let shift = 0; shift < 32; shift += 8) (counts[(word >> shift) & 63] as number) += 1;
  }
  (counts[0] as number) += 4 * emptyWords;
}

function sigma(share: number): number {
  if (share === 1) return Number.POSITIVE_INFINITY;
  let [power, factor, sum, before] = [share, 1, share, Number.NaN];
  while (sum !== before) {
    power *= power;
    before = sum;
    sum += power * factor;
    factor += factor;
  }
  return sum;
}

function tau(share: number): number {
  if (share === 0 || share === 1) return 0;
  let [root, factor, sum, before] = [share, 1, 1 - share, Number.NaN];
  while (sum !== before) {
    root = Math.sqrt(root);
    before = sum;
    factor *= 0.5;
    sum -= (1 - root) ** 2 * factor;
  }
  return sum / 3;
}

/** The most memory that remembered estimates may keep alive. It holds about 1,300 dense HyperLogLogs. */
const rememberedBytesMax = 16 * 1024 * 1024;
const entryOverheadBytes = 64;
/** V8 hashes a longer string by its length alone, which would make lookups slow. */
const rememberedLengthMax = 16_383;

/**
 * Remembers the estimates of recently counted HyperLogLogs. Redis's PFCOUNT writes its result into the value, but here
 * it is a read, which must not change the replicated state. An estimate depends only on the bytes, so it is never stale.
 */
export class RememberedEstimates {
  readonly #estimates = new Map<ByteString, number>();
  #bytes = 0;

  get(text: ByteString): number | undefined {
    return this.#estimates.get(text);
  }

  add(text: ByteString, estimated: number): void {
    if (text.length > rememberedLengthMax) return;
    if (this.#bytes + text.length > rememberedBytesMax) {
      this.#estimates.clear();
      this.#bytes = 0;
    }
    this.#bytes += text.length + entryOverheadBytes;
    this.#estimates.set(text, estimated);
  }
}
