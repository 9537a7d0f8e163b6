/**
 * Parses terminal input into keys, pasted text, mouse events and responses to terminal queries. It does no I/O (see
 * terminal-reader.ts) and knows nothing about key bindings.
 */

import { keyNames, keyOfSequence } from './keys.ts';

export type TerminalInput =
  /** Key presses by name, such as `a`, `Enter` or `Ctrl-C` (see keys.ts). */
  | { readonly type: 'keys'; readonly keys: readonly string[] }
  | { readonly type: 'paste'; readonly text: string }
  /** Characters that arrived together: typed fast, or pasted in a terminal that does not mark pastes. */
  | { readonly type: 'burst'; readonly keys: readonly string[] }
  | MouseInput
  /** The response to the background colour query (OSC 11), with each channel from 0 to 1. */
  | { readonly type: 'background'; readonly rgb: readonly [number, number, number] }
  /** The response to the device attributes query, which every terminal answers. */
  | { readonly type: 'attributes' };

/** The left button was pressed, or the wheel turned. The top left cell is at 0, 0. */
export interface MouseInput {
  readonly type: 'click' | 'wheelUp' | 'wheelDown';
  readonly column: number;
  readonly row: number;
}

export const backgroundQuery = '\x1b]11;?\x1b\\';
export const attributesQuery = '\x1b[c';

const pasteBegin = '\x1b[200~';
const pasteEnd = '\x1b[201~';

/** Pasted text is truncated to this length. A prompt takes less, so it refuses a line that has lost its end. */
const pasteCharsMax = 8192;

/** More characters than this in one read count as a paste, even if the terminal did not mark them as one. */
const typedCharsMax = 32;

const [bell, esc] = ['\x07', '\x1b'];
const words = `\\][^${bell}${esc}]*`;
/** Besides the usual sequences, this matches the keys with Alt that edit a line. */
const sequence = new RegExp(
  `^${esc}(?:\\[\\[?[0-?]*[ -/]*[@-~]|O[ -~]|[bdf\x7f]|${words}(?:${bell}|${esc}\\\\))`,
);
const unfinishedSequence = new RegExp(`^${esc}(?:\\[\\[?[0-?]*[ -/]*|O|${words}${esc}?)?$`);

/** An unterminated escape sequence is abandoned at this length, because terminals send none that long. */
const sequenceCharsMax = 128;

const mouseTypes: Readonly<Record<string, MouseInput['type']>> = {
  0: 'click',
  64: 'wheelUp',
  65: 'wheelDown',
};

export class InputParser {
  /** An incomplete escape sequence, which the next read may continue. */
  #unfinished = '';
  /** The text of the bracketed paste in progress. Null outside a paste. */
  #pasted: string | null = null;

  /** True if the buffered input is ambiguous: either the Esc key, or the start of an escape sequence. */
  get mayBeEsc(): boolean {
    return this.#pasted === null && this.#unfinished.length > 0 && this.#unfinished.length <= 2;
  }

  /** Parses one chunk read from the terminal, and returns the complete inputs. */
  push(text: string): TerminalInput[] {
    const inputs: TerminalInput[] = [];
    let rest = this.#unfinished + text;
    this.#unfinished = '';
    while (rest !== '') {
      const length = this.#pasted === null ? this.#take(rest, inputs) : this.#paste(rest, inputs);
      if (length === 0) break;
      rest = rest.slice(length);
    }
    this.#unfinished = rest;
    return joinKeys(inputs);
  }

  /** Stops waiting for the rest of an escape sequence, and returns the buffered characters as plain key presses. */
  finish(): TerminalInput[] {
    if (!this.mayBeEsc) return [];
    const keys = keyNames(this.#unfinished);
    this.#unfinished = '';
    return [{ type: 'keys', keys }];
  }

  /** Parses the next input into `inputs`. Returns the number of characters consumed, or 0 if more are needed. */
  #take(text: string, inputs: TerminalInput[]): number {
    const sequenceAt = text.indexOf(esc);
    if (sequenceAt !== 0) {
      const plain = sequenceAt < 0 ? text : text.slice(0, sequenceAt);
      const keys = keyNames(plain);
      const type = keys.length > 1 ? 'burst' : 'keys';
      inputs.push(plain.length > typedCharsMax ? pasteOf(plain) : { type, keys });
      return plain.length;
    }
    if (text.startsWith(pasteBegin)) {
      this.#pasted = '';
      return pasteBegin.length;
    }
    const found = sequence.exec(text)?.[0];
    if (found !== undefined) {
      inputs.push(...meaningOf(found));
      return found.length;
    }
    if (text.length < sequenceCharsMax && unfinishedSequence.test(text)) return 0;
    inputs.push({ type: 'keys', keys: ['Esc'] });
    return 1;
  }

  #paste(text: string, inputs: TerminalInput[]): number {
    const end = text.indexOf(pasteEnd);
    // A lone Ctrl-C ends the paste. Otherwise Ctrl-C would stop working if the paste's end marker never arrived.
    if (text === '\x03') {
      this.#pasted = null;
      return this.#take(text, inputs);
    }
    if (end < 0) {
      const kept = text.length - beginningOfEnd(text);
      this.#pasted = (this.#pasted + text.slice(0, kept)).slice(0, pasteCharsMax);
      return kept;
    }
    inputs.push(pasteOf(this.#pasted + text.slice(0, end)));
    this.#pasted = null;
    return end + pasteEnd.length;
  }
}

function pasteOf(text: string): TerminalInput {
  return { type: 'paste', text: text.slice(0, pasteCharsMax) };
}

/** Returns the length of the longest suffix of `text` that could be the start of the `pasteEnd` marker. */
function beginningOfEnd(text: string): number {
  let length = Math.min(text.length, pasteEnd.length - 1);
  while (!pasteEnd.startsWith(text.slice(text.length - length))) length -= 1;
  return length;
}

function meaningOf(found: string): TerminalInput[] {
  const [, button = '', column = '', row = '', final] =
    /^.\[<(\d+);(\d+);(\d+)([Mm])$/.exec(found) ?? [];
  if (final !== undefined) {
    const type = final === 'M' ? mouseTypes[button] : undefined;
    return type ? [{ type, column: Number(column) - 1, row: Number(row) - 1 }] : [];
  }
  if (/^.\[\?.*c$/.test(found)) return [{ type: 'attributes' }];
  const colour = /^.\]11;rgba?:(\w+)\/(\w+)\/(\w+)/.exec(found);
  if (colour) {
    const [red = 0, green = 0, blue = 0] = colour.slice(1).map(shareOf);
    return [{ type: 'background', rgb: [red, green, blue] }];
  }
  const key = keyOfSequence(found);
  return key === null ? [] : [{ type: 'keys', keys: [key] }];
}

/** Scales a hexadecimal number of any length to the range 0 to 1: `ff` and `ffff` are both 1. */
function shareOf(digits: string): number {
  return Number.parseInt(digits, 16) / (16 ** digits.length - 1);
}

function joinKeys(inputs: readonly TerminalInput[]): TerminalInput[] {
  const joined: TerminalInput[] = [];
  for (const input of inputs) {
    const last = joined.at(-1);
    if (input.type === 'keys' && last?.type === 'keys') {
      joined[joined.length - 1] = { type: 'keys', keys: [...last.keys, ...input.keys] };
    } else {
      joined.push(input);
    }
  }
  return joined;
}
