/**
 * Three `leto` processes on three hosts with an IP address each, while the network between them is
 * cut.
 */

import assert from 'node:assert/strict';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { Prng } from '../../../src/core/base/prng.ts';
import type { Address } from '../../../src/core/control/index.ts';
import { judge } from '../../../src/core/linearizability/judge.ts';
import { ClientConnection, type RespReply } from '../../../src/node/client/index.ts';
import { Client } from '../../../src/programs/check/client.ts';
import { withExpiries } from '../../../src/programs/check/expiry-times.ts';
import { HistoryRecorder } from '../../../src/programs/check/history-recorder.ts';
import { Requester } from '../../../src/programs/check/requester.ts';
import { Workload } from '../../../src/programs/check/workload.ts';
import { LetoProcess, until } from '../../helpers/leto.ts';
import { shortPause } from '../../helpers/load.ts';
import { atEnd, temporaryFolder } from '../../helpers/resources.ts';
import { Hosts, withoutHosts } from './hosts.ts';

const seed = 1;
const clientCount = 4;
const keyCount = 6;
/**
 * The number of answered operations that the test waits for under each fault, to show that the cluster still serves
 * clients.
 */
const answersMin = 100;
const waitTimeoutMs = 3000;
/**
 * The history of clock speeds that the linearizability check needs for key expiry. Here the clocks always run at normal
 * speed.
 */
const speeds = [{ fromNs: 0, speed: 1 }];
const bounds = { configurationsMax: 2_000_000, isOverdue: () => false };

/** Three `leto` nodes, each on a separate host, set up as in the README of the original Leto project. */
class LetoHosts {
  readonly hosts: Hosts;
  readonly addresses: readonly Address[];
  readonly #test: TestContext;
  readonly #folder: string;
  readonly #processes: LetoProcess[] = [];

  private constructor(t: TestContext, hosts: Hosts, folder: string) {
    this.#test = t;
    this.#folder = folder;
    this.hosts = hosts;
    this.addresses = hosts.numbers.map((host) => ({
      host: hosts.address(host),
      port: 4379 + 1000 * host,
    }));
  }

  static async start(t: TestContext): Promise<LetoHosts> {
    const folder = temporaryFolder(t, 'hosts');
    const nodes = new LetoHosts(t, await Hosts.create(t, 3), folder);
    atEnd(t, () => nodes.#end());
    await nodes.#run(1).waitForLog(/won the election/);
    // The second node joins through the first, and the third through the second.
    for (const host of [2, 3]) {
      await nodes.#run(host, '-join', nodes.#listen(host - 1)).waitForLog(/has joined/);
    }
    return nodes;
  }

  /** Resolves with the leader's host once all these hosts agree on a leader other than `before`. */
  async leader(hosts: readonly number[], before = 0): Promise<number> {
    for (;;) {
      const leaders = new Set(await Promise.all(hosts.map((host) => this.leaderKnownTo(host))));
      const [leader = null] = leaders;
      if (leaders.size === 1 && leader !== null && leader !== before) return leader;
      await shortPause();
    }
  }

  /** Resolves when the host no longer reports this leader. Another node may lead by then. */
  async untilLost(host: number, leader: number): Promise<void> {
    await until(async () => (await this.leaderKnownTo(host)) !== leader);
  }

  /** Resolves with the leader that the host reports, or with null if it knows none. */
  async leaderKnownTo(host: number): Promise<number | null> {
    const reply = await this.#askForLeader(this.addresses[host - 1] as Address);
    const [id] = reply.type === 'array' ? reply.items : [];
    return id?.type === 'bulk' ? Number(id.bytes.slice('id'.length)) : null;
  }

  /** Sends RAFT LEADER, and retries if the request times out on a busy machine. */
  async #askForLeader(address: Address): Promise<RespReply> {
    for (;;) {
      const connection = await ClientConnection.open(address, waitTimeoutMs).catch(() => null);
      const reply = await connection?.ask(['RAFT', 'LEADER']).catch(() => null);
      connection?.close();
      if (reply) return reply;
      await shortPause();
    }
  }

  #listen(host: number): string {
    return `${this.hosts.address(host)}:${4379 + 1000 * host}`;
  }

  #run(host: number, ...joining: string[]): LetoProcess {
    const own = ['-id', `id${host}`, '-raftdir', join(this.#folder, `id${host}`), '-v'];
    const bind = `${this.hosts.address(host)}:${14_379 + 1000 * host}`;
    const places = ['-listen', this.#listen(host), '-raftbind', bind, '-insecure'];
    const within = this.hosts.on(host);
    const process = new LetoProcess(this.#test, [...own, ...places, ...joining], { within });
    this.#processes.push(process);
    return process;
  }

  async #end(): Promise<void> {
    await Promise.all(this.#processes.map((process) => process.end('SIGKILL')));
  }
}

/** Clients of all nodes, with the history of their operations. */
class Load {
  readonly recorder = new HistoryRecorder();
  readonly #workload = new Workload(keyCount, '');
  readonly #addresses: readonly Address[];
  readonly #ending = new AbortController();
  readonly #clients: Promise<unknown>;

  constructor(t: TestContext, addresses: readonly Address[]) {
    this.#addresses = addresses;
    const clients = Array.from({ length: clientCount }, (_, at) => {
      const prng = new Prng(seed + at);
      const { recorder } = this;
      const nodes = { all: addresses };
      return new Client({ nodes, workload: this.#workload, recorder, prng, probesWrites: true });
    });
    this.#clients = Promise.all(clients.map((client) => client.run(this.#ending.signal)));
    t.after(() => this.#ending.abort());
  }

  /** Resolves when `count` more operations have been answered. */
  async answered(count: number): Promise<void> {
    const goal = this.recorder.tally.ok + count;
    while (this.recorder.tally.ok < goal) await shortPause();
  }

  /** Stops the clients, then reads every key through every node. */
  async end(): Promise<void> {
    this.#ending.abort();
    await this.#clients;
    const reader = new Requester(this.recorder, waitTimeoutMs);
    for (const address of this.#addresses) {
      for (const key of this.#workload.keys) await untilRead(reader, key, address);
    }
    reader.close();
  }
}

async function untilRead(reader: Requester, key: string, address: Address): Promise<void> {
  const plan = { op: 'get', key, value: null, expected: null } as const;
  await until(async () => (await reader.perform(plan, address))?.ok === true);
}

/** Cuts links; resolves when the nodes have reacted to that. */
type NetworkFault = (nodes: LetoHosts, leader: number, one: number, other: number) => Promise<void>;

const networkFaults: Readonly<Record<string, NetworkFault>> = {
  async 'a leader that can neither send nor receive'(nodes, leader, one, other) {
    await nodes.hosts.cutBothWays(leader, one);
    await nodes.hosts.cutBothWays(leader, other);
    await nodes.leader([one, other], leader);
  },
  async 'a leader that can send but not receive'(nodes, leader, one, other) {
    await nodes.hosts.cut(one, leader);
    await nodes.hosts.cut(other, leader);
    await nodes.leader([one, other], leader);
  },
  async 'a follower that can send to the leader but not receive from it'(nodes, leader, one) {
    await nodes.hosts.cut(leader, one);
    await nodes.untilLost(one, leader);
  },
  async 'a follower and a leader cut from each other, both connected to the other follower'(
    nodes,
    leader,
    one,
  ) {
    await nodes.hosts.cutBothWays(leader, one);
    await nodes.untilLost(one, leader);
  },
};

test('leto on three hosts stays linearizable under four kinds of network partition', {
  skip: withoutHosts(),
}, async (t) => {
  const nodes = await LetoHosts.start(t);
  const load = new Load(t, nodes.addresses);
  const { numbers } = nodes.hosts;
  for (const [name, injectFault] of Object.entries(networkFaults)) {
    const leader = await nodes.leader(numbers);
    const [one = 0, other = 0] = numbers.filter((host) => host !== leader);
    t.diagnostic(name);
    await injectFault(nodes, leader, one, other);
    await load.answered(answersMin);
    await nodes.hosts.heal();
  }
  await load.end();
  const history = withExpiries(load.recorder.history, speeds);
  assert.deepEqual(judge(history, bounds), { type: 'linearizable' });
});
