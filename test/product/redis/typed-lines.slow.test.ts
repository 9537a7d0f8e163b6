/** Compares what the command line of the screens shows with what redis-cli shows, for our node and for real Redis. */

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { type TestContext, test } from 'node:test';
import { promisify } from 'node:util';
import { LocalCluster } from '../../../src/engines/cluster/index.ts';
import { connectorOf } from '../../../src/programs/cli/cluster/verbs/send-command-to-node.ts';
import { clusterView, nodeView } from '../../core/control/fixtures.ts';
import { endWithTest, temporaryFolder } from '../../helpers/resources.ts';
import { missing } from '../../helpers/tools.ts';
import { Typist } from '../../screens/picture/typist.ts';
import { RedisPeer } from './peers.ts';
import { typedLines } from './typed-lines.ts';

const options = { skip: missing('redis-server') || missing('redis-cli'), timeout: 120_000 };

const servers: Record<string, (t: TestContext) => Promise<{ port: number }>> = {
  'our node': async (t) => {
    const cluster = await endWithTest(t, LocalCluster.start({ nodes: 1, port: 0 }));
    await cluster.waitForReady(options.timeout);
    return { port: cluster.view().nodes[0]?.respPort ?? assert.fail() };
  },
  Redis: (t) => RedisPeer.start(t, '--dir', temporaryFolder(t)),
};

function typistAt(t: TestContext, respPort: number): Typist {
  const view = () => clusterView(nodeView('n1', { respPort }));
  return endWithTest(t, new Typist(view, connectorOf({ view }, {})));
}

const separator = 'next-line';

/** Returns what one redis-cli prints for each line. */
async function redisCliShows(port: number, protocol: number, lines: readonly string[]) {
  const run = promisify(execFile)('redis-cli', ['--no-raw', `-${protocol}`, '-p', `${port}`]);
  // redis-cli answers this by itself, so that it does not enter a transaction.
  run.child.stdin?.end(lines.map((line) => `${line}\n:${separator}\n`).join(''));
  const { stdout } = await run;
  return stdout.split(/\n?unknown redis-cli internal command .*\n/).slice(0, -1);
}

for (const [name, start] of Object.entries(servers)) {
  test(`the command line shows the replies of ${name} as redis-cli does`, options, async (t) => {
    const { port } = await start(t);
    for (const protocol of [2, 3]) {
      const typist = typistAt(t, port);
      await typist.type(`hello ${protocol}`);
      const compare = async (lines: string[], steady = (text: string) => text) => {
        const label = (text: string, at: number) => `${lines[at]} -> ${steady(text)}`;
        const expected = await redisCliShows(port, protocol, lines);
        assert.equal(expected.length, lines.length);
        assert.deepEqual((await typist.type(...lines)).map(label), expected.map(label));
      };
      await compare(['info cluster', 'info server', 'client info', 'hello'], (text) =>
        text.replace(/\r/g, '').replace(/(?<==)\S*|\d+/g, ''),
      );
      await compare(typedLines);
    }
  });

  test(`the command line subscribes, monitors and blocks at ${name}`, options, async (t) => {
    const { port } = await start(t);
    const [ann, bob] = [typistAt(t, port), typistAt(t, port)];
    const confirmed = (verb: string, channel: string, count: number) =>
      `1) "${verb}"\n2) "${channel}"\n3) (integer) ${count}`;
    for (const [protocol, pong] of [
      [2, '1) "pong"\n2) ""'],
      [3, 'PONG'],
    ] as const) {
      const [, ...replies] = await ann.type(`hello ${protocol}`, 'subscribe a b; ping');
      assert.deepEqual(replies, [
        [confirmed('subscribe', 'a', 1), confirmed('subscribe', 'b', 2), pong].join('\n'),
      ]);
      await bob.type(`publish b Zoë${protocol}`);
      await ann.untilShown(`1) "message"\n2) "b"\n3) "Zoë${protocol}"`);
      await ann.type('unsubscribe', 'del l; rpush l message a b');
      assert.deepEqual(await ann.type('lrange l 0 0'), ['1) "message"']);
      assert.equal(ann.session.isCancellable, false);
    }
    await ann.type('monitor');
    await bob.type('get seen');
    await ann.untilShown('"get" "seen"');
    ann.session.cancel();
    assert.equal(ann.shown.at(-1), 'cancelled; no more messages come from n1');

    const blocked = async (count: number) => {
      while (!(await bob.type('info clients')).join().includes(`\nblocked_clients:${count}`));
    };
    const first = ann.type('blpop jobs 0');
    await blocked(1);
    await bob.type('rpush jobs one');
    assert.deepEqual(await first, ['1) "jobs"\n2) "one"']);
    const second = ann.type('blpop jobs 0');
    await blocked(1);
    ann.session.cancel();
    assert.match((await second).join(), /^cancelled/);
    await blocked(0);
    await bob.type('rpush jobs two');
    assert.deepEqual(await ann.type('llen jobs'), ['(integer) 1']);
  });
}
