/** A connection for commands that someone types: they may block for ever, subscribe, or follow unanswered ones. */

import type { Socket } from 'node:net';
import { type ByteString, thrownMessage } from '../../core/base/index.ts';
import {
  type Arrival,
  type ClientLine,
  type ConnectionListener,
  type LineConnection,
  sendLimits,
} from '../../core/control/index.ts';
import { dial, type Endpoint, type RespReply } from './client-connection.ts';
import { type Credentials, logIn } from './log-in.ts';
import { ReplyMatcher } from './reply-matcher.ts';
import { explainRefusal, tools } from './tools.ts';

type Commands = ClientLine['commands'];

/** Room for the largest line behind another such line. */
const unansweredMax = 2 * sendLimits.commandsMax;

export class TypedConnection implements LineConnection {
  readonly #matcher = new ReplyMatcher();
  #listener: ConnectionListener | null;
  #socket: Socket | null = null;
  /** Writes to the node. Null until the login is over, and until then the commands wait in `#early`. */
  #write: ((commands: Commands) => void) | null = null;
  readonly #early: Commands[] = [];
  #onLogin: ((reply: RespReply) => void) | null = null;
  /** The login that a refusal concerns. Null once the user has typed another. */
  #login: Credentials | null;

  /** `find` returns where the node is, or throws why it cannot be reached. */
  constructor(find: () => Promise<Endpoint>, login: Credentials, listener: ConnectionListener) {
    this.#listener = listener;
    this.#login = login;
    this.#open(find, login).catch((error) => this.#lose(thrownMessage(error)));
  }

  send({ commands }: ClientLine): void {
    const unsentBytes = this.#socket?.writableLength ?? 0;
    if (this.#matcher.unanswered > unansweredMax || unsentBytes > sendLimits.sentBytesMax) {
      this.#socket?.destroy();
      queueMicrotask(() => this.#lose('too many commands were waiting'));
      return;
    }
    for (const words of commands) this.#matcher.expect(words);
    if (commands.some(([name = '']) => /^(auth|hello|reset)$/i.test(name))) this.#login = null;
    if (this.#write) this.#write(commands);
    else this.#early.push(commands);
  }

  close(): void {
    this.#listener = null;
    this.#socket?.destroy();
  }

  async #open(find: () => Promise<Endpoint>, login: Credentials): Promise<void> {
    // Loaded lazily: the module imports the whole state machine, which most CLI subcommands do not need.
    const [endpoint, resp] = await Promise.all([find(), import('../resp/index.ts')]);
    if (!this.#listener) return;
    const { socket, opened } = dial(endpoint);
    this.#socket = socket.unref();
    const decoder = new resp.ReplyDecoder();
    socket.on('error', (error) => this.#lose(thrownMessage(error)));
    socket.on('close', () => this.#lose('closed by the node'));
    socket.on('data', (chunk: Buffer) => {
      try {
        this.#take(decoder.decode(chunk));
      } catch (error) {
        this.#lose(thrownMessage(error));
      }
    });
    await opened;
    const write = (commands: Commands) =>
      void socket.write(commands.map(resp.encodeRequest).join(''), 'latin1');
    const reply = await logIn(login, (words: readonly ByteString[]) => {
      write([words]);
      return new Promise((resolve) => {
        this.#onLogin = resolve;
      });
    });
    // After a named user was refused, the commands could run as the default user. If that one was refused, they may
    // begin with an AUTH of their own.
    if (login.user && reply?.type === 'error')
      throw new Error(explainRefusal(reply.text, login, tools.commandLine) ?? reply.text);
    this.#write = write;
    this.#early.splice(0).forEach(write);
  }

  #take(replies: RespReply[]): void {
    const [first] = replies;
    if (first && this.#onLogin) {
      this.#onLogin(first);
      this.#onLogin = null;
      return;
    }
    const arrivals = replies.map(
      (reply): Arrival => ({ kind: this.#matcher.kindOf(reply), reply: this.#explained(reply) }),
    );
    if (arrivals.length > 0) this.#listener?.onArrivals(arrivals);
  }

  #explained(reply: RespReply): RespReply {
    if (reply.type !== 'error' || !this.#login) return reply;
    const text = explainRefusal(reply.text, this.#login, tools.commandLine);
    return text === null ? reply : { ...reply, text };
  }

  #lose(why: string): void {
    const listener = this.#listener;
    this.close();
    listener?.onLost(why, this.#write !== null);
  }
}
