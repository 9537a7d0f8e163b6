/** Runs a `leto` node in this process, to test what a crash closes and whether it can restart. */

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { StateMachineRestorer } from '../../../src/core/kv/index.ts';
import { parseFlags } from '../../../src/programs/cli/leto/flags.ts';
import { LetoNode } from '../../../src/programs/cli/leto/leto-node.ts';
import { LetoLog } from '../../../src/programs/cli/leto/log.ts';
import { planLeto } from '../../../src/programs/cli/leto/plan.ts';
import { until } from '../../helpers/leto.ts';
import { connectTo } from '../../helpers/load.ts';
import { reservePorts } from '../../helpers/ports.ts';
import { atEnd, temporaryFolder } from '../../helpers/resources.ts';

/** Prepares a node in this process. Each call of `run` starts it again. */
async function createRunner(t: TestContext) {
  const folder = temporaryFolder(t, 'node');
  const port = await reservePorts(2);
  const ports = ['-listen', `:${port}`, '-raftbind', `:${port + 1}`];
  const flags = parseFlags(['-id', 'id1', '-raftdir', folder, ...ports]);
  assert.ok(flags);
  const plan = planLeto(flags);
  const nodes: LetoNode[] = [];
  atEnd(t, async () => {
    for (const node of nodes) await node.close({ force: true });
  });
  const run = async () => {
    const node = new LetoNode(plan, new LetoLog(plan.id, 'quiet', () => {}), t.signal);
    nodes.push(node);
    await Promise.race([node.start(), node.failed]);
    return node;
  };
  return { port, run };
}

test('a crashed node closes its connections and releases its data folder, so it can be restarted', async (t) => {
  const { port, run } = await createRunner(t);
  const node = await run();
  const client = connectTo(t, port);
  await client.connect();
  const lost = new Promise((resolve) => client.once('close', resolve));
  const reason = new Error('the disk is gone');
  node.crash(reason);
  await assert.rejects(node.failed, reason);
  await lost;
  await node.close({ force: false });
  await run();
  const again = connectTo(t, port);
  await again.connect();
  assert.equal(await again.ping(), 'PONG');
  again.disconnect();
});

test('a node that cannot read its snapshot fails to start with the underlying error', async (t) => {
  const { port, run } = await createRunner(t);
  const node = await run();
  const client = connectTo(t, port);
  await client.connect();
  await until(async () => (await client.set('a', '1').catch(() => null)) === 'OK');
  await client.call('snapshot');
  client.disconnect();
  await node.close({ force: false });
  const cause = new Error('a newer version wrote it');
  t.mock.method(StateMachineRestorer.prototype, 'take', () => {
    throw cause;
  });
  await assert.rejects(run(), cause);
});
