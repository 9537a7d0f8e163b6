/** Starts whole nodes in this thread, with real disks and ports and a manual clock. */

import assert from 'node:assert/strict';
import { once } from 'node:events';
import type { TestContext } from 'node:test';
import { MessageChannel } from 'node:worker_threads';
import type { FromNode, NodeSettings } from '../../../src/core/control/index.ts';
import { activityText, loadHttp, startNode } from '../../../src/node/runtime/index.ts';
import type { DataOptions } from '../../../src/node/storage/index.ts';
import { DiskServer } from '../../../src/node/storage/thread/disk-server.ts';
import { n1, n2 } from '../../core/raft/node.ts';
import { until } from '../../helpers/leto.ts';
import { reservePorts } from '../../helpers/ports.ts';
import { atEnd, endWithTest, temporaryFolder } from '../../helpers/resources.ts';
import { ask } from '../server/http-node.ts';
import { TestClient } from '../server/test-client.ts';
import { settings } from '../server/test-node.ts';
import { dataOptions } from '../storage/fixtures.ts';
import { ManualClock } from './manual-clock.ts';

/** Opens a disk, and returns a function that connects a starting node to it. */
export function openDisk(t: TestContext, options: Partial<DataOptions> = { voters: [n1] }) {
  const { port1, port2 } = endWithTest(t, new MessageChannel());
  new DiskServer(port2, dataOptions(temporaryFolder(t), options));
  atEnd(t, () => {
    port1.on('message', () => {}).postMessage({ type: 'close' });
    return once(port1, 'close');
  });
  return () => {
    const link = endWithTest(t, new MessageChannel());
    port1.postMessage({ type: 'attach', port: link.port2 }, [link.port2]);
    return link.port1;
  };
}

export async function start(
  t: TestContext,
  given: Partial<NodeSettings> = {},
  attach = openDisk(t),
) {
  // Disk writes are timed in real time, so the election timeout must outlast any stall.
  const own = {
    ...settings,
    httpPort: 0,
    electionTimeoutMsMin: 60_000,
    electionTimeoutMsMax: 120_000,
    ...given,
  };
  const posted: FromNode[] = [];
  const lines: string[] = [];
  const notices: string[] = [];
  const node = await startNode(own, attach(), {
    clock: new ManualClock(),
    http: await loadHttp(own),
    post: (message) => {
      posted.push(message);
      if (message.type === 'hasUsers') notices.push('has users');
      for (const event of message.type === 'events' ? message.events : [])
        if (event.type === 'warned') notices.push(event.reason.message);
    },
    onDiskFailed: assert.ifError,
    onOpen: () => notices.push('open'),
    observer: {
      wantsCommands: true,
      observe: (activity) => lines.push(activityText(own.id, activity)),
    },
  });
  atEnd(t, () => node.stop());
  const latest = <Type extends FromNode['type']>(type: Type) =>
    posted.findLast(
      (message): message is Extract<FromNode, { type: Type }> => message.type === type,
    );
  const { respPort, httpPort } = latest('running') ?? assert.fail();
  const lead = async () => {
    node.handle({ type: 'forceEvent', number: 0, event: { type: 'electionTimeout' } });
    await until(async () => (await ask(httpPort ?? 0, 'GET /readyz')).status === 200);
  };
  return {
    node,
    lines,
    notices,
    latest,
    lead,
    respPort,
    httpPort: httpPort ?? 0,
    client: await TestClient.connect(t, respPort),
  };
}

/** Starts two nodes that find each other over TCP, by the addresses in their configuration. The first one leads. */
export async function startPair(t: TestContext) {
  const [host, port] = ['127.0.0.1', await reservePorts(2)];
  const members = {
    voters: [n1, n2],
    addresses: { n1: `${host}:${port}`, n2: `${host}:${port + 1}` },
  };
  const startAt = (id: typeof n1, raftPort: number) => {
    const advertised = {
      raft: { host, port: raftPort },
      respHost: host,
      httpHost: `${id}.example`,
    };
    return start(
      t,
      { id, transport: 'tcp', raftPort, advertised },
      openDisk(t, { ...members, nodeId: id }),
    );
  };
  const [leader, follower] = [await startAt(n1, port), await startAt(n2, port + 1)];
  await until(
    () =>
      leader.lines.includes('n2 connected to n1') && follower.lines.includes('n1 connected to n2'),
  );
  await leader.lead();
  return { leader, follower };
}
