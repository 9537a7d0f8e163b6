/** Every function and method of the library refuses what it does not know, and does so before it acts. */

import assert from 'node:assert/strict';
import { before, test } from 'node:test';
import * as library from '../../../src/programs/library/index.ts';
import { endWithTest, fileScope } from '../../helpers/resources.ts';

const scope = fileScope();
let cluster: library.Cluster;
let endpoint: library.Endpoint;
before(async () => {
  cluster = await endWithTest(scope, library.startCluster());
  endpoint = await cluster.endpoint();
});

const code = 'LETO_BAD_OPTION';
const unknown = { forse: true };
const notOptions = [true, 'n1', null, ['n1'], Promise.resolve({})];
const nothing = () => {};

/** Stands for an object of options, as the last argument. */
const options = Symbol('options');

/** Valid arguments for each method, as many as it takes. */
const clusterCalls: Record<string, readonly unknown[]> = {
  kill: ['n2'],
  stop: ['n2'],
  restart: ['n2'],
  pause: ['n2'],
  resume: ['n2'],
  cut: ['n1', 'n2', options],
  partition: [['n1'], ['n2']],
  isolate: ['n2'],
  heal: ['n1', 'n2'],
  link: ['n1', 'n2', options],
  add: [options],
  promote: ['n2', options],
  remove: ['n2', options],
  transfer: ['n2'],
  snapshot: ['n2'],
  disk: ['n2', { type: 'full' }],
  speed: [0.5],
  step: [1],
  align: [],
  leader: [options],
  node: ['n2'],
  endpoint: [],
  explore: [nothing, options],
  loseNextReply: [options],
  // Only the user's version of ioredis knows the names of these options.
  client: [{}],
  status: [],
  view: [],
  waitFor: [() => true, options],
  waitForLeader: [options],
  waitForQuorum: [options],
  waitForReady: [options],
  reset: [options],
  events: [],
  watch: [nothing],
  onLines: ['n2', nothing],
  ask: [{ type: 'lines', node: 'n2' }],
  during: [{ nodes: [] }, nothing],
  why: [1],
  close: [options],
};

const nodeCalls: typeof clusterCalls = {
  status: [],
  log: [options],
  why: [1],
  kill: [],
  restart: [],
  stop: [],
  pause: [],
  resume: [],
};

const endpointCalls: typeof clusterCalls = {
  hang: [],
  cut: [],
  delay: [1],
  heal: [],
  loseNextReply: [options],
};

const functionCalls: typeof clusterCalls = { startCluster: [options], connectCluster: [options] };

function methodsOf(object: object): string[] {
  const own = Object.entries(Object.getOwnPropertyDescriptors(object))
    .filter(([, { value }]) => typeof value === 'function')
    .map(([name]) => name)
    .filter((name) => !['constructor', 'carryOut', 'LetoError'].includes(name));
  const parent = Object.getPrototypeOf(object);
  return parent && parent !== Object.prototype ? [...own, ...methodsOf(parent)] : own;
}

/** Calls a method as JavaScript may, and turns a throw into a rejection. */
async function call(object: object, method: string, ...args: unknown[]): Promise<unknown> {
  return Reflect.apply(Reflect.get(object, method), object, args);
}

function assertUntouched(): void {
  const { nodes, links, faults, speed } = cluster.status();
  assert.deepEqual(
    [nodes.map(({ state }) => state), links, faults, speed],
    [['running', 'running', 'running'], [], { disks: [], alignArmed: false, recording: null }, 1],
  );
}

for (const [subject, find, calls] of [
  ['cluster', () => cluster, clusterCalls],
  ['node', () => cluster.node('n2'), nodeCalls],
  ['endpoint', () => endpoint, endpointCalls],
  ['library', () => library, functionCalls],
] as const) {
  test(`the table has every public method of the ${subject}`, () => {
    assert.deepEqual(methodsOf(find()).sort(), Object.keys(calls).sort());
  });

  for (const [method, args] of Object.entries(calls)) {
    test(`${subject}.${method}() refuses unknown options and further arguments`, async () => {
      const withOptions = (given: unknown) => args.map((arg) => (arg === options ? given : arg));
      for (const extra of [unknown, 'n3'])
        await assert.rejects(call(find(), method, ...withOptions({}), extra), {
          code,
          message: new RegExp(`^${method}\\(\\) takes `),
        });
      if (args.includes(options)) {
        const misspelt = call(find(), method, ...withOptions(unknown));
        await assert.rejects(misspelt, { code, message: /^there is no option forse; / });
        for (const wrong of notOptions)
          await assert.rejects(call(find(), method, ...withOptions(wrong)), { code }, `${wrong}`);
      }
      assertUntouched();
    });
  }
}

test('an option of one method is refused by another, and options are refused in place of a node', async () => {
  for (const [method, ...args] of [
    ['waitForReady', { what: 'it' }],
    ['waitForQuorum', { what: 'it' }],
    ['waitForQuorum', { not: 'n1' }],
    ['waitForLeader', cluster.node('n1')],
    ['disk', 'n2', { type: 'full', delayMs: 5 }],
    ['disk', 'n2', { type: 'slow', delay: 5 }],
    ['disk', 'n2', 'full'],
    ['disk', 'n2'],
    ['ask', { type: 'keys', node: 'n2', prefix: '', max: 1, db: 2 }],
    ['ask', { type: 'key', node: 'n2' }],
    ['ask', 'keys'],
    ['client', 'redis://127.0.0.1'],
    ['transfer', { to: 'n2' }],
    ['heal', unknown],
    ['heal', undefined, 'n2'],
    ['step', unknown],
  ] as const)
    await assert.rejects(call(cluster, method, ...args), { code }, method);
  assertUntouched();
});

test('waitForLeader refuses a `not` that is not a node, or one that the cluster has never had', async () => {
  const leader = cluster.leader();
  const killed = { nodes: ['n1'] };
  for (const method of ['waitForLeader', 'leader']) {
    for (const not of [undefined, null, '', 'leader', 1, ['n1'], killed, leader, { id: undefined }])
      await assert.rejects(call(cluster, method, { not }), { code, message: /^not must be one/ });
    for (const not of ['n7', { id: 'n7' }])
      await assert.rejects(call(cluster, method, { not }), {
        code: 'LETO_NO_SUCH_NODE',
        message: 'not is n7, but the nodes are n1, n2, n3',
      });
  }
  await leader;
});

test('waitForLeader accepts a `not` that was added and has been removed since', async () => {
  const [added = ''] = (await cluster.add({ learner: true })).nodes;
  await cluster.remove(added);
  assert.notEqual((await cluster.waitForLeader({ not: added })).id, added);
});
