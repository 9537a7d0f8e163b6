import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { raftdPorts } from '../../../src/programs/cli/leto/flags.ts';
import { reservePorts, reserveRaftdPorts } from '../../helpers/ports.ts';
import { countRetry } from '../../helpers/retries.ts';
import { type Block, commandsOf } from './markdown.ts';
import type { OrdinaryUser } from './ordinary-user.ts';

/** The test fails if a node is not ready within this time. */
const readyMsMax = 60_000;
/** The polling interval while a node starts. */
const pollIntervalMs = 50;
/** A cluster uses consecutive ports, so each port in a document is mapped to a range of this many free ports. */
const neighboursMax = 10;

/** Matches the errors of a node that is not the leader at the moment. */
const leaderless = /\bnot (current )?leader\b|\b(BUSY|CLUSTERDOWN|UNCERTAIN)\b/i;
/** Matches the errors of a command that needs root or a global install. */
const forbidden = /EACCES|permission denied|command not found/i;
/** How often a block of commands is run at most, if elections keep changing its output. */
const attemptsMax = 5;

/** The default ports of `leto-cluster up` and `leto`. */
const usualPort = 5379;
const usualRaftPort = 15379;

/** Matches a port number in a document: in an address, in a URL, or after a port option. */
const portForm = /(?<=(?:^|[\s"':,/])(?:[\w.-]*):|-p |-http-port |-port )\d{4,5}(?=\D|$)/g;

/** Matches commands that stay in the foreground, so a reader needs another terminal for each. */
const foregroundCommand =
  /^(leto (?!.*-(verify|backup|init|h|-help)\b)|leto-cluster (up(?!.* -d)\b|(events|logs).* -f\b))/;

/**
 * Runs the shell blocks of a document as a reader without root would, in a temporary working and home folder.
 * Foreground commands keep running in parallel, and every other command must print the documented
 * output. The document's ports are mapped to free ones.
 */
export class Walk {
  readonly #user: OrdinaryUser;
  readonly #folder: string;
  readonly #ports = new Map<number, number>();
  readonly #running: { readonly words: string; readonly child: ChildProcess }[] = [];
  /** How many of the long-running commands that were started are known to be ready. */
  #readyCount = 0;

  private constructor(user: OrdinaryUser, folder: string) {
    this.#user = user;
    this.#folder = folder;
  }

  /** `clone` is the user's built clone. */
  static async begin(user: OrdinaryUser, clone: string): Promise<Walk> {
    const folder = await mkdtemp(join(user.home, 'w '));
    const walk = new Walk(user, folder);
    await mkdir(join(folder, 'bin'));
    // The manual says that these names are short for the files in bin.
    for (const name of ['leto', 'leto-cluster'])
      await walk.#addTool(name, `exec node "${join(clone, 'bin', name)}.js" "$@"`);
    // Without a terminal, redis-cli prints raw values and curl prints its progress. A reader at a
    // terminal sees neither.
    await walk.#addTool('redis-cli', 'PATH="$READERS_PATH" exec redis-cli --no-raw "$@"');
    await walk.#addTool('curl', 'PATH="$READERS_PATH" exec curl -s "$@"');
    await user.own(folder);
    await walk.#mapPorts(`:${usualPort} :${usualRaftPort}`);
    return walk;
  }

  async #addTool(name: string, command: string): Promise<void> {
    const file = join(this.#folder, 'bin', name);
    await writeFile(file, `#!/bin/sh\n${command}\n`, { mode: 0o700 });
  }

  /**
   * Runs a block, and returns the differences between its actual and its documented output. On a
   * busy machine, an election can produce a different leader than the document assumes. The block
   * is then run again.
   */
  async take(block: Block): Promise<string[]> {
    const after = block.use.type === 'walk' ? block.use.after : null;
    await this.#mapPorts(`${after ?? ''}\n${block.text}`);
    if (after !== null) await this.#run(this.#withOwnPorts(after));
    let differences = await this.#follow(block);
    for (let attempt = 1; attempt < attemptsMax; attempt += 1) {
      if (!differences.some((text) => leaderless.test(text))) break;
      countRetry('another node led than the document supposes');
      await this.#letFirstNodeLead();
      differences = await this.#follow(block);
    }
    return differences;
  }

  async #follow(block: Block): Promise<string[]> {
    const differences: string[] = [];
    for (const { line, words, output } of commandsOf(block)) {
      const command = this.#withOwnPorts(words);
      if (foregroundCommand.test(command)) {
        if (!this.#running.some((one) => one.words === command)) this.#start(command);
        continue;
      }
      await this.#untilReady();
      const printed = await this.#run(command);
      const expected = output.map((text) => this.#withOwnPorts(text)).join('\n');
      // If the document shows no output for a command, any output but these errors is accepted.
      const hasFailed = leaderless.test(printed) || forbidden.test(printed);
      if (printed === expected || (expected === '' && !hasFailed)) continue;
      differences.push(`${block.file}:${line}: ${words}\n  says ${expected}\n  prints ${printed}`);
    }
    await this.#untilReady();
    return differences;
  }

  /** Transfers leadership to the node on the default port, and retries until that node leads. */
  async #letFirstNodeLead(): Promise<void> {
    const words = this.#running.find((one) => one.words.startsWith('leto '))?.words ?? '';
    const [, http] = /^leto -p (\d+)/.exec(words) ?? [];
    const [, id = http ? `node-${http}` : 'n1'] = / -id (\S+)/.exec(words) ?? [];
    const first = http ? Number(http) + raftdPorts.listenOffset : this.#own(usualPort);
    const deadlineMs = performance.now() + readyMsMax;
    while (performance.now() < deadlineMs) {
      const printed = await this.#run(`redis-cli -p ${first} raft leader`);
      const [, leader, port] = /"(\S+)"[^"]*"\S*:(\d+)"/.exec(printed) ?? [];
      // Give up if nothing listens on this port. That is so for a cluster started with --cluster, whose nodes use other
      // Redis ports and all redirect to the leader anyway.
      if (leader === id || printed.includes('Could not connect')) return;
      if (port !== undefined) await this.#run(`redis-cli -p ${port} raft transfer ${id}`);
      await pause(pollIntervalMs);
    }
  }

  async end(): Promise<void> {
    for (const { child } of this.#running) child.kill('SIGKILL');
    await Promise.all(
      this.#running.map(({ child }) => child.exitCode ?? child.signalCode ?? once(child, 'exit')),
    );
    await this.#run('leto-cluster down --all');
    await rm(this.#folder, { recursive: true, force: true });
  }

  async #mapPorts(text: string): Promise<void> {
    const ports = new Set([...text.matchAll(portForm)].map(([port]) => Number(port)));
    for (const port of [...ports].sort((a, b) => a - b)) {
      if (this.#ports.has(port)) continue;
      const isRaftd = text.includes(`leto -p ${port}`);
      const first = await (isRaftd ? reserveRaftdPorts : reservePorts)(neighboursMax);
      for (const offset of isRaftd ? [0, raftdPorts.listenOffset] : [0]) {
        for (let at = offset; at < offset + neighboursMax; at += 1)
          this.#ports.set(port + at, first + at);
      }
    }
  }

  #withOwnPorts(text: string): string {
    const mapped = text.replace(portForm, (port) => String(this.#own(Number(port))));
    return mapped + this.#missingPorts(mapped);
  }

  /** Returns flags that set the ports which a command omits, as the defaults may be in use. */
  #missingPorts(command: string): string {
    if (/^leto-cluster up\b/.test(command) && !/ (-p|--port) /.test(command)) {
      return ` -p ${this.#own(usualPort)}`;
    }
    if (!/^leto /.test(command) || /--cluster|^leto -p /.test(command)) return '';
    const listen = / -listen /.test(command) ? '' : ` -listen :${this.#own(usualPort)}`;
    const raft = / -raftbind /.test(command) ? '' : ` -raftbind :${this.#own(usualRaftPort)}`;
    return listen + raft;
  }

  #own(port: number): number {
    return this.#ports.get(port) ?? port;
  }

  get #environment(): NodeJS.ProcessEnv {
    const path = this.#user.path;
    return {
      PATH: `${join(this.#folder, 'bin')}:${path}`,
      READERS_PATH: path,
      HOME: this.#folder,
      LETO_CLUSTER_HOME: join(this.#folder, 'home'),
    };
  }

  #start(words: string): void {
    const child = this.#user.start(words, this.#folder, this.#environment);
    this.#running.push({ words, child });
  }

  async #run(words: string): Promise<string> {
    return (await this.#user.run(words, this.#folder, this.#environment)).output;
  }

  async #untilReady(): Promise<void> {
    const deadlineMs = performance.now() + readyMsMax;
    for (const { words, child } of this.#running.slice(this.#readyCount)) {
      while (!(await this.#isReady(words))) {
        if (child.exitCode !== null) throw new Error(`it ended with ${child.exitCode}: ${words}`);
        if (performance.now() > deadlineMs) throw new Error(`it is not ready: ${words}`);
        await pause(pollIntervalMs);
      }
      this.#readyCount += 1;
    }
  }

  /**
   * A node is ready when it serves linearizable reads: it is then a member and knows its leader.
   */
  async #isReady(words: string): Promise<boolean> {
    const [, http] = /(?:-http :|^leto -p )(\d+)/.exec(words) ?? [];
    if (/^leto-cluster (events|logs)/.test(words)) return true;
    if (words.startsWith('leto-cluster')) {
      return (await this.#run('leto-cluster status --json')).includes('"ready":true');
    }
    if (http) return (await this.#run(`curl -s localhost:${http}/healthz`)) === 'ok';
    return (
      (await this.#run(`redis-cli -p ${respPortOf(words)} get a-key-that-is-not-there`)) === '(nil)'
    );
  }
}

/** Returns the Redis port of a `leto` that was started with this command line. */
function respPortOf(words: string): string {
  return /-listen \S*:(\d+)/.exec(words)?.[1] ?? String(usualPort);
}

export function walkNames(blocks: readonly Block[]): string[] {
  return [...new Set(blocks.flatMap(({ use }) => (use.type === 'walk' ? [use.name] : [])))];
}
