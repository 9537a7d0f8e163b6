/** Formats RESP replies as redis-cli does. */

import {
  type ByteString,
  escapeByte,
  fromUtf8,
  type Reply,
  toUtf8,
  unreachable,
  withVisibleControls,
} from '../../core/base/index.ts';

/** The commands whose reply redis-cli prints without quotes, because it is a text for people. */
const textCommand =
  /^(info|lolwut|client (list|info)|cluster (nodes|info)|memory (doctor|malloc-stats)|latency (doctor|graph))( |$)/i;

/** Returns the lines that redis-cli shows on a terminal for the reply to `command`. */
export function replyLines(reply: Reply, command: readonly ByteString[] = []): string[] {
  switch (reply.type) {
    case 'simple':
      return [plain(reply.text)];
    case 'error':
      return [`(error) ${plain(reply.text)}`];
    case 'integer':
      return [reply.resp3 ? `(${reply.value === 1})` : `(integer) ${reply.value}`];
    case 'bulk':
      return bulkLines(reply, command);
    case 'null':
      return ['(nil)'];
    case 'array': {
      const isSet = reply.resp3 === 'set';
      if (reply.items.length === 0) return [isSet ? '(empty set)' : '(empty array)'];
      const items = reply.items.map((item) => replyLines(item));
      return numbered(items, isSet ? '~' : ')');
    }
    case 'map':
      return reply.pairs.length === 0
        ? ['(empty hash)']
        : numbered(reply.pairs.map(pairLines), '#');
    default:
      return unreachable(reply);
  }
}

export function isFailure({ type }: Reply): boolean {
  return type === 'error';
}

/** The output shown to a user who typed a line of Redis commands. */
export interface LineReply {
  /** The replies as redis-cli shows them. Consecutive equal replies are shown once, with a count. */
  readonly lines: readonly string[];
  readonly isFailure: boolean;
}

/** The most lines that are kept of the replies to one typed line. */
const linesMax = 10_000;

/** Collects the replies to a typed line as they arrive. */
export class ReplyText {
  readonly #lines: string[] = [];
  #omitted = 0;
  #run = { lines: [] as readonly string[], count: 0 };
  #isFailure = false;

  add(reply: Reply, command?: readonly ByteString[]): void {
    const lines = replyLines(reply, command);
    this.#isFailure ||= isFailure(reply);
    if (this.#run.count > 0 && lines.join('\n') === this.#run.lines.join('\n'))
      this.#run.count += 1;
    else {
      const ended = this.#runLines();
      const kept = ended.slice(0, linesMax - this.#lines.length);
      this.#lines.push(...kept);
      this.#omitted += ended.length - kept.length;
      this.#run = { lines, count: 1 };
    }
  }

  get shown(): LineReply {
    const all = this.#lines.concat(this.#runLines());
    const omitted = this.#omitted + Math.max(0, all.length - linesMax);
    const lines = omitted === 0 ? all : [...all.slice(0, linesMax), `and ${omitted} more lines`];
    return { lines, isFailure: this.#isFailure };
  }

  #runLines(): readonly string[] {
    const { lines, count } = this.#run;
    return count > 1 ? lines.with(-1, `${lines.at(-1)} (${count} times)`) : lines;
  }
}

export function lineReplyOf(replies: readonly Reply[]): LineReply {
  const text = new ReplyText();
  for (const reply of replies) text.add(reply);
  return text.shown;
}

/** Returns the text of the last reply, which is the one that lessons check. */
export function lastReplyText(replies: readonly Reply[]): string {
  return replies
    .slice(-1)
    .flatMap((reply) => replyLines(reply))
    .join('\n');
}

function bulkLines(
  { bytes, resp3 }: Extract<Reply, { type: 'bulk' }>,
  command: readonly ByteString[],
): string[] {
  if (resp3 === 'double') return [`(double) ${plain(bytes)}`];
  if (resp3 === 'bigNumber') return [`(big number) ${plain(bytes)}`];
  const isText = resp3 === 'text' || textCommand.test(command.slice(0, 2).join(' '));
  return isText
    ? bytes
        .replace(/\r?\n$/, '')
        .split(/\r?\n/)
        .map(plain)
    : [quoted(bytes)];
}

/** A value of several lines begins below its key. */
function pairLines([key, value]: readonly [Reply, Reply]): string[] {
  const [keys, values] = [replyLines(key), replyLines(value)];
  const arrow = `${keys.pop()} => `;
  return values.length > 1 ? [...keys, arrow, ...values] : [...keys, arrow + values.join('')];
}

/** Numbers the items as `1) "a"`, and indents their further lines. */
function numbered(items: readonly (readonly string[])[], mark: string): string[] {
  const width = String(items.length).length;
  return items.flatMap((lines, at) => {
    const label = `${String(at + 1).padStart(width)}${mark} `;
    return lines.map((line, row) => (row === 0 ? label : ' '.repeat(label.length)) + line);
  });
}

/** Shows UTF-8 text as it is. Control characters and other bytes become the escapes with which they can be typed. */
function plain(bytes: ByteString): string {
  const text = fromUtf8(bytes);
  if (text === null) return bytes.replace(/[^ -~]/g, escaped);
  return text.replace(/[^ -~]/gu, (char) =>
    withVisibleControls(char) === char ? char : [...toUtf8(char)].map(escaped).join(''),
  );
}

function escaped(byte: string): string {
  return { '\x07': '\\a', '\b': '\\b' }[byte] ?? escapeByte(byte);
}

export function quoted(bytes: ByteString): string {
  return `"${plain(bytes.replace(/["\\]/g, '\\$&'))}"`;
}
