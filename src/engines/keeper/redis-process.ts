/** One Redis server or Sentinel child process, and a connection to it. */

import { type ChildProcess, spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { LetoError } from '../../core/base/index.ts';
import { ClientConnection, type RespReply } from '../../node/client/index.ts';
import { type Part, redisHost } from './config-files.ts';

const startMsMax = 30_000;
const retryMs = 10;
/** The reply timeout. It is practically infinite, because a paused or sleeping Redis will answer when it wakes. */
const replyMsMax = 3_600_000;

interface ProcessOptions {
  readonly program: string;
  readonly part: Part;
  readonly folder: string;
  readonly port: number;
  readonly onLine: (line: string) => void;
}

export class RedisProcess {
  /** Resolves with how the program ended, once all that it printed has been read. */
  readonly ended: Promise<string>;
  readonly #child: ChildProcess;
  readonly #port: number;
  #ending: string | null = null;
  #connection: ClientConnection | null = null;
  #lastAsk: Promise<unknown> = Promise.resolve();

  constructor({ program, part, folder, port, onLine }: ProcessOptions) {
    const words = [`${part}.conf`, ...(part === 'sentinel' ? ['--sentinel'] : [])];
    const child = spawn(program, words, { cwd: folder, stdio: ['ignore', 'pipe', 'pipe'] });
    this.#child = child;
    this.#port = port;
    let lastLine = '';
    for (const input of [child.stdout, child.stderr]) {
      createInterface({ input }).on('line', (line) => {
        lastLine = line || lastLine;
        onLine(line);
      });
    }
    this.ended = new Promise<string>((resolve) => {
      child.on('error', ({ message }) => resolve(message));
      child.on('close', (code, signal) =>
        resolve(signal ? `it got ${signal}` : `it exited with code ${code} after: ${lastLine}`),
      );
    }).then((how) => {
      this.#ending = `the ${part} has ended: ${how}`;
      return this.#ending;
    });
  }

  signal(signal: 'SIGKILL' | 'SIGSTOP' | 'SIGCONT'): void {
    this.#child.kill(signal);
  }

  /** Waits for Redis to answer PING. @throws {LetoError} LETO_NODE_STATE if it exits first; LETO_TIMED_OUT */
  async untilServing(): Promise<void> {
    const deadlineMs = performance.now() + startMsMax;
    while (performance.now() < deadlineMs) {
      const [reply] = (await this.ask([['PING']])) ?? [];
      // A server serves even if the ACL rules that it has saved refuse our PING.
      if (
        reply?.type === 'simple' ||
        (reply?.type === 'error' && /^NO(AUTH|PERM)/.test(reply.text))
      )
        return;
      if (this.#ending !== null) throw new LetoError('LETO_NODE_STATE', this.#ending);
      await sleep(retryMs);
    }
    throw new LetoError('LETO_TIMED_OUT', `Redis did not start within ${startMsMax / 1000} s`);
  }

  /** Sends commands to Redis. Resolves with null if the connection fails, as it does during a Sentinel failover. */
  ask(commands: readonly (readonly string[])[]): Promise<readonly RespReply[] | null> {
    const asked = this.#lastAsk
      .then(async () => {
        if (!this.#connection?.isOpen) {
          this.#connection = await ClientConnection.open(
            { host: redisHost, port: this.#port },
            replyMsMax,
          );
        }
        return this.#connection.askAll(commands);
      })
      .catch(() => null);
    this.#lastAsk = asked;
    return asked;
  }
}
