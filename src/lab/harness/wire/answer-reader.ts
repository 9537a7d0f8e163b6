/** Parses the stdout of a student's node, which responds to each input with JSON messages and then a Done line. */

import { excessIn, shortened } from '../../../core/base/index.ts';
import type { LabAnswer, ProgramFault } from '../cluster/protocol.ts';
import { readEnvelope, type WireSender } from './bodies.ts';
import { isFields, WireMistake } from './fields.ts';

const answerLengthMax = 16 * 2 ** 20;
const answerLinesMax = 2000;
const lineShape = { depthMax: 16, itemsMax: 100_000, textLengthMax: answerLengthMax };
const quoteLengthMax = 160;

/** A student's node's response to one input, or how it failed to give one. Excludes its stderr output. */
export type WireResult = Omit<LabAnswer, 'stderr'> | Omit<ProgramFault, 'stderr'>;

export class AnswerReader {
  readonly #sender: WireSender;
  readonly #messages: LabAnswer['messages'][number][] = [];
  #unfinished = '';
  #length = 0;
  #lines = 0;

  constructor(sender: WireSender) {
    this.#sender = sender;
  }

  /** Consumes a chunk of the node's stdout. Returns its complete response or a fault, or null if more is needed. */
  take(text: string): WireResult | null {
    let start = 0;
    for (let end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n', start)) {
      const line = this.#unfinished + text.slice(start, end);
      this.#unfinished = '';
      start = end + 1;
      const result = this.#takeLine(line);
      if (result === null) continue;
      return 'fault' in result
        ? result
        : (lateOutput(this.#sender.nodeId, text.slice(start)) ?? result);
    }
    this.#unfinished += text.slice(start);
    this.#length += text.length;
    if (this.#length <= answerLengthMax) return null;
    return this.#flood(`${answerLengthMax / 2 ** 20} MiB`);
  }

  /** Describes what is missing from an incomplete answer and how to fix it, for the timeout message. */
  get shortfall(): string {
    if (this.#unfinished.trim() !== '') {
      return `Its last line has no end: ${quoted(this.#unfinished)} End each line with a newline, and flush stdout.`;
    }
    if (this.#messages.length > 0) {
      return 'It sent messages, but no Done line. End every answer with Done, and flush stdout.';
    }
    return 'Look for a loop that never ends. If you wrote your own plumbing, answer every input with a Done line, and flush stdout after it.';
  }

  #takeLine(untrimmed: string): WireResult | null {
    this.#lines += 1;
    if (this.#lines > answerLinesMax) return this.#flood(`${answerLinesMax} lines`);
    // `trim` also removes a Windows carriage return and a byte order mark.
    const line = untrimmed.trim();
    if (line === '') return null;
    const { nodeId } = this.#sender;
    const value = parsed(line);
    if (!isFields(value)) {
      const text = `${nodeId} wrote a line to stdout that is not a JSON object: ${quoted(line)} ${adviceOnGarbage(line)}`;
      return { fault: 'garbage', text };
    }
    try {
      const excess = excessIn(value, lineShape);
      if (excess !== null) throw new WireMistake(`It has ${excess}. Send less.`);
      const read = readEnvelope(value, this.#sender);
      if ('type' in read) return { messages: this.#messages, done: read };
      this.#messages.push(read);
      // Exempt client replies from the output line limit: a node that reapplies a long log may send one per entry.
      if (read.body.type === 'ClientReply') this.#lines -= 1;
      return null;
    } catch (error) {
      if (!(error instanceof WireMistake)) throw error;
      const isMessage = ['src', 'dest', 'body', 'type'].some((name) => name in value);
      const mistake = isMessage ? error.message : debugAdvice;
      return { fault: 'protocol', text: `${nodeId} wrote ${quoted(line)} ${mistake}` };
    }
  }

  #flood(amount: string): WireResult {
    const text = `${this.#sender.nodeId} wrote more than ${amount} to stdout in answer to one input. Look for a loop that never ends.`;
    return { fault: 'flood', text };
  }
}

/** Returns an error for output after the Done line, which must end a node's response. Null if it is white space. */
export function lateOutput(nodeId: string, output: string): Omit<ProgramFault, 'stderr'> | null {
  const [line = ''] = output.trim().split('\n', 1);
  if (line === '') return null;
  const advice = isFields(parsed(line))
    ? 'Write Done once for each input, as the last line, and use no timers or threads of your own.'
    : debugAdvice;
  const text = `${nodeId} wrote after its Done line: ${quoted(line)} ${advice}`;
  return { fault: 'protocol', text };
}

const debugAdvice = 'Only messages go to stdout: to debug, print to stderr.';

function adviceOnGarbage(line: string): string {
  if (line.includes('\0')) return 'Write UTF-8, not UTF-16.';
  if (line.startsWith('> ')) return `If npm wrote it, add --silent to its command. ${debugAdvice}`;
  if (line === '{') return 'Write each message on one line, without indentation.';
  if (!/^\{\s*["']?(src|dest|body)\b/.test(line)) return debugAdvice;
  if (/\}\s*\{/.test(line)) return 'End each message with a newline.';
  return 'Write each message with a JSON library, such as json.dumps or JSON.stringify. JSON has no NaN or Infinity.';
}

function parsed(line: string): unknown {
  try {
    return JSON.parse(line);
  } catch {
    return undefined;
  }
}

function quoted(line: string): string {
  return `\`${shortened(line.trim(), quoteLengthMax)}\`.`;
}
