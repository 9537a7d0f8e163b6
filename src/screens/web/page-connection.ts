/** The server side of one page's WebSocket: checks its token, then answers its requests. */

import type { WebSocket } from 'ws';
import { toErrorData, unreachable } from '../../core/base/index.ts';
import {
  type ClientLine,
  type ClusterHandle,
  checkSupported,
  readClientLine,
  stateError,
} from '../../core/control/index.ts';
import type { LineReply } from '../picture/index.ts';
import { encode } from './broadcast.ts';
import type { ClassLessons, Classroom } from './classroom.ts';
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
/** The maximum number of requests in flight per page. */
const requestsMax = 32;
/** The WebSocket close code for a malformed message. */
const protocolErrorCode = 1008;

/** The cluster and services that handle the pages' requests. */
export interface PageBackend {
  readonly cluster: ClusterHandle;
  /** Sends typed Redis commands to the RESP port of `line.node`. */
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
  #pending = 0;
  #hasAnsweredPing = true;

  constructor(socket: WebSocket, options: PageConnectionOptions) {
    this.#socket = socket;
    this.#options = options;
    const timer = setTimeout(() => {
      if (this.#right === null) socket.close(badTokenCode, 'no token was sent');
    }, greetingMsMax);
    const pings = setInterval(() => this.#ping(), pingIntervalMs);
    socket.once('close', () => {
      clearTimeout(timer);
      clearInterval(pings);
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
    this.#pending += 1;
    try {
      if (this.#pending > requestsMax) throw stateError('too many requests at once');
      this.#send({ type: 'answer', number, answer: await this.#carryOut(request) });
    } catch (error) {
      this.#send({ type: 'failure', number, error: toErrorData(error) });
    } finally {
      this.#pending -= 1;
    }
  }

  async #carryOut(request: PageRequest) {
    const { backend, classroom } = this.#options;
    if (request.type === 'ask') return backend.cluster.ask(request.question);
    const lessonRequest = request.type === 'lesson' ? request.action : null;
    if (classroom && (lessonRequest?.type === 'join' || lessonRequest?.type === 'vote')) {
      classroom.take(this.#socket, lessonRequest);
      return [];
    }
    if (this.#right !== 'act') throw stateError('this page only looks');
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
