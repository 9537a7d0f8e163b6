/**
 * Parses RESP2 and RESP3 replies, and prints them in a form that lets unordered replies be
 * compared.
 */

/** A simple reply as it was sent, or an aggregate with its items. */
export type ReplyTree =
  { readonly line: string } | { readonly header: string; readonly items: readonly ReplyTree[] };

const aggregateItems: Readonly<Record<string, number>> = { '*': 1, '~': 1, '>': 1, '%': 2 };

/** Splits a text into complete replies. An incomplete reply at the end is returned as `rest`. */
export function splitReplies(text: string): {
  readonly replies: ReplyTree[];
  readonly rest: string;
} {
  const replies: ReplyTree[] = [];
  let at = 0;
  for (;;) {
    const found = readReply(text, at);
    if (!found) return { replies, rest: text.slice(at) };
    replies.push(found.reply);
    at = found.end;
  }
}

function readReply(text: string, at: number): { reply: ReplyTree; end: number } | null {
  const lineEnd = text.indexOf('\r\n', at);
  if (lineEnd < 0) return null;
  const line = text.slice(at, lineEnd);
  const length = Number(line.slice(1));
  if ((line[0] === '$' || line[0] === '=') && length >= 0) {
    const end = lineEnd + 2 + length + 2;
    return text.length < end ? null : { reply: { line: text.slice(at, end) }, end };
  }
  const itemsEach = aggregateItems[line[0] ?? ''];
  if (itemsEach === undefined || length < 0) return { reply: { line }, end: lineEnd + 2 };
  const items: ReplyTree[] = [];
  let end = lineEnd + 2;
  for (let left = length * itemsEach; left > 0; left -= 1) {
    const found = readReply(text, end);
    if (!found) return null;
    items.push(found.reply);
    end = found.end;
  }
  return { reply: { header: line, items }, end };
}

export function itemsOf(reply: ReplyTree | undefined): readonly ReplyTree[] {
  return reply && 'items' in reply ? reply.items : [];
}

/** Prints a reply. If `unordered` is not 0, its items are sorted in groups of that size. */
export function replyText(reply: ReplyTree, unordered = 0): string {
  if ('line' in reply) return JSON.stringify(reply.line);
  const items = reply.items.map((item) => replyText(item));
  if (unordered === 0) return `${reply.header}[${items.join(' ')}]`;
  const groups: string[] = [];
  for (let at = 0; at < items.length; at += unordered)
    groups.push(items.slice(at, at + unordered).join('='));
  return `${reply.header}{${groups.sort().join(' ')}}`;
}

/** Returns the bytes in which a reply was sent. */
export function sentText(reply: ReplyTree): string {
  if ('items' in reply) return `${reply.header}\r\n${reply.items.map(sentText).join('')}`;
  return reply.line.endsWith('\r\n') ? reply.line : `${reply.line}\r\n`;
}
