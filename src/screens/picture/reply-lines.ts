/** Formats RESP replies as redis-cli does. */

import { escapeByte, fromUtf8, type Reply, unreachable } from '../../core/base/index.ts';

/** Returns the lines that redis-cli shows for the reply on a terminal. */
export function replyLines(reply: Reply): string[] {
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

export function isFailure({ type }: Reply): boolean {
  return type === 'error';
}

/** The output shown to a user who typed a line of Redis commands. */
export interface LineReply {
  /** The replies as redis-cli shows them. Consecutive equal replies are shown once, with a count. */
  readonly lines: readonly string[];
  readonly isFailure: boolean;
}

export function lineReplyOf(replies: readonly Reply[]): LineReply {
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
export function lastReplyText(replies: readonly Reply[]): string {
  return replies.slice(-1).flatMap(replyLines).join('\n');
}

/** Numbers the items as `1) "a"`, and indents the further lines of a nested array. */
function numbered(items: readonly Reply[]): string[] {
  const width = String(items.length).length;
  return items.flatMap((item, at) =>
    replyLines(item).map((line, row) => {
      const label = `${String(at + 1).padStart(width)}) `;
      return (row === 0 ? label : ' '.repeat(label.length)) + line;
    }),
  );
}

/** Quotes UTF-8 text as it is, and other bytes as `\x..` escapes. */
function quoted(bytes: string): string {
  const text = fromUtf8(bytes);
  const escaped = text !== null ? /["\\\p{Cc}]/gu : /["\\]|[^ -~]/g;
  return `"${(text ?? bytes).replace(escaped, escapeByte)}"`;
}
