/**
 * The keeper as its engine sees it. It is a process of its own, so that Redis goes on while this one blocks, mocks its
 * timers or is suspended. It and all that it starts end with this process, even after SIGKILL.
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
  /** Called when the keeper has ended, and Redis with it. */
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

  /** Lets this process end while the keeper runs. */
  unref(): void {
    this.#tree.unref();
  }

  /** @throws {LetoError} what the keeper answers; LETO_CLUSTER_GONE when it has ended */
  async order(order: KeeperOrder): Promise<KeeperReply> {
    const post = (number: number) => this.#tree.child.send({ number, order } satisfies ToKeeper);
    const reply = this.#hasEnded ? null : await this.#requests.send(post);
    if (!reply) throw new LetoError('LETO_CLUSTER_GONE', 'the Redis servers have ended');
    if (reply.error) throw fromErrorData(reply.error);
    return reply;
  }

  /** The keeper ends the servers first, because only their parent can wait for them. */
  async close(): Promise<void> {
    const late = setTimeout(() => this.#tree.kill(), closeMsMax);
    await this.order({ type: 'close' }).catch(() => {});
    this.#tree.kill();
    await this.#ended;
    clearTimeout(late);
  }
}
