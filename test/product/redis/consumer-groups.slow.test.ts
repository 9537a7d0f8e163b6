/** Compares all that XINFO shows of consumer groups with redis-server after each command, including the times. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setTimeout } from 'node:timers/promises';
import { encodeReply } from '../../../src/node/resp/index.ts';
import { dated, run } from '../../core/kv/transcript.ts';
import { fc } from '../../helpers/fast-check.ts';
import { newMachine } from '../../helpers/machines.ts';
import { missing } from '../../helpers/tools.ts';
import { RedisPeer } from './peers.ts';
import { sentText } from './reply-text.ts';

/** In these lines, `?` stands for a random ID, and `@` for a random consumer. */
const form = fc.constantFrom(
  ...Array<string>(4).fill('xadd s 0-* f v'),
  ...['xdel s ?', 'xtrim s maxlen 2', 'xtrim s minid ?', 'xack s g ?'],
  ...['xreadgroup group g @ count 1 streams s >', 'xreadgroup group g @ streams s >'],
  ...['xreadgroup group g @ count 1 noack streams s >', 'xreadgroup group g @ streams s ?'],
  ...['xclaim s g @ 0 ?', 'xclaim s g @ 999999 ?', 'xclaim s g @ 0 ? force justid lastid ?'],
  ...['xautoclaim s g @ 0 ? count 1', 'xautoclaim s g @ 999999 0'],
  ...['xgroup createconsumer s g @', 'xgroup delconsumer s g @'],
  ...['xgroup setid s g ?', 'xgroup setid s g ? entriesread 2'],
);
const line = fc
  .tuple(form, fc.nat(8), fc.constantFrom('alice', 'bob'))
  .map(([text, id, consumer]) => text.replaceAll('?', `0-${id}`).replace('@', consumer));

/** The servers' clocks differ, so the returned function replaces each date with the step that first showed it. */
function newUndater() {
  const steps = new Map<string, number>();
  return (reply: string, step: number) =>
    reply
      .replace(/radix-tree-nodes\r\n:\d+/, '')
      .replace(/:\d{13}/g, (date) => `step ${steps.getOrInsert(date, step)}`);
}

test('groups, consumers and pending entries change as in Redis', {
  skip: missing('redis-server'),
}, async (t) => {
  const redis = await RedisPeer.start(t);
  const property = fc.property(fc.array(line, { minLength: 30, maxLength: 40 }), async (lines) => {
    const machine = newMachine();
    const [undateOurs, undateTheirs] = [newUndater(), newUndater()];
    await redis.ask([['del', 's']]);
    for (const [step, text] of ['xgroup create s g 0 mkstream', ...lines].entries()) {
      const commands = [text.split(' '), ['xinfo', 'stream', 's', 'full']];
      const time = { ...dated, logTimeMs: step, dateMs: dated.dateMs + step };
      const ours = commands.map((words) => encodeReply(run(machine, words, time), 2)).join('');
      const theirs = (await redis.ask(commands)).map(sentText).join('');
      assert.equal(undateOurs(ours, step), undateTheirs(theirs, step), text);
      // No two steps may run in the same millisecond of Redis's clock.
      await setTimeout(2);
    }
  });
  await fc.assert(property, { numRuns: 100 });
});
