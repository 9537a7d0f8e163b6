/**
 * A handle to the keeper, the child process that runs the Redis servers. A separate process keeps Redis working while
 * this one blocks, mocks its timers or is suspended. The keeper and its children exit with us, even after SIGKILL.
 */

import { fileURLToPath } from 'node:url';
import { fromErrorData, LetoError } from '../../../core/base/index.ts';
import type {
  FromKeeper,
  KeeperNews,
  KeeperOrder,
  KeeperReply,
  ToKeeper,
} from '../../../core/control/index.ts';
import { type ProgramTree, startProgramTree } from '../../../node/platform/index.ts';
import { threadOptions } from '../threads/node-options.ts';
import { PendingRequests } from '../threads/pending-requests.ts';

const closeMsMax = 5000;
const stderrCharsMax = 4096;

interface KeeperOptions {
  readonly code: URL;
  readonly folder: string;
  readonly onNews: (news: KeeperNews) => void;
  /** Called when the child process that runs the Redis servers has exited, which ends them too. */
  readonly onEnd: () => void;
}

export class KeeperProcess {
  readonly #tree: ProgramTree;
  readonly #requests = new PendingRequests<KeeperReply>();
  readonly #ended: Promise<void>;
  /** Why the child process has exited. Null while it runs. */
  #ending: string | null = null;

  constructor({ code, folder, onNews, onEnd }: KeeperOptions) {
    const { execArgv, env } = threadOptions();
    this.#tree = startProgramTree([process.execPath, ...execArgv, fileURLToPath(code), folder], {
      // Paths in `execArgv` may be relative to our folder.
      cwd: '.',
      // Redis inherits this. From 7.2 on, it exits if its locale is not installed.
      env: { ...env, LC_ALL: 'C' },
      stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
    });
    const { child } = this.#tree;
    let stderr = '';
    child.stderr?.on('data', (chunk) => {
      stderr = `${stderr}${chunk}`.slice(-stderrCharsMax);
    });
    child.on('message', (message: FromKeeper) => {
      if (message.type === 'done') this.#requests.settle(message.number, message);
      else onNews(message);
    });
    this.#ended = new Promise<string>((resolve) => {
      child.on('error', ({ message }) => resolve(message));
      child.once('close', (exitCode, signal) => {
        const said = /^\w*Error\b.*/m.exec(stderr)?.[0] ?? stderr.trim().split('\n').at(-1);
        resolve(signal ? `it got ${signal}` : said || `it exited with code ${exitCode}`);
      });
    }).then((how) => {
      this.#ending = `the process that runs Redis has ended: ${how}`;
      this.#requests.end();
      onEnd();
    });
  }

  /** Lets this process exit even though the child process is still running. */
  unref(): void {
    this.#tree.unref();
  }

  /** @throws {LetoError} any error that the child process reports, or LETO_CLUSTER_GONE if the child has exited */
  async order(order: KeeperOrder): Promise<KeeperReply> {
    // The callback swallows the error of a closed channel, which would hide why the child has exited.
    const post = (number: number) =>
      this.#tree.child.send({ number, order } satisfies ToKeeper, () => {});
    const reply = this.#ending ? null : await this.#requests.send(post);
    if (!reply) throw new LetoError('LETO_CLUSTER_GONE', `${this.#ending}`);
    if (reply.error) throw fromErrorData(reply.error);
    return reply;
  }

  /** Asks the child process to stop its Redis servers, which only it can reap, and then kills the child. */
  async close(): Promise<void> {
    const late = setTimeout(() => this.#tree.kill(), closeMsMax);
    await this.order({ type: 'close' }).catch(() => {});
    this.#tree.kill();
    await this.#ended;
    clearTimeout(late);
  }
}
