/** A real Redis server and its Sentinel, treated as one node: they are killed, paused and partitioned together. */

import { mkdir, writeFile } from 'node:fs/promises';
import type { Server } from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { toErrorData, unreachable } from '../../core/base/index.ts';
import {
  type KeeperNews,
  type NodeId,
  type NodeView,
  type RawEvent,
  type RunState,
  runStateError,
} from '../../core/control/index.ts';
import type { RespReply } from '../../node/client/index.ts';
import { type Part, type RedisMember, sentinelPeriods, socketNameOf } from './config-files.ts';
import { restoreByCommand, restoreInConfig } from './default-user.ts';
import type { RelayedNetwork } from './network.ts';
import { readSentinel, readServer, sentinelQuestions, serverQuestions } from './readings.ts';
import { RedisProcess } from './redis-process.ts';
import type { RedisRoles } from './roles.ts';
import { ServerState } from './server-state.ts';

const pollMs = 100;

interface HostContext {
  readonly program: string;
  readonly masterName: string;
  readonly network: RelayedNetwork;
  readonly roles: RedisRoles;
  readonly post: (news: KeeperNews) => void;
  readonly onLine: (id: NodeId, part: Part, line: string) => void;
  /** Called after the server or its Sentinel was polled, because the master may have changed. */
  readonly onReading: () => void;
}

export class RedisHost {
  /** The node's settings. `openPorts` replaces the requested ports with the bound ones. */
  member: RedisMember;
  state: RunState = 'dead';
  readonly serverState: ServerState;
  readonly #context: HostContext;
  readonly #processes = new Map<Part, RedisProcess>();
  #relays: Server[] = [];
  /** True if the config file may still hold rules of the default user that have been undone. */
  #restoresConfig = false;
  #lastChange: Promise<unknown> = Promise.resolve();

  constructor(member: RedisMember, context: HostContext) {
    this.member = member;
    this.#context = context;
    this.serverState = new ServerState(member.id, (commands) => this.ask('server', commands));
  }

  get id(): NodeId {
    return this.member.id;
  }

  async openPorts(): Promise<void> {
    const open = async (part: Part, wanted: number) => {
      const path = join(this.id, socketNameOf(part));
      const { server, port } = await this.#context.network.open(this.id, wanted, path);
      this.#relays.push(server);
      return port;
    };
    const port = await open('server', this.member.port);
    const sentinelPort = await open('sentinel', this.member.sentinelPort);
    this.member = { ...this.member, port, sentinelPort };
  }

  async writeConfig(part: Part, lines: readonly string[]): Promise<void> {
    await mkdir(this.id, { recursive: true });
    await writeFile(join(this.id, `${part}.conf`), `${lines.join('\n')}\n`);
  }

  async startPart(part: Part): Promise<void> {
    const { id, port, sentinelPort } = this.member;
    const started = new RedisProcess({
      program: this.#context.program,
      part,
      folder: id,
      port: part === 'server' ? port : sentinelPort,
      onLine: (line) => this.#context.onLine(id, part, line),
    });
    this.#processes.set(part, started);
    await started.untilServing();
    if (part === 'server') await this.serverState.noteConfig();
    else await started.ask([['SENTINEL', 'DEBUG', ...sentinelPeriods(this.member)]]);
  }

  /** Reports the node as running, and polls its server and Sentinel until they exit. */
  async begin(event: 'started' | 'restarted'): Promise<void> {
    const { port: respPort, sentinelPort } = this.member;
    await this.read('server');
    await this.read('sentinel');
    const report = this.#context.roles.reportOf(this.id);
    const startedAtMs = Date.now();
    this.#show('running', { type: event }, { respPort, sentinelPort, startedAtMs, report });
    for (const [part, process] of this.#processes) {
      const isCurrent = () => this.#processes.get(part) === process;
      void process.ended.then((how) =>
        this.#serialize(async () => isCurrent() && this.#crash(how)),
      );
      void this.#poll(part, isCurrent);
    }
  }

  /** @throws {LetoError} LETO_NODE_STATE in the wrong state; LETO_PORT_TAKEN or LETO_TIMED_OUT if a restart fails */
  change(type: 'kill' | 'restart' | 'pause' | 'resume'): Promise<void> {
    return this.#serialize(async () => {
      const error = runStateError(type, this.id, this.state);
      if (error) throw error;
      switch (type) {
        case 'kill':
          return this.#kill();
        case 'restart':
          return this.#restart();
        case 'pause':
          this.#signal('SIGSTOP');
          return this.#show('paused', { type: 'paused' });
        case 'resume':
          this.#signal('SIGCONT');
          return this.#show('running', { type: 'resumed' });
        default:
          return unreachable(type);
      }
    });
  }

  /** Redis has no way in for its owner but its config file, so a server that refuses the commands is restarted. */
  async restoreDefaultUser(): Promise<void> {
    await this.#serialize(async () => {
      const server = this.state === 'running' ? this.#processes.get('server') : undefined;
      this.#restoresConfig = true;
      if (!server || (await restoreByCommand(server))) return;
      await this.#kill();
      await this.#restart();
    });
    // A setting such as `masterauth` can lock the replicas out too. `clear` tries again, and reports a failure.
    await this.serverState.restoreConfig().catch(() => {});
  }

  /** Sends commands to this node's Redis server or its Sentinel. Resolves with null if that one is unreachable. */
  async ask(part: Part, commands: string[][]): Promise<readonly RespReply[] | null> {
    return (await this.#processes.get(part)?.ask(commands)) ?? null;
  }

  /** Reads and reports the state of the server or its Sentinel. Resolves with false if it gave none. */
  async read(part: Part): Promise<boolean> {
    const { roles, masterName, onReading } = this.#context;
    const questions = part === 'server' ? serverQuestions : sentinelQuestions(masterName);
    const replies = (await this.ask(part, questions)) ?? [];
    const server = part === 'server' && readServer(replies);
    const sentinel = part === 'sentinel' && readSentinel(replies);
    if (server) roles.updateServer(this.id, server);
    if (sentinel) roles.updateSentinel(sentinel);
    onReading();
    return Boolean(server || sentinel);
  }

  /** Resolves once the server has been read anew, or is dead. A paused server answers when it is resumed. */
  async refresh(): Promise<void> {
    while (this.state !== 'dead' && !(await this.read('server'))) await sleep(pollMs);
  }

  async end(): Promise<void> {
    const ended = [...this.#processes.values()].map((process) => process.ended);
    this.#signal('SIGKILL');
    this.#processes.clear();
    for (const relay of this.#relays.splice(0)) relay.close();
    await Promise.all(ended);
  }

  async #kill(): Promise<void> {
    await this.end();
    this.#show('dead', { type: 'killed' }, { startedAtMs: null });
  }

  async #restart(): Promise<void> {
    try {
      if (this.#restoresConfig) await restoreInConfig(this.id);
      this.#restoresConfig = false;
      await this.openPorts();
      await this.startPart('server');
      await this.startPart('sentinel');
      await this.begin('restarted');
    } catch (error) {
      await this.end();
      throw error;
    }
  }

  /** Polls the Redis server or its Sentinel. They are polled separately, so that one cannot delay the other. */
  async #poll(part: Part, isCurrent: () => boolean): Promise<void> {
    while (isCurrent()) {
      await this.read(part);
      await sleep(pollMs);
    }
  }

  /** Marks the node as crashed when either process exits unexpectedly, for example after a client's SHUTDOWN. */
  async #crash(how: string): Promise<void> {
    await this.end();
    const reason = { type: 'error', ...toErrorData(new Error(how)), message: how } as const;
    this.#show('dead', { type: 'crashed', reason }, { startedAtMs: null, error: how });
  }

  #signal(signal: Parameters<RedisProcess['signal']>[0]): void {
    for (const process of this.#processes.values()) process.signal(signal);
  }

  #show(state: RunState, event: RawEvent, change: Partial<NodeView> = {}): void {
    const { id } = this;
    this.state = state;
    this.#context.post({ type: 'node', id, change: { state, error: null, ...change } });
    this.#context.post({ type: 'event', id, event });
  }

  #serialize<T>(work: () => Promise<T>): Promise<T> {
    const done = this.#lastChange.then(work);
    this.#lastChange = done.catch(() => {});
    return done;
  }
}
