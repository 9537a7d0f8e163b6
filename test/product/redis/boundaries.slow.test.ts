/**
 * Checks that the replies which the quick tests of boundaries expect are those of redis-server 7.2.
 * `RECORD=1 npm test -- redis/boundaries` records them again.
 */

import { test } from 'node:test';
import { boundaryCases, boundaryTables, inBothProtocols } from '../../core/kv/boundaries.ts';
import { readTable } from '../../core/kv/call-tables.ts';
import { type Answer, checkRecording } from '../../core/kv/recordings.ts';
import { answersIn, boundaryScripts, luaTable, orderTable } from '../../core/lua/boundaries.ts';
import { missing } from '../../helpers/tools.ts';
import { RedisPeer } from './peers.ts';
import { itemsOf, type ReplyTree, sentText } from './reply-text.ts';

const skip = missing('redis-server');
const recorder = 'redis/boundaries';

async function answersOf(redis: RedisPeer, table: string, protocol: 2 | 3): Promise<Answer[]> {
  await redis.ask([['hello', `${protocol}`]]);
  const cases = boundaryCases(table);
  const lines = cases.flatMap(({ setup, compared }) => [...setup, ...compared]);
  const replies = await redis.ask(lines.map(({ words }) => words));
  let end = 0;
  return cases.map(({ call, setup, compared }) => {
    end += setup.length + compared.length;
    const own = replies.slice(end - compared.length, end);
    return { call, answer: own.map(sentText).join('') };
  });
}

for (const table of boundaryTables)
  test(`real Redis gives the recorded replies to ${table}`, { skip }, async (t) => {
    const redis = await RedisPeer.start(t);
    const resp2 = await answersOf(redis, table, 2);
    const resp3 = await answersOf(redis, table, 3);
    const answers = resp2.map(({ call, answer }, at) => ({
      call,
      answer: inBothProtocols(answer, resp3[at]?.answer ?? ''),
    }));
    checkRecording(table, answers, recorder);
  });

for (const table of [luaTable, orderTable])
  test(`real Redis gives the recorded results for ${table}`, { skip }, async (t) => {
    const redis = await RedisPeer.start(t);
    const answers: Answer[] = [];
    for (const script of boundaryScripts(table))
      answers.push(...(await redis.ask([script])).flatMap(answersIn));
    checkRecording(table, answers, recorder);
  });

function wordsOf(reply?: ReplyTree): string[] {
  if (!reply || 'items' in reply) return itemsOf(reply).flatMap(wordsOf);
  return [reply.line.split('\r\n')[1] ?? reply.line.slice(1)];
}

test('commands have the recorded arity, categories and keys in real Redis', { skip }, async (t) => {
  const redis = await RedisPeer.start(t);
  const table = 'kv/every-command.txt';
  const answers: Answer[] = [];
  for (const { text, words } of readTable(table).flatMap(({ calls }) => calls)) {
    const [info, keys] = await redis.ask([
      ['command', 'info', words[0] ?? ''],
      ['command', 'getkeysandflags', ...words],
    ]);
    const { 1: arity, 6: categories, 9: subcommands } = itemsOf(itemsOf(info)[0]);
    const own = itemsOf(subcommands).length > 0 ? [] : wordsOf(categories).sort();
    const facts = [...wordsOf(arity), ...own, ...itemsOf(keys).flatMap(wordsOf)];
    answers.push({ call: text, answer: facts.join(' ') });
  }
  checkRecording(table, answers, recorder);
});
