/**
 * A handle to the keeper, the child process that runs the Redis servers. A separate process keeps Redis working while
 * this one blocks, mocks its timers or is suspended. The keeper and its children exit with us, even after SIGKILL.
 */

import { fileURLToPath } from 'node:url';
import { fromErrorData, LetoError } from '../../../core/base/index.js';
import type {
  FromKeeper,
  KeeperNews,
  KeeperOrder,
  KeeperReply,
  ToKeeper,
} from '../../../core/control/index.js';
import { type ProgramTree, startProgramTree } from '../../../node/platform/index.js';
import { PendingRequests } from '../threads/pending-requests.js';

const closeMsMax = 5000;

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
  #hasEnded = false;

  constructor({ code, folder, onNews, onEnd }: KeeperOptions) {
    this.#tree = startProgramTree([process.execPath, fileURLToPath(code)], {
      cwd: folder,
      stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
    });
    const { child } = this.#tree;
    child.on('message', (message: FromKeeper) => {
      if (message.type === 'done') this.#requests.settle(message.number, message);
      else onNews(message);
    });
    this.#ended = new Promise<unknown>((resolve) => {
      child.once('exit', resolve).on('error', resolve);
    }).then(() => {
      this.#hasEnded = true;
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
    const post = (number: number) => this.#tree.child.send({ number, order } satisfies ToKeeper);
    const reply = this.#hasEnded ? null : await this.#requests.send(post);
    if (!reply) throw new LetoError('LETO_CLUSTER_GONE', 'the Redis servers have ended');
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
