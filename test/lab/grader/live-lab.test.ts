/** Tests the ports and the main loop of `lab up`, on nodes in this thread. live-run.test.ts has its logic. */

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { type TestContext, test } from 'node:test';
import { nodeId } from '../../../src/core/control/index.ts';
import { LiveLab } from '../../../src/lab/grader/live/live-lab.ts';
import { type LabCommand, PaperRaft } from '../../../src/lab/harness/index.ts';
import { reservePorts } from '../../helpers/ports.ts';
import { endWithTest } from '../../helpers/resources.ts';
import { CountedNodes } from '../harness/counted-nodes.ts';
import { runInProcess } from './in-process.ts';

class Fragile extends PaperRaft {
  override onClientRequest(command: LabCommand): void {
    if (command.key === 'poison') throw new Error('before\nTypeError: poisoned\nafter');
    super.onClientRequest(command);
  }
}

/** Starts two nodes with time stopped, and makes n1 a candidate. */
async function startLab(t: TestContext) {
  runInProcess(t, () => new CountedNodes(Fragile));
  const port = await reservePorts(2);
  const lab = endWithTest(
    t,
    new LiveLab(['in-process'], { name: 'lab', ids: ['n1', 'n2'].map(nodeId), port, speed: 0 }, ''),
  );
  assert.equal(await lab.start(), null);
  assert.deepEqual(
    lab.status().nodes.map(({ respPort }) => respPort),
    [port, port + 1],
  );
  const running = lab.keepRunning();
  await lab.dispatch({ type: 'timeout', target: 'n1' });
  const open = (at = 0) => endWithTest(t, connect(port + at, '127.0.0.1'));
  return { lab, running, open };
}

test('a lab node answers a pipeline in order up to QUIT, and refuses a command that is too large', async (t) => {
  const { lab, open } = await startLab(t);
  await lab.dispatch({ type: 'speed', factor: 1 });
  assert.equal(
    await text(open(1).end('set a 1\r\nping\r\nget a\r\nQUIT\r\nping\r\n')),
    '+OK\r\n+PONG\r\n$1\r\n1\r\n+OK\r\n',
  );
  assert.match(await text(open().end('*33\r\n')), /^-ERR Protocol error: the command is too large/);
  assert.match(await text(open().end('*x\r\n')), /^-ERR Protocol error: invalid/);
});

test('a lab node that crashes shows its error and drops its clients, and a restart opens its port again', async (t) => {
  const { lab, open } = await startLab(t);
  await lab.dispatch({ type: 'step', count: 2 });
  const seen: string[] = [];
  lab.onEvent(({ event }) => seen.push(event));
  for (const node of ['n1', 'n2'])
    lab.onLines(node, ({ length }) => seen.push(`${length} lines of ${node}`));
  const client = open()
    .resume()
    .on('error', () => {});
  client.write('get poison\r\n');
  await new Promise((resolve) => client.once('close', resolve));
  assert.equal(lab.view().nodes[0]?.error, 'n1 crashed. Its stderr: TypeError: poisoned');
  assert.match(
    (await lab.ask({ type: 'lines', node: 'n1' })).lines[0] ?? '',
    /^\d{4}-\S+Z before$/,
  );
  assert.deepEqual(await lab.dispatch({ type: 'restart', target: 'all' }), ['n1']);
  assert.equal(await text(open().end('ping\r\n')), '+PONG\r\n');
  assert.deepEqual(seen, ['crashed', '3 lines of n1', 'restarted']);
});

test('a lab node serves 64 clients, and turns the next one away', async (t) => {
  const { open } = await startLab(t);
  for (let count = 0; count < 64; count += 1) {
    const client = open();
    client.write('ping\r\n');
    assert.equal(String(await once(client, 'data')), '+PONG\r\n');
  }
  assert.match(await text(open()), /^-ERR max number of clients/);
});

test('the lab queues at most 100 actions, and refuses those that wait when it is closed', async (t) => {
  const { lab, running } = await startLab(t);
  const heal = () => lab.dispatch({ type: 'heal' }).catch(({ code }) => code);
  const codes = Promise.all(Array.from({ length: 101 }, heal));
  await lab.close();
  await running;
  assert.deepEqual(await codes, [...Array(100).fill('LETO_CLUSTER_GONE'), 'LETO_NODE_STATE']);
  assert.equal(await heal(), 'LETO_CLUSTER_GONE');
});
