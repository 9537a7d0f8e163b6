/** Compares the notifications about keys with those of redis-server, command by command. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type KeyEvent, KeyEvents } from '../../../src/core/kv/index.js';
import { MachineClient } from '../../core/kv/transcript.js';
import { missing } from '../../helpers/tools.js';
import { RedisPeer } from './peers.js';
import { type ReplyTree, replyText } from './reply-text.js';

const calls = `
  set s 1
  set s 1 ex 100
  getex s persist
  getset s 2
  incr s
  decrby s 2
  incrbyfloat s 1.5
  append s 0
  setrange s 1 x
  getex s persist
  getex s ex 100
  mset a 1 b 2
  getdel a
  del b nothing
  expire s 50
  persist s
  set s 1 exat 4000000000
  getex s pxat 4000000000500
  expireat s 4000000001
  getex s exat 1
  set s 1
  expireat s 1
  set s 1
  expire s -1
  set s 1
  rename s t
  move t 3
  copy nothing t
  setbit bits 3 1
  pfadd estimate a
  lpush l a b
  rpush l c
  linsert l before a x
  lset l 0 y
  lrem l 1 y
  ltrim l 0 1
  lmove l m left right
  rpoplpush l m
  lpop m
  rpop m
  rpush LEFT a b c d
  lmpop 1 LEFT right
  blmpop 1 1 LEFT right count 2
  lmpop 2 nothing LEFT left
  sadd e 1 2 3
  srem e 1
  smove e f 2
  spop e
  sinterstore g f f
  hset h a 1
  hsetnx h b 1
  hincrby h a 1
  hincrbyfloat h a 1
  hdel h a b
  zadd z 1 a 2 b 3 c 4 d
  zincrby z 1 a
  zadd z ch incr 1 a
  zadd z 1 incr
  zrem z incr
  zrem z a
  zremrangebyrank z 0 0
  zpopmin z
  zpopmax z
  zadd MIN 1 a 2 b 3 c
  zmpop 1 MIN max
  bzmpop 1 1 MIN max
  zmpop 1 MIN min
  sort f store sorted
  geoadd places 1 1 a
  xadd x 1-1 a 1
  xdel x 1-1
  xgroup create x group 0
  xgroup createconsumer x group bob
  xgroup createconsumer x group bob
  xadd x 2-1 a 1
  xreadgroup group group ann streams x >
  xreadgroup group group ann streams x 0
  xclaim x group mike 0 2-1 force
  xgroup delconsumer x group lee
  xautoclaim x group eve 0 2-1
  xgroup delconsumer x group bob
  flushdb
`;

/** Returns the text of a bulk string. */
function textOf(reply: ReplyTree): string | undefined {
  return 'line' in reply ? reply.line.split('\r\n')[1] : undefined;
}

test('notifications about keys are those of Redis', {
  skip: missing('redis-server'),
}, async (t) => {
  const redis = await RedisPeer.start(t);
  await redis.ask([['flushall'], ['config', 'set', 'notify-keyspace-events', 'EA']]);
  const listener = await redis.another(t);
  await listener.ask([
    ['hello', '3'],
    ['psubscribe', '__keyevent@*'],
  ]);
  const events: KeyEvent[] = [];
  const [ourEvents, theirEvents]: [string[], string[]] = [[], []];
  const client = new MachineClient();
  client.machine.keyspace.events = new KeyEvents((event) => events.push(event));
  for (const line of calls.trim().split('\n')) {
    const words = line.trim().split(' ');
    events.length = 0;
    client.run(words);
    const ours = events
      .filter(({ kind }) => kind !== 'n')
      .map(({ database, name, key }) => `__keyevent@${database}__:${name} ${key}`);
    const hearing = listener.until([], (reply) => replyText(reply).includes('@done'));
    await redis.ask([words, ['publish', '__keyevent@done', '']]);
    const theirs = await hearing;
    const told = theirs.flatMap((reply) => {
      if (!('items' in reply)) return [];
      const [what, , channel, key] = reply.items.map(textOf);
      return what === 'pmessage' && key ? [`${channel} ${key}`] : [];
    });
    ourEvents.push(`${line}: ${ours.join(', ')}`);
    theirEvents.push(`${line}: ${told.join(', ')}`);
  }
  assert.deepEqual(ourEvents, theirEvents);
});
