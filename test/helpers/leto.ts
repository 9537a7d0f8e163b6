/** Runs `leto` processes for tests, and talks to them as Redis and HTTP clients. */

import assert from 'node:assert/strict';
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import type { Redis } from 'ioredis';
import { type ClientAccess, openClient } from './load.ts';
import { reservePorts } from './ports.ts';
import { atEnd, type CleanupScope, temporaryFolder } from './resources.ts';
import { retryUntil } from './retries.ts';
import { steadyLetoFlags } from './timing.ts';

const letoFile = fileURLToPath(new URL('../../bin/leto.js', import.meta.url));
/** How long a test waits for something before it fails instead of hanging. */
const waitTimeoutMs = 60_000;
/**
 * The pause between two checks of a condition, which leaves CPU time for the processes under test.
 */
const pollIntervalMs = 25;

interface SpawnOptions {
  readonly cwd?: string;
  /** The path to the `leto` executable of another version. */
  readonly program?: string;
  /** A command prefix, for example to run `leto` in another network namespace. */
  readonly within?: readonly string[];
}

/** Returns the flags for a secret, which a node needs if its clients must log in. The secret is always the same. */
export function secretFlags(t: CleanupScope): string[] {
  const file = join(temporaryFolder(t), 'secret');
  writeFileSync(file, 'the secret of the nodes in tests', { mode: 0o600 });
  return ['-secret-file', file];
}

/** One run of `leto`. */
export class LetoProcess {
  readonly #child: ChildProcess;
  readonly #closed: Promise<unknown>;
  stdout = '';
  /** The process's stderr output, which holds its log and its errors. */
  log = '';

  constructor(
    t: CleanupScope,
    args: readonly string[],
    { cwd = tmpdir(), within = [], program = letoFile }: SpawnOptions = {},
  ) {
    const [command = '', ...words] = [...within, process.execPath, program, ...args];
    this.#child = spawn(command, words, { cwd });
    this.#closed = once(this.#child, 'close');
    this.#child.stdout?.on('data', (chunk) => {
      this.stdout += chunk;
    });
    this.#child.stderr?.on('data', (chunk) => {
      this.log += chunk;
    });
    t.after(() => this.end('SIGKILL'));
  }

  /** Resolves with the exit code; null when a signal ended the process. */
  async ended(): Promise<number | null> {
    await this.#closed;
    return this.#child.exitCode;
  }

  get pid(): number {
    return this.#child.pid ?? 0;
  }

  end(signal: 'SIGTERM' | 'SIGINT' | 'SIGKILL'): Promise<number | null> {
    this.#child.kill(signal);
    return this.ended();
  }

  signal(signal: 'SIGHUP'): void {
    this.#child.kill(signal);
  }

  /** Resolves when the log matches the pattern; rejects if the process exits first. */
  async waitForLog(pattern: RegExp): Promise<void> {
    await until(() => pattern.test(this.log) || this.#child.exitCode !== null).catch(() => {
      throw new Error(`timed out waiting until leto says ${pattern}: ${this.log}`);
    });
    if (!pattern.test(this.log)) throw new Error(`leto has ended: ${this.log}`);
  }
}

interface NodesOptions {
  /** The flags that all nodes get, except those of `runStatic`. */
  readonly flags?: readonly string[];
  readonly client?: ClientAccess;
  /**
   * False leaves out `steadyLetoFlags`, so that a busy machine can cause elections. A cluster with a member older than
   * 0.3.0 needs this: that build has no -election-timeout, and all members should have the same timeouts.
   */
  readonly isSteady?: boolean;
}

/**
 * Runs up to five `leto` processes, set up as in the README of the original Leto project. Node id1 serves Redis clients
 * on the first port, HTTP five ports above it, and peers ten ports above it.
 */
export class LetoNodes {
  readonly folder: string;
  readonly isSteady: boolean;
  readonly #test: CleanupScope;
  readonly #port: number;
  readonly #options: NodesOptions;
  readonly #processes: LetoProcess[] = [];

  private constructor(test: CleanupScope, folder: string, port: number, options: NodesOptions) {
    this.#test = test;
    this.#options = options;
    this.isSteady = options.isSteady ?? true;
    this.folder = folder;
    this.#port = port;
  }

  static async create(t: CleanupScope, options: NodesOptions = {}): Promise<LetoNodes> {
    const folder = temporaryFolder(t, 'process');
    const nodes = new LetoNodes(t, folder, await reservePorts(20), options);
    atEnd(t, () => nodes.#end());
    return nodes;
  }

  /** Kills all processes, because they could write to the folder while it is being removed. */
  async #end(): Promise<void> {
    await Promise.all(this.#processes.map((process) => process.end('SIGKILL')));
  }

  #start(args: readonly string[], options: SpawnOptions): LetoProcess {
    const timing = this.isSteady ? steadyLetoFlags : [];
    const process = new LetoProcess(this.#test, [...timing, ...args], options);
    this.#processes.push(process);
    return process;
  }

  /** Starts three nodes: the second joins through the first, the third through the second. */
  static async three(t: CleanupScope, ...args: string[]) {
    const nodes = await LetoNodes.create(t);
    const first = nodes.run(1, ...args);
    await nodes.leader(1);
    const second = await nodes.join(2, 1, ...args);
    const third = await nodes.join(3, 2, ...args);
    await nodes.ready(1, 2, 3);
    return { nodes, first, second, third };
  }

  respPort(number: number): number {
    return this.#port + number;
  }

  httpPort(number: number): number {
    return this.#port + 5 + number;
  }

  raftPort(number: number): number {
    return this.#port + 10 + number;
  }

  /** Starts a node; `args` come last, so that they override its flags. */
  run(number: number, ...args: string[]): LetoProcess {
    return this.runProgram(letoFile, number, ...args);
  }

  /** Like `run`, but starts the `leto` executable of another version. */
  runProgram(program: string, number: number, ...args: string[]): LetoProcess {
    const own = ['-id', `id${number}`, '-raftdir', join(this.folder, `id${number}`)];
    const ports = [
      '-listen',
      `:${this.respPort(number)}`,
      '-raftbind',
      `:${this.raftPort(number)}`,
    ];
    const { flags = [] } = this.#options;
    return this.#start([...own, ...ports, '-v', ...flags, ...args], { program });
  }

  /**
   * Starts one member of a fixed three-node cluster, with the `--node` and `--cluster` flags that `leto` adopts from
   * goraft's kvapi program.
   */
  runStatic(number: number, ...args: string[]): LetoProcess {
    const list = [1, 2, 3].map((member) => `${member},:${this.raftPort(member)}`).join(';');
    const own = ['--node', `${number}`, '--cluster', list, '--http', `:${this.httpPort(number)}`];
    return this.#start([...own, '-v', ...args], { cwd: this.folder });
  }

  async http(number: number, path: string, options: RequestInit = {}): Promise<HttpReply> {
    const reply = await fetch(`http://127.0.0.1:${this.httpPort(number)}${path}`, options);
    const { status, headers } = reply;
    return { status, text: await reply.text(), location: headers.get('location') };
  }

  /**
   * Resolves when the HTTP port of each node serves linearizable reads. Call it after starting or killing nodes, so
   * that later requests do not run into the resulting election.
   */
  async serveHttp(...numbers: number[]): Promise<void> {
    for (const number of numbers)
      await this.httpAnswers(number, [404, 'key not found'], '/db/no-such-key');
  }

  /** Repeats a read until the node itself, without a redirect, replies with this status and text. */
  async httpAnswers(
    number: number,
    [status, text]: [status: number, text: string],
    path: string,
  ): Promise<void> {
    await until(async () => {
      const reply = await this.http(number, path, { redirect: 'manual' }).catch(() => null);
      return reply?.status === status && reply.text === text;
    });
  }

  /** Starts a node that joins through the node `by`. */
  async join(number: number, by: number, ...args: string[]): Promise<LetoProcess> {
    const node = this.run(number, '-join', `:${this.respPort(by)}`, ...args);
    await node.waitForLog(/has joined/);
    return node;
  }

  /** Sends a command to a node; resolves with the reply, or with the text of an error. */
  ask(number: number, ...words: [string, ...string[]]): Promise<unknown> {
    return this.askAt(this.respPort(number), ...words);
  }

  async askAt(port: number, ...words: [string, ...string[]]): Promise<unknown> {
    const client = openClient(port, this.#options.client);
    try {
      await client.connect();
      return await askOn(client, words);
    } finally {
      client.disconnect();
    }
  }

  /**
   * Resolves with the number of the leader once these nodes agree that one of them leads, and each serves linearizable
   * reads. Such a read proves that the leader has committed an entry of its term, and that the node has applied all
   * committed membership changes. Call it after starting, stopping, adding or removing nodes.
   */
  async ready(...numbers: number[]): Promise<number> {
    let leaders: number[] = [];
    await until(async () => {
      for (const number of numbers) await this.waitForReply(number, 0, 'exists', 'no-such-key');
      leaders = await Promise.all(numbers.map((number) => this.leader(number)));
      return leaders.every((leader) => leader === leaders[0] && numbers.includes(leader));
    });
    return leaders[0] as number;
  }

  /** Resolves with the numbers of the leader and of the two followers. */
  async roles(): Promise<[leader: number, ...followers: [number, number]]> {
    const leader = await this.ready(1, 2, 3);
    const [one, two] = [1, 2, 3].filter((number) => number !== leader) as [number, number];
    return [leader, one, two];
  }

  /** Sends a command once to the leader that node `number` reports, and asserts that the reply is OK. */
  async command(number: number, ...words: [string, ...string[]]): Promise<void> {
    assert.equal(await this.ask(await this.leader(number), ...words), 'OK');
  }

  /** Like `command`, but retries. Only for clusters that are not steady, in which an election can begin at any time. */
  async commandWithRetry(number: number, ...words: [string, ...string[]]): Promise<void> {
    assert.ok(!this.isSteady, 'a steady cluster needs no retry: await ready(), and use command()');
    await retryUntil('a command was refused', async () => {
      const answer = await this.ask(await this.leader(number), ...words).catch(() => null);
      return answer === 'OK';
    });
  }

  /** Resolves with the number of the leader, as reported by node `number`. That leader may have just stopped. */
  async leader(number: number): Promise<number> {
    let leader: unknown = null;
    await until(async () => {
      leader = await this.ask(number, 'raft', 'leader').catch(() => null);
      return leader !== null;
    });
    return Number((leader as [string])[0].replace('id', ''));
  }

  /** Repeats a read until the node replies with `expected`. */
  async waitForReply(
    number: number,
    expected: unknown,
    ...words: [string, ...string[]]
  ): Promise<void> {
    await until(async () => (await this.ask(number, ...words).catch(() => null)) === expected);
  }
}

interface HttpReply {
  readonly status: number;
  readonly text: string;
  readonly location: string | null;
}

async function askOn(client: Redis, [name, ...args]: [string, ...string[]]): Promise<unknown> {
  try {
    return await client.call(name, ...args);
  } catch (error) {
    return (error as Error).message;
  }
}

export async function until(holds: () => boolean | Promise<boolean>): Promise<void> {
  const deadlineMs = performance.now() + waitTimeoutMs;
  while (!(await holds())) {
    if (performance.now() > deadlineMs) throw new Error(`timed out waiting until ${holds}`);
    await pause(pollIntervalMs);
  }
}
