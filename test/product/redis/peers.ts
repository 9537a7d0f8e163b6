/** The two servers that the differential test compares: Redis itself, and the state machine. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { setTimeout } from 'node:timers/promises';
import { allRuleSets, latestRuleSet } from '../../../src/core/kv/rule-sets.ts';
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
  static async launch(t: CleanupScope, args: readonly string[]): Promise<RedisPeer> {
    const port = await reservePorts(1);
    const flags = [...args, '--port', String(port)];
    endWithTest(t, spawn('redis-server', flags, { stdio: 'ignore' }));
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
      replies = [...replies, ...split.replies];
      text = split.rest;
    }
    return replies;
  }
}

function encode(words: Words): string {
  return `*${words.length}\r\n${words.map((word) => `$${word.length}\r\n${word}\r\n`).join('')}`;
}

/** Returns a client with the latest rule set, less what Redis 7.2 changed if the Redis to compare with is 7.0. */
export function clientLikeRedis(is70: boolean): MachineClient {
  const rules = { ...latestRuleSet, redisVersion: '7.0.0', followsStreamsOf72: false } as const;
  return new MachineClient(is70 ? allRuleSets.with(-1, rules) : allRuleSets);
}

/** The state machine and the reply encoder, without a cluster. */
export class MachinePeer {
  #client = new MachineClient();

  /** Resets to an empty state, for a comparison with this version of Redis. */
  reset(version: string): void {
    this.#client = clientLikeRedis(version.startsWith('7.0.'));
  }

  ask(words: Words, protocol: 2 | 3): ReplyTree {
    const text = encodeReply(this.#client.run(words), protocol);
    return splitReplies(text).replies[0] as ReplyTree;
  }
}
