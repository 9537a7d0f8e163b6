/** The two servers that the differential test compares: Redis itself, and the state machine. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { setTimeout } from 'node:timers/promises';
import type { Reply } from '../../../src/core/base/index.ts';
import { encodeReply } from '../../../src/node/resp/index.ts';
import { MachineClient } from '../../core/kv/transcript.ts';
import { reservePorts } from '../../helpers/ports.ts';
import { type CleanupScope, endWithTest } from '../../helpers/resources.ts';
import { type ReplyTree, sentText, splitReplies } from './reply-text.ts';

type Words = readonly string[];

/** A connection to a redis-server that belongs to the test. */
export class RedisPeer {
  readonly #socket: Socket;

  private constructor(socket: Socket) {
    this.#socket = socket;
  }

  /** Connects to a server that is already running: one of our nodes, or Redis. */
  static async connect(t: CleanupScope, port: number): Promise<RedisPeer> {
    const socket = endWithTest(t, connect(port, '127.0.0.1'));
    await once(socket, 'connect');
    return new RedisPeer(socket);
  }

  static start(t: CleanupScope, ...more: readonly string[]): Promise<RedisPeer> {
    return RedisPeer.launch(t, ['--save', '', '--appendonly', 'no', ...more]);
  }

  /** Starts redis-server with only these arguments and a free port. */
  static async launch(
    t: CleanupScope,
    args: readonly string[],
    env = process.env,
  ): Promise<RedisPeer> {
    const port = await reservePorts(1);
    const flags = [...args, '--port', String(port)];
    endWithTest(t, spawn('redis-server', flags, { stdio: 'ignore', env }));
    for (;;) {
      const socket = connect(port, '127.0.0.1');
      try {
        await once(socket, 'connect');
        return new RedisPeer(endWithTest(t, socket));
      } catch {
        await setTimeout(20);
      }
    }
  }

  get port(): number {
    return this.#socket.remotePort ?? 0;
  }

  /** Opens another connection to the same server. */
  async another(t: CleanupScope): Promise<RedisPeer> {
    const socket = endWithTest(t, connect(this.port, '127.0.0.1'));
    await once(socket, 'connect');
    return new RedisPeer(socket);
  }

  async version(): Promise<string> {
    const [info] = await this.ask([['info', 'server']]);
    return /redis_version:([0-9.]+)/.exec(JSON.stringify(info))?.[1] ?? '';
  }

  /** Sends the commands as a pipeline, and returns one reply for each. */
  ask(commands: readonly Words[]): Promise<ReplyTree[]> {
    return this.#converse(commands, (replies) => replies.length >= commands.length);
  }

  /** Sends one command, and returns the bytes of its reply. */
  async askText(words: Words): Promise<string> {
    return (await this.ask([words])).map(sentText).join('');
  }

  /**
   * Sends the commands as a pipeline, and returns the replies received once one matches `isLast`.
   */
  until(commands: readonly Words[], isLast: (reply: ReplyTree) => boolean): Promise<ReplyTree[]> {
    return this.#converse(commands, (replies) => replies.some(isLast));
  }

  async #converse(
    commands: readonly Words[],
    isOver: (replies: readonly ReplyTree[]) => boolean,
  ): Promise<ReplyTree[]> {
    this.#socket.write(commands.map(encode).join(''), 'latin1');
    let text = '';
    let replies: ReplyTree[] = [];
    while (!isOver(replies)) {
      const [chunk] = (await once(this.#socket, 'data')) as [Buffer];
      text += chunk.toString('latin1');
      const split = splitReplies(text);
      replies = replies.concat(split.replies);
      text = split.rest;
    }
    return replies;
  }
}

function encode(words: Words): string {
  return `*${words.length}\r\n${words.map((word) => `$${word.length}\r\n${word}\r\n`).join('')}`;
}

/** The state machine and the reply encoder, without a cluster. */
export class MachinePeer {
  readonly #client = new MachineClient();

  ask(words: Words, protocol: 2 | 3): ReplyTree {
    return treeOf(this.#client.run(words), protocol);
  }
}

export function treeOf(reply: Reply, protocol: 2 | 3): ReplyTree {
  return splitReplies(encodeReply(reply, protocol)).replies[0] as ReplyTree;
}
