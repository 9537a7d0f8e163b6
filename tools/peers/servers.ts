/**
 * The RESP servers under test: leto-cluster and redis-server, each in its own process, and any
 * servers passed with `--against`.
 */

import { type ChildProcess, spawnSync } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Address } from '../../src/core/control/index.ts';
import { ClientConnection, type RespReply } from '../../src/node/client/index.ts';
import { reservePorts } from '../../test/helpers/ports.ts';
import type { Build } from './builds.ts';
import { type Load, type LoadFigures, sendLoad } from './load.ts';
import { endProcess, launch, newFolder, removeFolder } from './processes.ts';
import type { PeerSettings } from './settings.ts';
import { cpuMs, memoryMiB, threadsCpuUs } from './usage.ts';

const writableMsMax = 60_000;
const retryMs = 5;
/** A load is retried, because an election invalidates it and a busy machine may cause one. */
const loadAttemptsMax = 3;

async function askAt(address: Address, words: string[], signal?: AbortSignal): Promise<RespReply> {
  const connection = await ClientConnection.open(address, writableMsMax, signal);
  const reply = await connection.ask(words).finally(() => connection.close());
  if (reply.type === 'error') throw new Error(`${words[0]} got ${JSON.stringify(reply.text)}`);
  return reply;
}

export class RespServer {
  readonly name: string;
  private readonly nodes: readonly Address[];
  private readonly keyPrefix: string;

  constructor(name: string, nodes: readonly Address[], keyPrefix: string) {
    this.keyPrefix = keyPrefix;
    this.name = name;
    this.nodes = nodes;
  }

  /**
   * Writes one key to every node, and resolves with the first node that acknowledges
   * it.
   */
  async leader(): Promise<Address> {
    const over = new AbortController();
    const timer = setTimeout(() => over.abort(), writableMsMax);
    let refusal = 'no answer';
    const probe = async (node: Address): Promise<Address> => {
      for (; ; await sleep(retryMs, null, over)) {
        try {
          await askAt(node, ['SET', `${this.keyPrefix}probe`, '1'], over.signal);
          return node;
        } catch (error) {
          if (!over.signal.aborted) refusal = (error as Error).message;
        }
      }
    };
    try {
      return await Promise.any(this.nodes.map(probe));
    } catch {
      throw new Error(`${this.name} takes no writes: ${refusal}`);
    } finally {
      clearTimeout(timer);
      over.abort();
    }
  }

  async ask(...words: string[]): Promise<RespReply> {
    return askAt(await this.leader(), words);
  }

  async load(load: Load): Promise<LoadFigures> {
    for (let attempt = 1; ; attempt += 1) {
      const leader = await this.leader();
      try {
        return await sendLoad(leader, load, this.keyPrefix);
      } catch (error) {
        const message = `${this.name}: ${(error as Error).message}`;
        if (attempt === loadAttemptsMax) throw new Error(message);
        process.stderr.write(`${message}; repeating the load\n`);
      }
    }
  }

  /** Writes each key once, so that later GETs find it. */
  fill(keys: number, valueBytes: number): Promise<LoadFigures> {
    return this.load({ op: 'set', clients: 50, pipeline: 16, valueBytes, keys, count: keys });
  }
}

/** A server that this run has started. */
export class OwnServer extends RespServer {
  private readonly folder: string;
  private readonly command: readonly string[];
  #process: ChildProcess;

  constructor(
    name: string,
    ports: readonly number[],
    folder: string,
    command: readonly string[],
    keyPrefix: string,
  ) {
    const nodes = ports.map((port) => ({ host: '127.0.0.1', port }));
    super(name, nodes, keyPrefix);
    this.folder = folder;
    this.command = command;
    this.#process = launch(command, 'ignore');
  }

  memoryMiB(field: 'VmRSS' | 'VmHWM' = 'VmRSS'): number {
    return memoryMiB(this.#process.pid, field);
  }

  cpuMs(): number {
    return cpuMs(this.#process.pid);
  }

  threadsCpuUs(): number {
    return threadsCpuUs(this.#process.pid);
  }

  diskMiB(): number {
    const { stdout } = spawnSync('du', ['-sk', this.folder], { encoding: 'utf8' });
    return Number.parseInt(stdout, 10) / 1024;
  }

  /**
   * Stops the server gracefully and restarts it. `startMs` is the time until the first acknowledged
   * write.
   */
  async restart(): Promise<{ stopMs: number; startMs: number }> {
    const beganMs = performance.now();
    await endProcess(this.#process, 'SIGTERM');
    const stoppedMs = performance.now();
    this.#process = launch(this.command, 'ignore');
    await this.leader();
    return { stopMs: stoppedMs - beganMs, startMs: performance.now() - stoppedMs };
  }

  async close(): Promise<void> {
    await endProcess(this.#process, 'SIGKILL');
    removeFolder(this.folder);
  }
}

function flagsOf(values: Record<string, string | number>): string[] {
  return Object.entries(values).flatMap(([name, value]) => [`--${name}`, String(value)]);
}

/** Starts a cluster. Unless it `isDurable`, it writes its log without flushing it. */
export async function startOurs(
  { name, programFile }: Build,
  { nodes, transport, keyPrefix }: PeerSettings,
  isDurable = true,
): Promise<OwnServer> {
  const port = await reservePorts(2 * nodes);
  const folder = newFolder();
  const raftPort = transport === 'tcp' ? { 'raft-port': port + nodes } : {};
  const flags = flagsOf({ name: `at-${port}`, nodes, transport, port, ...raftPort });
  const data = isDurable ? ['--data-dir', folder] : [];
  const command = [process.execPath, programFile, 'up', '--headless', ...data];
  const ports = Array.from({ length: nodes }, (_, at) => port + at);
  const server = new OwnServer(name, ports, folder, [...command, ...flags], keyPrefix);
  await server.leader();
  return server;
}

/**
 * Starts a redis-server. If it `isDurable`, it syncs each write before replying, as our nodes do, and otherwise it
 * writes no files. Returns an empty list if Redis is not installed.
 */
export async function startRedis(
  { hasRedis, keyPrefix }: PeerSettings,
  isDurable = true,
): Promise<OwnServer[]> {
  if (!hasRedis) return [];
  const port = await reservePorts(1);
  const dir = newFolder();
  const persistence = { appendonly: isDurable ? 'yes' : 'no', appendfsync: 'always', save: '' };
  const flags = flagsOf({ port, dir, bind: '127.0.0.1', ...persistence });
  const server = new OwnServer('redis-server', [port], dir, ['redis-server', ...flags], keyPrefix);
  await server.leader();
  return [server];
}

interface OwnSystem {
  readonly name: string;
  start(): Promise<OwnServer>;
}

/** Lists the systems that this run can start: each build, and redis-server if it is installed. */
export function ownSystems(settings: PeerSettings): OwnSystem[] {
  const ours = settings.builds.map((build) => ({
    name: build.name,
    start: () => startOurs(build, settings),
  }));
  const start = async () => (await startRedis(settings))[0] as OwnServer;
  return settings.hasRedis ? [...ours, { name: 'redis-server', start }] : ours;
}

export function givenServers({ against, keyPrefix }: PeerSettings): RespServer[] {
  return against.map(({ name, address }) => new RespServer(name, [address], keyPrefix));
}
