/** The cluster of the permission model. It is driven and observed only through its ports, its clocks and its network. */

import assert from 'node:assert/strict';
import type { TestContext } from 'node:test';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { allRuleSets } from '../../../src/core/kv/index.ts';
import { encodeRequest } from '../../../src/node/resp/index.ts';
import { HttpNode } from './http-node.ts';
import { library, prefixes } from './permission-actions.ts';
import { Rules } from './permission-model.ts';
import type { TestClient, Value } from './test-client.ts';
import { startElected, type TestCluster } from './test-cluster.ts';
import { settings, type TestNode, type TestNodeOptions } from './test-node.ts';

/** Where a client connects. A follower that is behind gets no entries, and one that is cut off has lost its leader. */
export const places = [
  'leader',
  'follower',
  'follower that is behind',
  'cut-off follower',
] as const;
export type Place = (typeof places)[number];

const channels = prefixes.map((prefix) => `${prefix}news`).join(' ');

/** A node, with an administrator's connections to it. */
interface Site {
  readonly node: TestNode;
  readonly http: HttpNode;
  readonly admin: TestClient;
  readonly listener: TestClient;
}

async function openSite(t: TestContext, node: TestNode): Promise<Site> {
  const [admin, listener] = [await node.connect(t), await node.connect(t)];
  for (const client of [admin, listener]) await client.check(['auth admin admin', '+OK']);
  listener.send(`subscribe ${channels}`, `ssubscribe ${channels}`);
  await listener.values(2 * prefixes.length);
  return { node, http: await HttpNode.start(t, node), admin, listener };
}

/** Resolves with the next reply, or with `closed`. */
export async function replyOf(client: TestClient): Promise<Value> {
  const { socket } = client;
  if (client.received === '' && !socket.destroyed)
    await new Promise<void>((resolve) => {
      const done = () => {
        socket.off('data', done).off('close', done);
        resolve();
      };
      socket.on('data', done).on('close', done);
    });
  return client.received === '' ? 'closed' : client.value();
}

export class PermissionCluster {
  readonly t: TestContext;
  readonly cluster: TestCluster;
  readonly leader: Site;
  readonly follower: Site;
  /** The rules that the leader has. */
  latest = new Rules().after('acl setuser default on nopass ~* &* +@all');
  /** The rules that the clients' node has. */
  known = this.latest;
  /** How the clients' node is at the moment. */
  state: Place = 'leader';
  /** What has happened so far, for the message of a failure. */
  readonly steps: string[] = [];
  #readIndexCount = 0;

  private constructor(t: TestContext, cluster: TestCluster, leader: Site, follower: Site) {
    this.t = t;
    this.cluster = cluster;
    this.leader = leader;
    this.follower = follower;
  }

  static async start(
    t: TestContext,
    raft: TestNodeOptions['raft'] = {},
  ): Promise<PermissionCluster> {
    const cluster = await startElected(t, { settings: { follower: 'proxy' }, raft });
    const [leader, , follower] = cluster.nodes;
    for (const { id: peer } of cluster.nodes.slice(1))
      leader.replica.handle({ type: 'peerRuleSet', peer, ruleSetMax: allRuleSets.length });
    const first = await follower.connect(t);
    first.write(encodeRequest(['function', 'load', library]));
    assert.equal(await first.value(), 'model');
    await first.check(
      ['mset a:secret secret b:secret secret', '+OK'],
      ['acl setuser admin on >admin ~* &* +@all', '+OK'],
    );
    return new PermissionCluster(
      t,
      cluster,
      await openSite(t, leader),
      await openSite(t, follower),
    );
  }

  get site(): Site {
    return this.state === 'leader' ? this.leader : this.follower;
  }

  get isStale(): boolean {
    return this.state === 'follower that is behind' || this.state === 'cut-off follower';
  }

  async administer(line: string, { admin } = this.leader): Promise<void> {
    this.steps.push(`admin: ${line}`);
    assert.doesNotMatch(String(await admin.ask(line)), /^-/);
  }

  /** Time passes before and after the change, so that each login is clearly earlier or later. */
  async change(lines: readonly string[]): Promise<void> {
    await this.#pass(5);
    for (const line of lines) {
      await this.administer(line);
      this.latest = this.latest.after(line);
    }
    await this.#pass(5);
    if (!this.isStale) await this.catchUp();
  }

  async enter(state: Place): Promise<void> {
    const { cluster, follower } = this;
    const { id, replica } = follower.node;
    this.state = state;
    this.steps.push(`the clients' node is the ${state}`);
    if (state === 'follower that is behind')
      cluster.shouldDrop = ({ from, to, type }) => {
        if (from === id && type === 'ReadIndex') this.#readIndexCount += 1;
        return to === id && type === 'AppendEntries';
      };
    if (state !== 'cut-off follower') return;
    cluster.isolate(id);
    while (replica.raftState.leaderId !== null) await this.#pass(2 * settings.heartbeatIntervalMs);
  }

  /** Ends the fault, if there is one, and resolves when the clients' node has applied all that the leader has. */
  async catchUp(): Promise<void> {
    if (this.isStale) await this.enter('follower');
    this.cluster.shouldDrop = () => false;
    const [own, leader] = [this.site, this.leader].map(({ node }) => node.replica.raftState);
    while (own?.leaderId === null || own?.lastApplied !== leader?.lastApplied)
      await this.#pass(settings.heartbeatIntervalMs);
    this.known = this.latest;
  }

  /** The read makes the leader hear from a majority, so that it stays the leader. */
  async #pass(ms: number): Promise<void> {
    for (const node of this.cluster.nodes) node.clock.advance(ms);
    await this.leader.admin.check(['exists none', 0]);
  }

  /**
   * Calls `send`, whose request a stale follower cannot answer, and lets the follower catch up once the request has got as
   * far as it can. A reply ends the wait too, so that the caller can report it.
   */
  async withCatchUp<T>(send: () => Promise<T>): Promise<T> {
    const hasArrived = await this.#watchArrival();
    let isAnswered = false;
    const reply = send().finally(() => {
      isAnswered = true;
    });
    reply.catch(() => {});
    while (!isAnswered && !(await hasArrived()));
    // What the follower has forwarded meanwhile reaches the leader first.
    await this.#pass(0);
    await this.catchUp();
    return reply;
  }

  async #watchArrival(): Promise<() => Promise<boolean>> {
    if (this.state === 'follower that is behind') {
      // A follower asks the leader for its commit index before a read, and after a refusal.
      const before = this.#readIndexCount;
      return () => nextTurn().then(() => this.#readIndexCount > before);
    }
    const processed = async () =>
      Number((await this.follower.admin.info('info stats')).total_commands_processed);
    // INFO counts itself.
    let count = await processed();
    return async () => (await processed()) > ++count;
  }

  /** Resolves with the text of all messages that the two nodes have delivered since the last call. */
  async takeMessages(): Promise<string[]> {
    const messages: string[] = [];
    for (const { listener } of [this.leader, this.follower]) {
      listener.send('ping');
      for (
        let push = await listener.value();
        String(push) !== 'pong,';
        push = await listener.value()
      )
        messages.push(String(push).split(',')[2] ?? '');
    }
    return messages;
  }
}
