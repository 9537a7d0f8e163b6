/** Runs a `leto` node in this process, to test what a first start leaves behind when something interferes. */

import assert from 'node:assert/strict';
import { cpSync } from 'node:fs';
import net from 'node:net';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { listen } from '../../../src/node/platform/index.ts';
import { clusterIdIn } from '../../../src/node/runtime/index.ts';
import { DiskClient } from '../../../src/node/storage/index.ts';
import { parseFlags } from '../../../src/programs/cli/leto/flags.ts';
import { LetoNode } from '../../../src/programs/cli/leto/leto-node.ts';
import { LetoLog } from '../../../src/programs/cli/leto/log.ts';
import { planLeto } from '../../../src/programs/cli/leto/plan.ts';
import { rehearseStart } from '../../../src/programs/cli/leto/rehearse-start.ts';
import { replaceBuiltIn } from '../../engines/cluster/fakes.ts';
import { reservePorts } from '../../helpers/ports.ts';
import { atEnd, endWithTest, temporaryFolder } from '../../helpers/resources.ts';
import { TestClient } from '../../node/server/test-client.ts';

const host = '127.0.0.1';

/** Prepares a node without data. It is one of `memberCount` members in --cluster, or has no such flag if that is 0. */
async function newNode(t: TestContext, memberCount: number) {
  const folder = join(temporaryFolder(t), 'node');
  const port = await reservePorts(4);
  const members = Array.from(
    { length: memberCount },
    (_, at) => `${at + 1},${host}:${port + 2 + at}`,
  );
  const identity =
    memberCount === 0
      ? ['-id', 'id1', '-raftbind', `${host}:${port + 2}`]
      : ['--node', '1', '--cluster', members.join(';'), '--http', `${host}:${port + 1}`];
  const flags = parseFlags([...identity, '-raftdir', folder, '-listen', `${host}:${port}`]);
  const plan = planLeto(flags ?? assert.fail());
  const log = new LetoLog(plan.id, 'quiet', () => {});
  const stopping = new AbortController();
  const node = new LetoNode(plan, log, stopping.signal);
  atEnd(t, () => {
    stopping.abort();
    return node.close({ force: true });
  });
  const takePort = () =>
    listen(endWithTest(t, net.createServer()), { host, port, flag: '-listen' });
  return { folder, port, plan, log, node, takePort };
}

test('a first start that fails deletes the new data, unless the node belongs to a static cluster', async (t) => {
  for (const memberCount of [0, 1]) {
    const { folder, node, takePort } = await newNode(t, memberCount);
    await takePort();
    await assert.rejects(node.start(), { code: 'LETO_PORT_TAKEN' });
    assert.equal((await clusterIdIn(folder)) !== null, memberCount > 0);
  }
});

test('a static member whose port is taken fails before the other members can count on it', async (t) => {
  const { node, log, takePort } = await newNode(t, 2);
  await takePort();
  t.mock.method(log, 'notice', assert.fail);
  await assert.rejects(node.start(), { code: 'LETO_PORT_TAKEN' });
});

test('a node that is killed while it tries its folder and ports still counts as having no data', async (t) => {
  const { folder, plan } = await newNode(t, 2);
  const leftByKill = join(temporaryFolder(t), 'copy');
  const { createServer } = net;
  replaceBuiltIn(t, net, 'createServer', (onConnection: () => void) => {
    cpSync(folder, leftByKill, { recursive: true });
    return createServer(onConnection);
  });
  await rehearseStart(plan);
  assert.equal(await clusterIdIn(leftByKill), null);
});

test('a password that is reloaded while the node reads its data protects the node', async (t) => {
  const { node, port } = await newNode(t, 0);
  const { load } = DiskClient.prototype;
  t.mock.method(DiskClient.prototype, 'load', function (this: DiskClient) {
    node.protect({ ...node.protection, password: 'sesame' });
    return load.call(this);
  });
  await node.start();
  const client = await TestClient.connect(t, port);
  await client.check(['ping', /^-NOAUTH/], ['auth sesame', '+OK']);
});
