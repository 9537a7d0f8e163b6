/** Prints replies without what Redis leaves unspecified, such as the order of a set, so that the rest can be compared. */

import type { Call } from './calls.ts';
import { itemsOf, type ReplyTree, replyText } from './reply-text.ts';

const unordered = /^(h(keys|vals)|s(members|inter|union|diff|pop)|keys|.rand(field|member))$/;

/** Returns how many items of a command's reply belong together, such as a field and its value. 0 if the order matters. */
function unorderedIn(call: Call): number {
  const [name = '', ...args] = call.map((word) => word.toLowerCase());
  if (name === 'hgetall' || name === 'hscan' || name === 'zscan') return 2;
  if (unordered.test(name) || name.endsWith('scan')) return 1;
  if (name === 'function') return args[0] === 'list' ? 1 : 0;
  // SORT keeps no particular order among equal weights with ALPHA, or in a set that it is told not to sort.
  const by = args[args.lastIndexOf('by') + 1] ?? '';
  const isLoose = args.includes('by') && (args.includes('alpha') || !by.includes('*'));
  return name.startsWith('sort') && isLoose ? 1 : 0;
}

/** Among places at the same distance, COUNT may keep any. The tables of boundaries check that it keeps the nearest. */
function countsPlaces(call: Call): boolean {
  return /^geo.* count /is.test(call.join(' '));
}

/** Returns whether Redis leaves a part of the command's reply open. */
export function isLoose(call: Call): boolean {
  return unorderedIn(call) > 0 || countsPlaces(call);
}

export function comparable(call: Call, reply: ReplyTree): string {
  const [name = ''] = call;
  if (countsPlaces(call) && 'header' in reply) return reply.header;
  const [cursor, found] = itemsOf(reply);
  if (name.endsWith('scan') && cursor && found)
    return `${replyText(cursor)} ${replyText(found, unorderedIn(call))}`;
  return replyText(name === 'function' ? withSortedFunctions(reply) : reply, unorderedIn(call));
}

/** Sorts the functions of each library in the reply to FUNCTION LIST. */
function withSortedFunctions(reply: ReplyTree, depth = 0): ReplyTree {
  if ('line' in reply) return reply;
  const items = reply.items.map((item) => withSortedFunctions(item, depth + 1));
  if (depth === 2) items.sort((a, b) => replyText(a).localeCompare(replyText(b)));
  return { ...reply, items };
}
