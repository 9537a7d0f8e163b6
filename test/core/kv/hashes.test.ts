/** Transcripts of the commands on hashes; the replies are those of Redis 7.2. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { newMachine } from '../../helpers/machines.ts';
import { play, run } from './transcript.ts';

test('HSET adds fields, and HGETALL returns them in insertion order', () => {
  play(`
    > hset h b 1 a 2
    (integer) 2
    > hset h a 3 c 4
    (integer) 1
    > hgetall h
    {"b": "1", "a": "3", "c": "4"}
    > hkeys h
    ["b", "a", "c"]
    > hvals h
    ["1", "3", "4"]
    > hlen h
    (integer) 3
    > hget h a
    "3"
    > hget h x
    (nil)
    > hget x a
    (nil)
    > hmget h a x c
    ["3", (nil), "4"]
    > hmget x a
    [(nil)]
    > hexists h a
    (integer) 1
    > hexists h x
    (integer) 0
    > hstrlen h a
    (integer) 1
    > hstrlen x a
    (integer) 0
    > hgetall x
    {}
    > type h
    hash
    > hset h a
    (error) ERR wrong number of arguments for 'hset' command
    > hset h a 1 b
    (error) ERR wrong number of arguments for 'hset' command
    > hmset h a 5
    OK
    > hmset h a
    (error) ERR wrong number of arguments for 'hmset' command
    > hsetnx h a 6
    (integer) 0
    > hsetnx h d 6
    (integer) 1
    > hget h d
    "6"
  `);
});

test('HDEL removes fields, and deletes the key with its last field', () => {
  play(`
    > hset h a 1 b 2
    (integer) 2
    > hdel h a x a
    (integer) 1
    > hdel h b
    (integer) 1
    > exists h
    (integer) 0
    > hdel h b
    (integer) 0
  `);
});

test('HINCRBY and HINCRBYFLOAT increment a field', () => {
  play(`
    > hincrby h n 5
    (integer) 5
    > hincrby h n -7
    (integer) -2
    > hincrby h n x
    (error) ERR value is not an integer or out of range
    > hset h s text m 9223372036854775807
    (integer) 2
    > hincrby h s 1
    (error) ERR hash value is not an integer
    > hincrby h m 1
    (error) ERR increment or decrement would overflow
    > hincrbyfloat h f 0.1
    "0.1"
    > hincrbyfloat h f 0.2
    "0.3"
    > hincrbyfloat h s 1
    (error) ERR hash value is not a float
    > hincrbyfloat h f x
    (error) ERR value is not a valid float
    > hincrbyfloat h f inf
    (error) ERR value is NaN or Infinity
  `);
});

test('HRANDFIELD with a large count returns every field, and HSCAN returns a small hash in one call', () => {
  play(`
    > hset h a 1 b 2
    (integer) 2
    > hrandfield h 5
    ["a", "b"]
    > hrandfield h 5 withvalues
    ["a", "1", "b", "2"]
    > hrandfield h 0
    []
    > hrandfield x
    (nil)
    > hrandfield x 5
    []
    > hrandfield h x
    (error) ERR value is not an integer or out of range
    > hrandfield h 1 values
    (error) ERR syntax error
    > hscan h 0
    ["0", ["a", "1", "b", "2"]]
    > hscan h 0 match b* count 100
    ["0", ["b", "2"]]
    > hscan x 0
    ["0", []]
    > hscan h x
    (error) ERR invalid cursor
    > hscan h 0 count 0
    (error) ERR syntax error
    > hscan h 0 type hash
    (error) ERR syntax error
  `);
});

test('mixing hash and string commands on one key returns WRONGTYPE and leaves the key unchanged', () => {
  play(`
    > set s 1
    OK
    > hset s a 1
    (error) WRONGTYPE Operation against a key holding the wrong kind of value
    > hget s a
    (error) WRONGTYPE Operation against a key holding the wrong kind of value
    > hgetall s
    (error) WRONGTYPE Operation against a key holding the wrong kind of value
    > hdel s a
    (error) WRONGTYPE Operation against a key holding the wrong kind of value
    > get s
    "1"
    > hset h a 1
    (integer) 1
    > get h
    (error) WRONGTYPE Operation against a key holding the wrong kind of value
    > incr h
    (error) WRONGTYPE Operation against a key holding the wrong kind of value
    > append h x
    (error) WRONGTYPE Operation against a key holding the wrong kind of value
    > strlen h
    (error) WRONGTYPE Operation against a key holding the wrong kind of value
    > getset h x
    (error) WRONGTYPE Operation against a key holding the wrong kind of value
    > set h x get
    (error) WRONGTYPE Operation against a key holding the wrong kind of value
    > set h x nx
    (nil)
    > mget s h
    ["1", (nil)]
    > hlen h
    (integer) 1
    > set h x
    OK
    > get h
    "x"
  `);
});

test('HSCAN returns every field that exists throughout the scan, while others are added and removed', () => {
  const machine = newMachine();
  for (let at = 0; at < 2000; at += 1) run(machine, ['hset', 'h', `stays${at}`, 'x']);
  const seen = new Set<string>();
  let cursor = '0';
  for (let call = 0; call === 0 || cursor !== '0'; call += 1) {
    const reply = run(machine, ['hscan', 'h', cursor, 'count', '50']);
    assert.ok(reply.type === 'array');
    const [next, fields] = reply.items;
    assert.ok(next?.type === 'bulk' && fields?.type === 'array');
    assert.ok(fields.items.length < 200);
    for (const field of fields.items) if (field.type === 'bulk') seen.add(field.bytes);
    cursor = next.bytes;
    for (let at = 0; at < 20; at += 1) run(machine, ['hset', 'h', `comes${call}:${at}`, 'x']);
    if (call > 0) run(machine, ['hdel', 'h', `comes${call - 1}:7`]);
  }
  for (let at = 0; at < 2000; at += 1) assert.ok(seen.has(`stays${at}`), String(at));
});
