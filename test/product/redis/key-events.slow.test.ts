/**
 * Compares keyspace events with those of redis-server 7.2: their names, keys, classes and order. `CALLS` sets
 * the number of random calls, as in differential.slow.test.ts.
 */

import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { findCommand } from '../../../src/core/kv/index.ts';
import { eventCases } from '../../core/kv/event-cases.ts';
import { eventsOf, eventText } from '../../core/kv/keyspace-events.ts';
import { MachineClient } from '../../core/kv/transcript.ts';
import { fc } from '../../helpers/fast-check.ts';
import { missing } from '../../helpers/tools.ts';
import { callGroups } from './call-groups.ts';
import type { Call } from './calls.ts';
import { RedisPeer } from './peers.ts';
import type { ReplyTree } from './reply-text.ts';

/** Commands whose events are compared together. */
type Step = readonly (readonly string[])[];

const callCount = Number(process.env.CALLS ?? 5000);
const callsPerRun = 30;
const writeKinds = 'g$lshztxn';

const skip = missing('redis-server');
const started = skip ? null : start();

async function start() {
  const redis = await RedisPeer.start({ after });
  const listener = await redis.another({ after });
  await listener.ask([['psubscribe', '__keyevent@*']]);
  return { redis, listener };
}

/** Puts a blocking command into a transaction, in which it does not wait. */
function withoutWaiting(words: readonly string[]): Step {
  return findCommand(words[0] ?? '')?.timeout ? [['multi'], words, ['exec']] : [words];
}

/** Returns the text of a bulk string. */
function textOf(reply: ReplyTree | undefined): string {
  return (reply && 'line' in reply && reply.line.split('\r\n')[1]) || '';
}

/**
 * Runs the steps in an empty Redis, and returns the keyspace events of each. `letters` selects the event classes, as in
 * `notify-keyspace-events`.
 */
async function notificationsFromRedis(steps: readonly Step[], letters: string) {
  const { redis, listener } = (await started) ?? assert.fail();
  const partsOf = (reply: ReplyTree) => ('items' in reply ? reply.items.slice(2).map(textOf) : []);
  const hearing = listener.until([], (reply) => partsOf(reply)[0] === '__keyevent@end');
  await redis.ask([
    ...[['select', '0'], ['flushall'], ['function', 'flush']],
    ['config', 'set', 'notify-keyspace-events', `E${letters}`],
    ...steps.flatMap((step) => [
      ...step.flatMap(withoutWaiting),
      ['publish', '__keyevent@step', ''],
    ]),
    ['publish', '__keyevent@end', ''],
  ]);
  const heard: { database: number; name: string; key: string }[][] = [[]];
  for (const [channel = '', key = ''] of (await hearing).map(partsOf)) {
    const [, database, name] = /^__keyevent@(\d+)__:(.*)$/.exec(channel) ?? [];
    if (name) heard.at(-1)?.push({ database: Number(database), name, key });
    else heard.push([]);
  }
  return heard.slice(0, steps.length);
}

/**
 * A notification does not include its event class, so this reruns the steps with one class at a
 * time to find it.
 */
async function eventsInRedis(steps: readonly Step[], kinds = writeKinds): Promise<string[][]> {
  const kindByName = new Map<string, string>();
  for (const kind of kinds)
    for (const { name } of (await notificationsFromRedis(steps, kind)).flat())
      kindByName.set(name, (kindByName.get(name)?.replace(kind, '') ?? '') + kind);
  return (await notificationsFromRedis(steps, kinds)).map((events) =>
    events.map((event) => eventText({ ...event, kind: kindByName.get(event.name) ?? '?' })),
  );
}

/**
 * Returns a command that looks up the key of the given command. If a key was stored with an expiry time in the past,
 * Redis deletes it and sends the event only on the next lookup.
 */
function lookUp(words: readonly string[]): readonly string[] {
  return ['exists', words[1] ?? ''];
}

test('Redis sends exactly the keyspace events that our unit tests expect', { skip }, async () => {
  const heard = await eventsInRedis(eventCases.map(({ words }) => [words, lookUp(words)]));
  assert.deepEqual(
    eventCases.map(({ words }, at) => ({ words, events: heard[at] })),
    eventCases,
  );
});

/**
 * Returns the commands to send for one random call. With `hasTtls`, each key gets a TTL before the call and a PERSIST
 * after it, so that a `persist` event shows whether the call kept the TTL.
 */
function stepOf(words: Call, hasTtls: boolean): Step {
  const keys = hasTtls ? words.filter((word) => /^[a-z]+[1-3]$/.test(word)) : [];
  return [
    ...keys.map((key) => ['expire', key, '9000']),
    words,
    lookUp(words),
    ...keys.map((key) => ['persist', key]),
  ];
}

async function compare(calls: readonly Call[], hasTtls: boolean): Promise<void> {
  const client = new MachineClient();
  const steps = calls.map((call) => stepOf(call, hasTtls));
  const shown = (events: readonly string[], at: number) => {
    const call = calls[at]?.join(' ') ?? '';
    // SORT looks up the weights of a set's members in the set's own order, which is unspecified.
    return `${call} -> ${(/^sort.* by /i.test(call) ? events.toSorted() : events).join(', ')}`;
  };
  assert.deepEqual(
    steps.map((step) => eventsOf(client, step, true)).map(shown),
    (await eventsInRedis(steps, `${writeKinds}m`)).map(shown),
  );
}

for (const [what, calls] of Object.entries(callGroups)) {
  test(`keyspace events and TTLs match those of Redis for random commands on ${what}`, {
    skip,
  }, async () => {
    const drawn = fc.array(fc.oneof(...calls), {
      minLength: 1,
      maxLength: callsPerRun,
      size: 'max',
    });
    const numRuns = Math.ceil((2 * callCount) / callsPerRun / Object.keys(callGroups).length);
    await fc.assert(fc.property(drawn, fc.boolean(), compare), { numRuns });
  });
}
