/** Runs a Redis master, its replicas and their Sentinels on behalf of the parent process, and reports their state. */

import { setTimeout as sleep } from 'node:timers/promises';
import { assertPresent, LetoError, unreachable } from '../../core/base/index.ts';
import type {
  KeeperNews,
  KeeperOrder,
  KeeperPlan,
  KeysAnswer,
  NodeId,
} from '../../core/control/index.ts';
import { type Part, sentinelConfig, serverConfig } from './config-files.ts';
import { drainClients } from './drain-clients.ts';
import { forceFailover } from './forced-failover.ts';
import { scanKeys } from './key-search.ts';
import { describeLogLine } from './log-events.ts';
import { RelayedNetwork } from './network.ts';
import { RedisHost } from './redis-host.ts';
import { RedisRoles } from './roles.ts';

const firstSyncMsMax = 30_000;
const retryMs = 10;

export class Keeper {
  readonly #post: (news: KeeperNews) => void;
  readonly #members = () => this.#hosts.map(({ member }) => member);
  readonly #network = new RelayedNetwork(this.#members);
  readonly #roles = new RedisRoles(this.#members);
  readonly #reported = new Map<NodeId, string>();
  #hosts: readonly RedisHost[] = [];
  #masterName = '';
  #lastTransfer: Promise<unknown> = Promise.resolve();

  constructor(post: (news: KeeperNews) => void) {
    this.#post = post;
  }

  async carryOut(order: KeeperOrder): Promise<KeysAnswer | null> {
    if (order.type === 'keys') return scanKeys(this.#host(order.id), order.prefix, order.max);
    await this.#change(order);
    return null;
  }

  async #change(order: Exclude<KeeperOrder, { readonly type: 'keys' }>): Promise<void> {
    switch (order.type) {
      case 'start':
        return this.#start(order.plan);
      case 'kill':
      case 'restart':
      case 'pause':
      case 'resume':
        return this.#host(order.id).change(order.type);
      case 'transfer':
        return this.#transfer(this.#host(order.id));
      case 'refresh':
        return this.#host(order.id).refresh();
      case 'restoreDefaultUser':
        return this.#host(order.id).restoreDefaultUser();
      case 'drainClients':
        return drainClients(this.#host(order.id));
      case 'clear':
        return this.#host(order.id).serverState.clear();
      case 'links':
        return this.#network.setLinks(order.links);
      case 'close':
        await Promise.all(this.#hosts.map((host) => host.end()));
        return;
      default:
        return unreachable(order);
    }
  }

  /** Starts the master, replicas and Sentinels in that order. A process that connects too early waits 1 s to retry. */
  async #start(plan: KeeperPlan): Promise<void> {
    const { program, masterName, nodes } = plan;
    const context = {
      program,
      masterName,
      network: this.#network,
      roles: this.#roles,
      post: this.#post,
      onLine: (id: NodeId, part: Part, line: string) => this.#handleLine(id, part, line),
      onReading: () => this.#report(),
    };
    const hosts = nodes.map((node) => new RedisHost(node, context));
    this.#hosts = hosts;
    this.#masterName = masterName;
    for (const host of hosts) await host.openPorts();
    const master = assertPresent(hosts[0], 'a cluster has a node');
    for (const host of hosts) {
      await host.writeConfig('server', serverConfig(host.member, master.member, plan));
      await host.writeConfig('sentinel', sentinelConfig(host.member, this.#members(), plan));
    }
    await master.startPart('server');
    await Promise.all(hosts.slice(1).map((host) => this.#startReplica(host)));
    await Promise.all(hosts.map((host) => host.startPart('sentinel')));
    for (const host of hosts) await host.begin('started');
  }

  async #startReplica(host: RedisHost): Promise<void> {
    await host.startPart('server');
    const deadlineMs = performance.now() + firstSyncMsMax;
    while (performance.now() < deadlineMs) {
      await host.read('server');
      if (this.#roles.reportOf(host.id)?.leader) return;
      await sleep(retryMs);
    }
    const message = `${host.id} did not reach its master within ${firstSyncMsMax / 1000} s`;
    throw new LetoError('LETO_TIMED_OUT', message);
  }

  #transfer(target: RedisHost): Promise<void> {
    const transfer = this.#lastTransfer.then(() =>
      forceFailover(target, {
        hosts: this.#hosts,
        masterName: this.#masterName,
        reportOf: (id) => this.#roles.reportOf(id),
        isCut: (one, other) => this.#network.isCut(one, other),
      }),
    );
    this.#lastTransfer = transfer.catch(() => {});
    return transfer;
  }

  #report(): void {
    for (const { id } of this.#hosts.filter(({ state }) => state === 'running')) {
      const report = this.#roles.reportOf(id);
      const text = JSON.stringify(report);
      if (this.#reported.get(id) === text) continue;
      this.#reported.set(id, text);
      this.#post({ type: 'node', id, change: { report } });
    }
  }

  #handleLine(id: NodeId, part: Part, line: string): void {
    this.#post({ type: 'lines', id, lines: [`${new Date().toISOString()} ${part} ${line}`] });
    // Emit no events during startup, such as for a replica's initial sync.
    if (!this.#reported.has(id)) return;
    const nameOf = (port: number) =>
      this.#members().find((member) => member.port === port)?.id ?? `port ${port}`;
    const seen = describeLogLine(id, line, nameOf);
    if (seen === null) return;
    const event = { type: 'observed', reason: { type: 'observation', ...seen } } as const;
    this.#post({ type: 'event', id, event });
  }

  #host(id: NodeId): RedisHost {
    return assertPresent(
      this.#hosts.find((host) => host.id === id),
      'the engine has checked the node',
    );
  }
}
