/** Starts the process under test (server.ts), and asks the probes in its threads for measurements. */

import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Address, TransportKind } from '../../src/core/control/index.ts';
import { Inserter } from '../../src/programs/check/inserter.ts';
import { reservePorts } from '../../test/helpers/ports.ts';
import { type CleanupScope, endWithTest, temporaryFolder } from '../../test/helpers/resources.ts';
import type { Measurement, ProbeReply, ProbeRequest, Results } from './probe.ts';
import type { ServerOptions, ServerReady } from './server.ts';

interface ProcessOptions {
  /** True to profile a single `leto` process instead of a cluster. */
  readonly isLeto: boolean;
  readonly nodes: number;
  readonly transport: TransportKind;
}

/** The results of a measurement, keyed by thread name: `n1`, `n1-disk` or `supervisor`. */
export type ThreadResults<M extends Measurement> = ReadonlyMap<string, Results[M]>;

const probe = new URL('./probe.ts', import.meta.url).href;
const server = fileURLToPath(new URL('./server.ts', import.meta.url));

export class ProfiledProcess {
  readonly leader: string;
  readonly address: Address;
  readonly #child: ChildProcess;
  readonly #threadCount: number;
  readonly #linuxIds = new Map<string, number>();

  private constructor(child: ChildProcess, { leader, port }: ServerReady, threadCount: number) {
    this.#child = child;
    this.leader = leader;
    this.address = { host: '127.0.0.1', port };
    this.#threadCount = threadCount;
  }

  /** Starts the process, and resolves once it acknowledges writes. */
  static async start(t: CleanupScope, options: ProcessOptions): Promise<ProfiledProcess> {
    const { isLeto, nodes } = options;
    const { child, ready } = await (isLeto ? startLeto(t) : startCluster(t, options));
    // Each node has one thread for itself and one for its disk. A cluster also has the
    // supervisor's.
    const started = new ProfiledProcess(child, ready, isLeto ? 2 : 2 * nodes + 1);
    const inserter = new Inserter([started.address], new AbortController().signal);
    await inserter.insert([{ key: 'first', value: 'write' }]);
    inserter.close();
    return started;
  }

  /** Begins a measurement in all threads, and returns a function that ends it. */
  async begin<M extends Measurement>(measurement: M): Promise<() => Promise<ThreadResults<M>>> {
    await this.#ask({ begin: measurement });
    return async () => {
      const replies = (await this.#ask('end')) as ProbeReply<M>[];
      return new Map(replies.map(({ thread, result }) => [thread, result as Results[M]]));
    };
  }

  /** Returns the Linux thread id that strace needs, or zero on other systems. */
  linuxIdOf(thread: string): number {
    return this.#linuxIds.get(thread) ?? 0;
  }

  async #ask(request: ProbeRequest): Promise<ProbeReply[]> {
    const replies: ProbeReply[] = [];
    const collect = (reply: ProbeReply) => replies.push(reply);
    this.#child.on('message', collect);
    this.#child.send(request);
    while (replies.length < this.#threadCount) await nextMessage(this.#child);
    this.#child.off('message', collect);
    for (const { thread, linuxId } of replies) this.#linuxIds.set(thread, linuxId);
    return replies.sort((a, b) => a.thread.localeCompare(b.thread));
  }
}

interface Started {
  readonly child: ChildProcess;
  readonly ready: ServerReady;
}

async function startCluster(
  t: CleanupScope,
  { nodes, transport }: ProcessOptions,
): Promise<Started> {
  const child = spawnServer(t, { type: 'cluster', nodes, transport });
  return { child, ready: (await nextMessage(child)) as ServerReady };
}

async function startLeto(t: CleanupScope): Promise<Started> {
  const port = await reservePorts(2);
  const folder = join(temporaryFolder(t, 'profile'), 'n1');
  const ports = ['-listen', `127.0.0.1:${port}`, '-raftbind', `127.0.0.1:${port + 1}`];
  const child = spawnServer(t, { type: 'leto', args: ['-id', 'n1', '-raftdir', folder, ...ports] });
  return { child, ready: { leader: 'n1', port } };
}

function spawnServer(t: CleanupScope, options: ServerOptions): ChildProcess {
  const args = ['--import', probe, server, JSON.stringify(options)];
  const child = spawn(process.execPath, args, {
    stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
    serialization: 'advanced',
    env: { ...process.env, LETO_THREAD_OPTIONS: `--import ${probe}` },
  });
  return endWithTest(t, child);
}

/** @throws {Error} when the process ends before it has sent another message */
async function nextMessage(child: ChildProcess): Promise<unknown> {
  const waiting = new AbortController();
  const { signal } = waiting;
  const ended = once(child, 'exit', { signal }).then(() => {
    throw new Error('the process under test has ended');
  });
  try {
    const [message] = await Promise.race([once(child, 'message', { signal }), ended]);
    return message;
  } finally {
    waiting.abort();
    ended.catch(() => {});
  }
}
