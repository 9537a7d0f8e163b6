/** Tests what a blocking command tells its node: which keys to wait for, and for how long. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { argsAfterWait, findCommand, mayWait } from '../../../src/core/kv/index.ts';
import { MachineClient } from './transcript.ts';

function commandOf(line: string) {
  const [name = '', ...args] = line.split(' ');
  return { spec: findCommand(name) ?? assert.fail(name), args };
}

test('a blocking command waits for its source keys, and is retried with the time that is left', () => {
  const client = new MachineClient();
  client.run('xgroup create s block $ mkstream'.split(' '));
  for (const [form, type, keys] of [
    ['blpop a b ?', 'list', 'a b'],
    ['blmove a b left left ?', 'list', 'a'],
    ['brpoplpush a b ?', 'list', 'a'],
    ['blmpop ? 2 a b left', 'list', 'a b'],
    ['bzpopmax a b ?', 'zset', 'a b'],
    ['bzmpop ? 1 a min', 'zset', 'a'],
    ['xread count 1 BLOCK ? streams a s 0 0', 'stream', 'a s'],
    ['xreadgroup group block c noack block ? streams s >', 'stream', 's'],
  ] as const) {
    const lineFor = (ms: number) => form.replace('?', `${type === 'stream' ? ms : ms / 1000}`);
    const reply = client.run(lineFor(1500).split(' '));
    const wait = 'wait' in reply ? reply.wait : undefined;
    assert.deepEqual([wait?.type, wait?.keys.join(' '), wait?.timeoutMs], [type, keys, 1500], form);
    assert.ok(mayWait(commandOf(lineFor(0))), form);
    // A timeout of 0 never ends, so one that has run out must become 1 ms.
    for (const [timeoutMs, waitedMs, leftMs] of [
      [1500, 250.5, 1250],
      [1500, 1500, 1],
      [0, 9, 0],
    ] as const)
      assert.deepEqual(
        argsAfterWait(commandOf(lineFor(timeoutMs)), waitedMs),
        commandOf(lineFor(leftMs)).args,
      );
  }
  for (const line of ['lpop a', 'xread streams block 0'])
    assert.ok(!mayWait(commandOf(line)), line);
});

test('a timeout below one millisecond does not become an endless wait', () => {
  const reply = new MachineClient().run(['blpop', 'a', '0.0001']);
  assert.equal('wait' in reply && reply.wait?.timeoutMs, 1);
});

test('changes to a key are reported only while it is awaited', () => {
  const client = new MachineClient();
  const { awaited } = client.machine.store;
  const wokenBy = (line: string) => {
    client.run(line.split(' '));
    return [...awaited.takeChanged()];
  };
  awaited.awaitKey('k');
  for (const line of ['xadd k 1 f v', 'del k', 'flushdb', 'swapdb 0 1', 'rpush k a', 'rpush k b'])
    assert.deepEqual(wokenBy(line), ['k'], line);
  for (const line of ['rpush other a', 'del k']) assert.deepEqual(wokenBy(line), [], line);
  awaited.forget('k');
  assert.deepEqual(wokenBy('rpush k a'), []);
});
