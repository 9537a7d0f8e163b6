/** Turns boundaries.lua and order.lua into the scripts that both the state machine and real Redis run. */

import assert from 'node:assert/strict';
import type { ReplyTree } from '../../product/redis/reply-text.ts';
import { readParagraphs } from '../kv/call-tables.ts';
import type { Answer } from '../kv/recordings.ts';
import { showTree } from './probes.ts';

export const luaTable = 'lua/boundaries.lua';
export const orderTable = 'lua/order.lua';

export function boundaryScripts(table = luaTable): string[][] {
  const [helpers, ...paragraphs] = readParagraphs(table);
  return paragraphs.map((paragraph) => ['eval', `${helpers}\n${paragraph}\nreturn lines`, '0']);
}

/** Returns the calls and results that one of the scripts has noted. */
export function answersIn(reply: ReplyTree): Answer[] {
  const itemsOf = (tree: ReplyTree) => ('items' in tree ? tree.items : assert.fail(tree.line));
  return itemsOf(reply).map((line) => {
    const [call = '', answer = ''] = itemsOf(line).map(showTree);
    return { call, answer };
  });
}
