// A retry that must not apply twice. When a connection closes, a client cannot tell whether an
// unanswered write took effect, and ioredis sends it again. An id for each payment makes that safe.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Redis } from 'ioredis';
import { startCluster } from 'leto-cluster';

/** Pays 10 into the account, unless this payment has been seen. It works on any Redis. */
function payWithScript(redis, id) {
  const script = `
    if redis.call('SADD', KEYS[1], ARGV[1]) == 1 then redis.call('INCRBY', KEYS[2], 10) end`;
  return redis.eval(script, 2, 'payments', 'balance', id);
}

/** The same with a session, which only leto-cluster has. */
function payWithSession(redis, serial) {
  return redis.pipeline().call('RAFT', 'SESSION', 'till-1', serial).incrby('balance', 10).exec();
}

test('a payment whose reply is lost is paid once', async (t) => {
  const cluster = await startCluster({ primaryPort: 0 });
  const redis = new Redis(cluster.primaryUrl);
  t.after(() => redis.disconnect());
  t.after(() => cluster.close());

  cluster.loseNextReply();
  await payWithScript(redis, 'payment-1');
  assert.equal(await redis.get('balance'), '10');

  cluster.loseNextReply();
  await payWithSession(redis, 2);
  assert.equal(await redis.get('balance'), '20');

  // A plain INCRBY is paid twice.
  cluster.loseNextReply();
  await redis.incrby('balance', 10);
  assert.equal(await redis.get('balance'), '40');
});
