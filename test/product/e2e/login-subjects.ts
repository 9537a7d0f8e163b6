/** The two kinds of cluster on which login-model.slow.test.ts takes its steps. Both begin with one node. */

import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { TestContext } from 'node:test';
import { type Cluster, startCluster } from '../../../src/programs/library/index.ts';
import { LetoNodes, LetoProcess, secretFlags, until } from '../../helpers/leto.ts';
import { endWithTest, temporaryFolder } from '../../helpers/resources.ts';
import { steadyTiming } from '../../helpers/timing.ts';
import { TestClient } from '../../node/server/test-client.ts';

export type Password = string | null;

export interface Subject {
  readonly ports: readonly { readonly resp: number; readonly http: number }[];
  start(password: Password): Promise<void>;
  restart(at: number): Promise<void>;
  join(): Promise<void>;
  reload?(password: Password): Promise<void>;
  restore?(password: Password): Promise<void>;
  reset?(): Promise<void>;
}

/** Sends commands on a new connection, and resolves with the last reply. */
export async function talk(t: TestContext, port: number, ...lines: string[]): Promise<string> {
  const client = await TestClient.connect(t, port);
  client.send(...lines);
  const replies = await client.values(lines.length);
  client.socket.destroy();
  return String(replies.at(-1));
}

export class LetoSubject implements Subject {
  readonly t: TestContext;
  readonly nodes: LetoNodes;
  #processes: LetoProcess[] = [];
  #restores = 0;

  private constructor(t: TestContext, nodes: LetoNodes) {
    this.t = t;
    this.nodes = nodes;
  }

  static async create(t: TestContext): Promise<LetoSubject> {
    return new LetoSubject(t, await LetoNodes.create(t, { flags: secretFlags(t) }));
  }

  get ports() {
    const { nodes } = this;
    return this.#processes.map((_, at) => ({
      resp: nodes.respPort(at + 1),
      http: nodes.httpPort(at + 1),
    }));
  }

  /** Kills all nodes, and starts them with this password. */
  async start(password: Password): Promise<void> {
    const count = Math.max(1, this.#processes.length);
    await this.#killAll();
    this.#configure(password);
    await Promise.all(Array.from({ length: count }, (_, at) => this.#run(at)));
  }

  async restart(at: number): Promise<void> {
    await this.#processes[at]?.end('SIGKILL');
    await this.#run(at);
  }

  async join(): Promise<void> {
    const node = await this.#run(this.#processes.length, '-join', `:${this.nodes.respPort(1)}`);
    await node.waitForLog(/has joined/);
  }

  async reload(password: Password): Promise<void> {
    this.#configure(password);
    for (const node of this.#processes) {
      const { length } = node.log;
      node.signal('SIGHUP');
      await until(() => node.log.includes('has read its', length));
    }
  }

  /** Replaces the cluster with one node that begins from a backup. */
  async restore(password: Password): Promise<void> {
    await this.#killAll();
    const file = join(this.nodes.folder, `backup-${this.#restores}`);
    const backup = new LetoProcess(this.t, ['-backup', file, '-raftdir', this.#folderOf(0)]);
    assert.equal(await backup.ended(), 0, backup.log);
    this.#restores += 1;
    this.#configure(password);
    await this.#run(0, '-restore', file);
  }

  async #killAll(): Promise<void> {
    await Promise.all(this.#processes.splice(0).map((node) => node.end('SIGKILL')));
  }

  #configure(password: Password): void {
    const file = join(this.nodes.folder, 'password');
    writeFileSync(file, password ?? '', { mode: 0o600 });
    writeFileSync(
      join(this.nodes.folder, 'leto.conf'),
      password === null ? 'no-password' : `password-file ${file}`,
    );
  }

  #folderOf(at: number): string {
    return join(this.nodes.folder, `data-${this.#restores}-${at}`);
  }

  async #run(at: number, ...flags: string[]): Promise<LetoProcess> {
    const { nodes } = this;
    const node = nodes.run(
      at + 1,
      ...['-raftdir', this.#folderOf(at), '-config', join(nodes.folder, 'leto.conf')],
      ...['-http', `:${nodes.httpPort(at + 1)}`, '-follower', 'proxy', ...flags],
    );
    this.#processes[at] = node;
    await node.waitForLog(/is running/);
    return node;
  }
}

export class LibrarySubject implements Subject {
  readonly t: TestContext;
  readonly dataDir: string;
  #started: Cluster | null = null;

  private constructor(t: TestContext, dataDir: string) {
    this.t = t;
    this.dataDir = dataDir;
  }

  static async create(t: TestContext): Promise<LibrarySubject> {
    return new LibrarySubject(t, join(temporaryFolder(t), 'data'));
  }

  get ports() {
    return this.#cluster
      .view()
      .nodes.map(({ respPort, httpPort }) => ({ resp: Number(respPort), http: Number(httpPort) }));
  }

  async start(password: Password): Promise<void> {
    const own = { dataDir: this.dataDir, httpPort: 0, ...(!this.#started && { nodes: 1 }) };
    await this.#started?.close();
    const options = {
      ...steadyTiming,
      follower: 'proxy' as const,
      ...own,
      password: password ?? (false as const),
    };
    this.#started = await endWithTest(this.t, startCluster(options));
  }

  async restart(at: number): Promise<void> {
    await this.#cluster.kill(`n${at + 1}`);
    await this.#cluster.restart(`n${at + 1}`);
  }

  async join(): Promise<void> {
    await this.#cluster.add();
  }

  get #cluster(): Cluster {
    assert.ok(this.#started);
    return this.#started;
  }

  reset(): Promise<void> {
    return this.#cluster.reset();
  }
}
