/** The command line of the simulated cluster, which has no transactions and one database. */

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { createWorld } from '../../../src/engines/world/index.ts';
import { SimulatedCluster } from '../../../src/screens/web/page/sources/simulated-cluster.ts';
import { atEnd } from '../../helpers/resources.ts';
import { Typist } from '../picture/typist.ts';

async function open(t: TestContext) {
  const world = createWorld({ nodes: 1, seed: 1 });
  world.advance(1000);
  const cluster = new SimulatedCluster(world, []);
  atEnd(
    t,
    cluster.subscribe(() => {}),
  );
  await cluster.dispatch({ type: 'speed', factor: 1 });
  return { world, user: new Typist(() => world.view, cluster.connect) };
}

test('what was meant for a transaction or another database is refused with it', async (t) => {
  const { user } = await open(t);
  const lines = [
    'multi',
    'incr a',
    'discard',
    'multi; incr a; exec',
    'select 1',
    'incr a',
    'select 0',
  ];
  const replies = await user.type(...lines, 'get a');
  const accepted = replies.filter(
    (reply) => !reply.startsWith('(error) ERR the simulated cluster has'),
  );
  assert.deepEqual(accepted, ['OK', 'OK', '(nil)']);
});

test('BLPOP takes what is there, and does not claim to have waited', async (t) => {
  const { user } = await open(t);
  assert.deepEqual(await user.type('rpush q a', 'blpop q 0', 'blpop q 0'), [
    '(integer) 1',
    '1) "q"\n2) "a"',
    '(error) ERR the simulated cluster has no data for this, and cannot wait',
  ]);
});

test('RAFT READS and RAFT SESSION hold for the next lines', async (t) => {
  const { user, world } = await open(t);
  const once = ['raft session s 1', 'incr a'];
  const replies = await user.type(...once, ...once, 'raft reads nope', 'raft reads local', 'get a');
  assert.match(replies.join(), /^OK,\(integer\) 1,OK,\(integer\) 1,\(error\) .*,OK,"1"$/);
  assert.match(JSON.stringify(world.recipe.acts.at(-1)), /"reads":"local"/);
});
