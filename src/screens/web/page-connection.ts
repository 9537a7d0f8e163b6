/** The server side of one page's WebSocket: checks its token, then answers its requests. */

import type { WebSocket } from 'ws';
import { toErrorData, unreachable } from '../../core/base/index.ts';
import {
  type ClientLine,
  type ClusterHandle,
  type Connect,
  checkSupported,
  readClientLine,
  stateError,
} from '../../core/control/index.ts';
import type { LineReply } from '../picture/index.ts';
import { encode } from './broadcast.ts';
import type { ClassLessons, Classroom } from './classroom.ts';
import { NodeConnections } from './node-connections.ts';
import {
  badTokenCode,
  otherVersionCode,
  type PageRequest,
  pageProtocolVersion,
  type ServerMessage,
} from './protocol.ts';
import { readGreeting, readIntent, readRequest } from './read-request.ts';
import type { WebTokens } from './web-tokens.ts';

/** How long a page may take to send its token. */
export const greetingMsMax = 5000;
/** Pings detect dead connections, such as those of phones that went to sleep or left the network. */
const pingIntervalMs = 30_000;
/**
 * The maximum number of requests of one kind in flight per page. Each kind has its own count, because those that wait
 * for stopped time must not lock out the one that resumes it.
 */
const requestsMax = 32;
/** A command line's connection ends when its page has more bytes than this to read. */
const unreadRepliesBytesMax = 16 * 1024 ** 2;
/** The WebSocket close code for a malformed message. */
const protocolErrorCode = 1008;

/** The cluster and services that handle the pages' requests. */
export interface PageBackend {
  readonly cluster: ClusterHandle;
  /** Opens the connections of a page's command line. */
  readonly connect: Connect;
  /** Sends the commands of buttons and background writes, each line on a connection of its own. */
  readonly sendCommand: (line: ClientLine) => Promise<LineReply>;
  readonly lessons?: ClassLessons;
}

interface PageConnectionOptions {
  readonly backend: PageBackend;
  readonly tokens: WebTokens;
  readonly classroom: Classroom | null;
  /** Called once when the page has given a valid token. */
  readonly onWelcome: (socket: WebSocket) => void;
}

export class PageConnection {
  readonly #socket: WebSocket;
  readonly #options: PageConnectionOptions;
  #right: 'act' | 'look' | null = null;
  readonly #connections: NodeConnections;
  readonly #pending = new Map<string, number>();
  #hasAnsweredPing = true;

  constructor(socket: WebSocket, options: PageConnectionOptions) {
    this.#socket = socket;
    this.#options = options;
    this.#connections = new NodeConnections({
      cluster: options.backend.cluster,
      connect: (node, listener) => {
        this.#checkMayAct();
        return options.backend.connect(node, listener);
      },
      tell: (news) => this.#send(news),
      isSlow: () => socket.bufferedAmount > unreadRepliesBytesMax,
    });
    const timer = setTimeout(() => {
      if (this.#right === null) socket.close(badTokenCode, 'no token was sent');
    }, greetingMsMax);
    const pings = setInterval(() => this.#ping(), pingIntervalMs);
    socket.once('close', () => {
      clearTimeout(timer);
      clearInterval(pings);
      this.#connections.close();
    });
    socket.on('pong', () => {
      this.#hasAnsweredPing = true;
    });
    socket.on('error', () => socket.terminate());
    socket.on('message', (data) => this.#receive(String(data)));
  }

  #ping(): void {
    if (this.#hasAnsweredPing) this.#socket.ping();
    else this.#socket.terminate();
    this.#hasAnsweredPing = false;
  }

  #receive(text: string): void {
    if (this.#right === null) {
      this.#greet(text);
      return;
    }
    const request = readRequest(text);
    if (!request) this.#socket.close(protocolErrorCode, 'this is not a request');
    else if ('connection' in request) this.#connections.take(request);
    else void this.#answer(request);
  }

  #greet(text: string): void {
    const { classroom, tokens, onWelcome } = this.#options;
    const greeting = readGreeting(text);
    if (greeting && greeting.version !== pageProtocolVersion) {
      this.#socket.close(otherVersionCode, `this server speaks version ${pageProtocolVersion}`);
      return;
    }
    this.#right = tokens.rightOf(greeting?.token ?? '');
    if (this.#right === null) {
      this.#socket.close(badTokenCode, 'the token is not valid');
      return;
    }
    const mayAct = this.#right === 'act';
    this.#send({ type: 'welcome', mayAct });
    classroom?.add(this.#socket, mayAct);
    onWelcome(this.#socket);
  }

  async #answer(request: PageRequest): Promise<void> {
    const { number } = request;
    try {
      this.#send({ type: 'answer', number, answer: await this.#counted(request) });
    } catch (error) {
      this.#send({ type: 'failure', number, error: toErrorData(error) });
    }
  }

  async #counted(request: PageRequest) {
    const isAction = request.type === 'act' && this.#right === 'act';
    const kind = isAction ? readIntent(request.line).type : request.type;
    const count = (step: number) => this.#pending.set(kind, (this.#pending.get(kind) ?? 0) + step);
    if (this.#pending.get(kind) === requestsMax)
      throw stateError(`not sent: ${requestsMax} requests like this one are waiting for an answer`);
    count(1);
    try {
      return await this.#carryOut(request);
    } finally {
      count(-1);
    }
  }

  #checkMayAct(): void {
    if (this.#right !== 'act') throw stateError('this page only looks');
  }

  async #carryOut(request: PageRequest) {
    const { backend, classroom } = this.#options;
    if (request.type === 'ask') return backend.cluster.ask(request.question);
    const lessonRequest = request.type === 'lesson' ? request.action : null;
    if (classroom && (lessonRequest?.type === 'join' || lessonRequest?.type === 'vote')) {
      classroom.take(this.#socket, lessonRequest);
      return [];
    }
    this.#checkMayAct();
    switch (request.type) {
      case 'act': {
        const intent = readIntent(request.line);
        checkSupported(backend.cluster.view(), intent.type);
        return backend.cluster.dispatch(intent);
      }
      case 'command':
        return backend.sendCommand(
          readClientLine(request.line, request.node, backend.cluster.view()),
        );
      case 'lesson':
        backend.lessons?.take(request.action);
        return [];
      default:
        return unreachable(request);
    }
  }

  #send(message: ServerMessage): void {
    this.#socket.send(encode(message), { binary: false });
  }
}
