/**
 * A ring buffer of log entries with their commands, in shared memory. A ledger (ledger.ts) has two: one for entries
 * dropped from the log, and one for the latest entries that the node appended as leader.
 */

import { fromUtf8, type SharedMemory, toUtf8, utf8Start } from '../../base/index.ts';

export const ringEntriesMax = 1000;
/** The entry counter wraps around at this value, well before it would overflow an Int32. */
const countMax = ringEntriesMax * 1_000_000;
/** How many bytes of a command's text are kept, as UTF-8. */
const commandBytesMax = 240;
/** The numbers stored per entry: index, term, client port, reply kind and command length. */
const columns = 5;

/** A log entry, its client's TCP port and the RESP type of its reply. `port` and `reply` are 0 if unknown. */
interface RingEntry {
  readonly index: number;
  readonly term: number;
  readonly command: string;
  readonly port: number;
  readonly reply: number;
}

const countBytes = 8;
const numbersBytes = ringEntriesMax * columns * Float64Array.BYTES_PER_ELEMENT;

export const entryRingBytes = countBytes + numbersBytes + ringEntriesMax * commandBytesMax;

/** A ring buffer of log entries in shared memory. Safe for one writer thread and any number of readers. */
export class EntryRing {
  readonly #count: Int32Array;
  readonly #numbers: Float64Array;
  readonly #commands: Uint8Array;

  constructor(memory: SharedMemory, offset: number) {
    this.#count = new Int32Array(memory, offset, 1);
    this.#numbers = new Float64Array(memory, offset + countBytes, ringEntriesMax * columns);
    const commandsAt = offset + countBytes + numbersBytes;
    this.#commands = new Uint8Array(memory, commandsAt, ringEntriesMax * commandBytesMax);
  }

  /** How many log entries were added to the ring buffer, including those since overwritten. */
  get count(): number {
    return Atomics.load(this.#count, 0);
  }

  add({ index, term, command, port, reply }: RingEntry): void {
    const { count } = this;
    const place = count % ringEntriesMax;
    const bytes = utf8Start(toUtf8(command), commandBytesMax);
    const { length } = bytes;
    this.#numbers.set([index, term, port, reply, length], place * columns);
    for (let at = 0; at < length; at += 1) {
      this.#commands[place * commandBytesMax + at] = bytes.charCodeAt(at);
    }
    Atomics.store(this.#count, 0, (count + 1) % countMax);
  }

  /** Returns the buffered log entries whose index satisfies `isWanted`, oldest first. */
  find(isWanted: (index: number) => boolean): RingEntry[] {
    const { count } = this;
    const found: RingEntry[] = [];
    for (let number = Math.max(0, count - ringEntriesMax); number < count; number += 1) {
      if (isWanted(this.indexOf(number))) found.push(this.#at(number % ringEntriesMax));
    }
    return found;
  }

  /** Returns the log index of the nth entry added, counting from 0. */
  indexOf(number: number): number {
    return this.#numbers[(number % ringEntriesMax) * columns] ?? 0;
  }

  #at(place: number): RingEntry {
    const numbers = this.#numbers.slice(place * columns, (place + 1) * columns);
    const [index = 0, term = 0, port = 0, reply = 0, length = 0] = numbers;
    const start = place * commandBytesMax;
    const bytes = String.fromCharCode(...this.#commands.slice(start, start + length));
    return { index, term, command: fromUtf8(bytes) ?? '', port, reply };
  }
}
