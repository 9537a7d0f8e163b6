/** Formats RESP replies as redis-cli does. */

import { fromUtf8, unreachable } from '../../core/base/index.js';

/** A RESP reply, either decoded from a connection or returned directly by a simulated node. */
type ShownReply =
  | { readonly type: 'simple' | 'error'; readonly text: string }
  | { readonly type: 'integer'; readonly value: number | bigint }
  | { readonly type: 'bulk'; readonly bytes: string }
  | { readonly type: 'null' }
  | { readonly type: 'array'; readonly items: readonly ShownReply[] }
  | { readonly type: 'map'; readonly pairs: readonly (readonly [ShownReply, ShownReply])[] };

/** Returns the lines that redis-cli shows for the reply on a terminal. */
export function replyLines(reply: ShownReply): string[] {
  switch (reply.type) {
    case 'simple':
      return [fromUtf8(reply.text) ?? reply.text];
    case 'error':
      return [`(error) ${fromUtf8(reply.text) ?? reply.text}`];
    case 'integer':
      return [`(integer) ${reply.value}`];
    case 'bulk':
      return [quoted(reply.bytes)];
    case 'null':
      return ['(nil)'];
    case 'array':
      return reply.items.length === 0 ? ['(empty array)'] : numbered(reply.items);
    case 'map':
      return numbered(reply.pairs.flat());
    default:
      return unreachable(reply);
  }
}

export function isFailure({ type }: ShownReply): boolean {
  return type === 'error';
}

/** The output shown to a user who typed a line of Redis commands. */
export interface LineReply {
  /** The replies as redis-cli shows them. Consecutive equal replies are shown once, with a count. */
  readonly lines: readonly string[];
  readonly isFailure: boolean;
}

export function lineReplyOf(replies: readonly ShownReply[]): LineReply {
  const runs: { readonly text: string; count: number }[] = [];
  for (const text of replies.map((reply) => replyLines(reply).join('\n'))) {
    const last = runs.at(-1);
    if (last?.text === text) last.count += 1;
    else runs.push({ text, count: 1 });
  }
  const texts = runs.map(({ text, count }) => (count === 1 ? text : `${text} (${count} times)`));
  return { lines: texts.flatMap((text) => text.split('\n')), isFailure: replies.some(isFailure) };
}

/** Returns the text of the last reply, which is the one that lessons check. */
export function lastReplyText(replies: readonly ShownReply[]): string {
  return replies.slice(-1).flatMap(replyLines).join('\n');
}

/** Numbers the items as `1) "a"`, and indents the further lines of a nested array. */
function numbered(items: readonly ShownReply[]): string[] {
  const width = String(items.length).length;
  return items.flatMap((item, at) =>
    replyLines(item).map((line, row) => {
      const label = `${String(at + 1).padStart(width)}) `;
      return (row === 0 ? label : ' '.repeat(label.length)) + line;
    }),
  );
}

const escapes: Readonly<Record<string, string>> = {
  '"': '\\"',
  '\\': '\\\\',
  '\n': '\\n',
  '\r': '\\r',
  '\t': '\\t',
};

/** Quotes UTF-8 text as it is, and other bytes as `\x..` escapes. */
function quoted(bytes: string): string {
  const text = fromUtf8(bytes);
  const shown = (text ?? bytes).replace(/["\\\n\r\t]/g, (char) => escapes[char] ?? char);
  const unprintable = text !== null ? /\p{Cc}/gu : /[^ -~]/g;
  return `"${shown.replace(unprintable, toHex)}"`;
}

function toHex(char: string): string {
  return `\\x${char.charCodeAt(0).toString(16).padStart(2, '0')}`;
}
