/** The browser's client for a live cluster, over a WebSocket to the server that served this page. */

import { badOption, fromErrorData, LetoError, Listeners } from '../../../../core/base/index.ts';
import {
  type AnswerTo,
  type ClusterView,
  entryHistoryInView,
  foldTelemetry,
  type Intent,
  isEndOfCluster,
  type Question,
  type Telemetry,
  verbLineOf,
} from '../../../../core/control/index.ts';
import type { ControllerRequest } from '../../../lesson/index.ts';
import { type LineReply, timeOfDay } from '../../../picture/index.ts';
import {
  badTokenCode,
  type ConnectionOrder,
  endedCode,
  type Greeting,
  messageBytesMax,
  otherVersionCode,
  type PageRequest,
  pageProtocolVersion,
  type RequestBody,
  type ServerMessage,
} from '../../protocol.ts';
import { RelayedConnections } from './relayed-connections.ts';
import {
  blankState,
  type ShownCluster,
  type ShownState,
  type TeachingCluster,
} from './shown-cluster.ts';
import { hideToken } from './tab-token.ts';
import { Tape } from './tape.ts';

const reconnectMs = 1000;

/** The error messages for the close codes with which the server rejects this page. */
const refusals: Readonly<Partial<Record<number, string>>> = {
  [badTokenCode]: 'This address is incomplete or no longer valid.',
  [otherVersionCode]: 'This address belongs to another version of leto-cluster.',
};

const endedText = 'The cluster has ended. The timeline still shows its past.';
const silentText = 'The cluster has ended or cannot be reached. This page retries every second.';

interface Pending {
  readonly resolve: (answer: unknown) => void;
  readonly reject: (error: LetoError) => void;
}

export class LiveCluster implements ShownCluster, TeachingCluster {
  commands = new Map<string, string>();
  readonly #token: string;
  readonly #listeners = new Listeners();
  readonly #watchers = new Listeners<[telemetry: Telemetry]>();
  readonly #pending = new Map<number, Pending>();
  readonly #connections = new RelayedConnections((order) => this.#send(order));
  #socket: WebSocket | null = null;
  #requests = 0;
  #frame: number | null = null;
  /** The offset from this page's `performance.now()` to the cluster's clock. */
  #aheadMs = 0;
  /** The offset from this page's `Date.now()` to the cluster's wall clock. */
  #dateAheadMs = 0;
  /** The local time at which the cluster ended or disconnected. The displayed clocks freeze at this time. */
  #lostAt: { readonly nowMs: number; readonly dateMs: number } | null = null;
  #isPresenter = false;
  #clusters = 0;
  #tape: Tape | null = null;
  #state = blankState;

  constructor(token: string) {
    this.#token = token;
    this.#openSocket();
  }

  readonly state = () => this.#state;

  readonly subscribe = this.#listeners.subscribe;

  readonly nowMs = () => (this.#lostAt?.nowMs ?? performance.now()) + this.#aheadMs;

  readonly connect = this.#connections.connect;

  readonly timeText = timeOfDay;
  readonly dateMs = () => (this.#lostAt?.dateMs ?? Date.now()) + this.#dateAheadMs;

  /** The in-memory recording used for rewinding. Null until the first view has arrived. */
  get tape(): Tape | null {
    return this.#tape;
  }

  dispatch(intent: Intent): Promise<readonly string[]> {
    return this.#request({ type: 'act', line: verbLineOf(intent) });
  }

  /** Queries the server. After a disconnect, a log entry's history (`why`) is built from the last known state. */
  async ask<Q extends Question>(question: Q): Promise<AnswerTo<Q>> {
    const { view } = this.#state;
    if (this.#lostAt && view && question.type === 'why') {
      return entryHistoryInView(view, question.index) as AnswerTo<Q>;
    }
    return this.#request({ type: 'ask', question });
  }

  send(node: string, line: string): Promise<LineReply> {
    return this.#request({ type: 'command', node, line });
  }

  /** Sends a lesson request. Errors are ignored, because the page already reports a lost connection. */
  teach(request: ControllerRequest): void {
    this.#request({ type: 'lesson', action: request }).catch(() => {});
  }

  #openSocket(): void {
    const socket = new WebSocket(`${location.origin.replace(/^http/, 'ws')}/`);
    this.#socket = socket;
    const greeting: Greeting = { type: 'hello', version: pageProtocolVersion, token: this.#token };
    socket.onopen = () => socket.send(JSON.stringify(greeting));
    socket.onmessage = ({ data }) => this.#receive(JSON.parse(String(data)) as ServerMessage);
    socket.onclose = ({ code }) => this.#handleClose(code);
  }

  #handleClose(code: number): void {
    const refusal = refusals[code];
    const silence = code === endedCode || this.#hasEnded() ? endedText : silentText;
    this.#lose(refusal ? `${refusal} Open the one that leto-cluster printed last.` : silence);
    const error = new LetoError('LETO_CLUSTER_GONE', 'the connection to the cluster was closed');
    for (const { reject } of this.#pending.values()) reject(error);
    this.#pending.clear();
    this.#connections.loseAll('this page lost its server');
    if (!refusal && code !== endedCode) setTimeout(() => this.#openSocket(), reconnectMs);
  }

  #hasEnded(): boolean {
    return this.#state.view?.events.some(isEndOfCluster) ?? false;
  }

  /** Freezes the clocks and animations, and disables the controls, once the cluster has ended or disconnected. */
  #lose(trouble: string): void {
    this.#lostAt ??= { nowMs: performance.now(), dateMs: Date.now() };
    this.#tape?.stop();
    const view = this.#state.view && { ...this.#state.view, held: [], rates: [] };
    const controller = this.#state.lessons;
    const lessons = controller?.card
      ? { ...controller, card: { ...controller.card, isOpen: false } }
      : controller;
    this.#change({ view, lessons, trouble, mayAct: false, timersRun: false });
  }

  #receive(message: ServerMessage): void {
    switch (message.type) {
      case 'welcome':
        this.#isPresenter = message.mayAct;
        // Remove the presenter's access token from the URL. Leave a viewer's token, so that the link can be shared.
        if (message.mayAct) hideToken(this.#token);
        return;
      case 'view':
        this.#dateAheadMs = message.dateMs - Date.now();
        this.#lostAt = null;
        this.#showAfresh(message.view, message.nowMs);
        this.#record(message.view);
        this.#noticeEnd();
        return;
      case 'lessons':
        this.#change({ lessons: message.lessons });
        return;
      case 'changes':
        if (!this.#state.view) return;
        this.#showSoon(message.changes.reduce(foldTelemetry, this.#state.view), message.nowMs);
        for (const change of message.changes) this.#watchers.emit(change);
        this.#noticeEnd();
        return;
      case 'arrivals':
      case 'lost':
        this.#connections.take(message);
        return;
      case 'answer':
        this.#take(message.number)?.resolve(message.answer);
        return;
      case 'failure':
        this.#take(message.number)?.reject(fromErrorData(message.error));
        return;
    }
  }

  /** Replaces the displayed state. If `view` is of a new cluster, clears the command cache and rewind history. */
  #showAfresh(view: ClusterView, nowMs: number): void {
    const latest = this.#state.view?.events.at(-1);
    if (
      latest &&
      !view.events.some(({ order, at }) => order === latest.order && at === latest.at)
    ) {
      this.#clusters += 1;
      this.commands = new Map();
      this.#tape?.stop();
      this.#tape = null;
    }
    const course = `live ${this.#clusters}`;
    this.#aheadMs = nowMs - performance.now();
    this.#change({
      view,
      course,
      run: course,
      mayAct: this.#isPresenter,
      trouble: null,
      timersRun: true,
    });
  }

  /** Renders the view at the next animation frame. A slow device that rendered every update would fall behind. */
  #showSoon(view: ClusterView, nowMs: number): void {
    this.#aheadMs = nowMs - performance.now();
    this.#state = { ...this.#state, view };
    this.#frame ??= requestAnimationFrame(() => {
      this.#frame = null;
      this.#change({});
    });
  }

  /** Tells the user if the cluster has shut down. Skipped during lessons, where a new cluster will replace it. */
  #noticeEnd(): void {
    if (!this.#state.lessons && this.#hasEnded()) this.#lose(endedText);
  }

  /** Saves the full cluster state in the rewind history, because earlier incremental updates may have been lost. */
  #record(first: ClusterView): void {
    this.#tape ??= new Tape(
      {
        view: () => this.#state.view ?? first,
        nowMs: this.nowMs,
        watch: this.#watchers.subscribe,
      },
      this.dateMs(),
    );
    this.#tape.cut();
  }

  #take(number: number): Pending | undefined {
    const pending = this.#pending.get(number);
    this.#pending.delete(number);
    return pending;
  }

  #request<T>(request: RequestBody): Promise<T> {
    this.#requests += 1;
    const number = this.#requests;
    return new Promise((resolve, reject) => {
      this.#send({ ...request, number });
      this.#pending.set(number, { resolve: resolve as Pending['resolve'], reject });
    });
  }

  /** @throws {LetoError} if there is no connection, or the message is so long that the server would close it */
  #send(message: PageRequest | ConnectionOrder): void {
    if (this.#socket?.readyState !== WebSocket.OPEN)
      throw new LetoError('LETO_CLUSTER_GONE', 'the cluster does not answer');
    const text = JSON.stringify(message);
    if (new TextEncoder().encode(text).length > messageBytesMax)
      throw badOption(`not sent: the page sends at most ${messageBytesMax / 1024} KiB at once`);
    this.#socket.send(text);
  }

  #change(change: Partial<ShownState>): void {
    this.#state = { ...this.#state, ...change };
    this.#listeners.emit();
  }
}
