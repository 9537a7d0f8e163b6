/**
 * A node's HTTP server for keys, status and metrics, compatible with clients of the Go servers raftd and kvapi. Routes
 * are parsed in http-routes.ts, and responses are built in http-answer.ts.
 */

import type { IncomingMessage, Server, ServerOptions, ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import { assertPresent, type ByteString, unreachable } from '../../../core/base/index.ts';
import {
  type Address,
  formatAddress,
  type NodeSettings,
  type NodeStatus,
} from '../../../core/control/index.ts';
import { type Command, findCommand } from '../../../core/kv/index.ts';
import {
  beforeLog,
  isCaughtUp,
  isMember,
  type NodeId,
  ownHealthProblem,
  type RaftState,
  type ReadMode,
} from '../../../core/raft/index.ts';
import type { Outcome } from '../../../core/replica/index.ts';
import { listen, readDescriptorsMax } from '../../platform/index.ts';
import { paceHandshakes, toTlsServerOptions } from '../../transport/index.ts';
import { leaderWithAddress } from '../forward/known-leader.ts';
import type { NodeContext } from '../node-context.ts';
import type { NodeClient, RequestOrigin } from '../node-request.ts';
import { ClientPort } from '../sockets/client-port.ts';
import { ConnectionTurns } from '../sockets/connection-turns.ts';
import { keepReserve } from '../sockets/descriptors.ts';
import { PacedInput } from '../sockets/paced-input.ts';
import { ConnectionLimiter } from './connection-limiter.ts';
import { untilHandedOver } from './hand-over.ts';
import {
  type HttpAnswer,
  leaderWithoutHttpAnswer,
  metricsAnswer,
  noLeaderAnswer,
  notLeaderAnswer,
  sendAnswer,
  statusAnswer,
  textAnswer,
  toHttpAnswer,
} from './http-answer.ts';
import { withBody } from './http-bodies.ts';
import {
  type HttpScheme,
  loginOf,
  refuseDenied,
  refuseForeign,
  refuseOnceConfirmed,
} from './http-guard.ts';
import { findRoute, type HttpRoute } from './http-routes.ts';
import type { HttpModules } from './load-http.ts';

/** The HTTP parser is fed this many bytes at a time (about 30 tiny requests), so that it cannot delay heartbeats. */
const parsedBytesMax = 1024;

interface HttpServerOptions {
  readonly modules: HttpModules;
  /** The port to listen on; 0 takes any free port. */
  readonly port: number;
  status(): NodeStatus;
  /** Returns the metrics of this node in the text format of Prometheus. */
  metrics(): Promise<string>;
}

export const httpLimits = {
  /** The connection limit. When it is reached, connections that have sent no request are closed to admit new ones. */
  connectionsMax: 1000,
  /** The most unanswered requests on one connection; a connection with more is closed. */
  pipelineMax: 128,
  /** The size limit for the request line and headers. Keys are part of the URL, so it limits them too. */
  headerBytesMax: 64 * 1024,
  /** The time in which all headers must arrive. */
  headersMsMax: 10_000,
  /** The time in which the whole request must arrive. */
  requestMsMax: 60_000,
  /** How often `headersMsMax` and `requestMsMax` are checked. */
  timeoutCheckIntervalMs: 1000,
  /** The time that a connection may be idle between two requests. */
  idleMsMax: 30_000,
  /** The time in which a client must read some of its answer, or its connection is closed. */
  stallMsMax: 30_000,
};

/** The unanswered requests of one connection. */
interface Pipeline {
  last: Promise<void>;
  length: number;
}

export class HttpServer extends ClientPort<Server> {
  /** The addresses at which the members, including this node, serve HTTP. */
  readonly addresses = new Map<NodeId, Address>();
  readonly #node: NodeContext;
  readonly #options: HttpServerOptions;
  readonly #limits: typeof httpLimits;
  readonly #pipelines = new WeakMap<Socket, Pipeline>();
  /** True if this node was the last known leader. HTTP redirects then wait for the leadership handover to finish. */
  #hasLed = false;

  constructor(node: NodeContext, options: HttpServerOptions, limits = httpLimits) {
    const server = createHttpServer(options.modules, node.settings, {
      maxHeaderSize: limits.headerBytesMax,
      headersTimeout: limits.headersMsMax,
      requestTimeout: limits.requestMsMax,
      connectionsCheckingInterval: limits.timeoutCheckIntervalMs,
      keepAliveTimeout: limits.idleMsMax,
    });
    super(server, node.settings);
    this.#node = node;
    this.#options = options;
    this.#limits = limits;
    const limiter = new ConnectionLimiter(limits.connectionsMax);
    // `connectionsMax` counts established connections. Allow as many again for TLS handshakes in progress.
    this.server.maxConnections = 2 * limits.connectionsMax;
    // Keep file descriptors free for storage and peers. HTTP may use a few more than the Redis port may, so that health
    // probes still get through when Redis clients have taken all they can.
    keepReserve(this.server, readDescriptorsMax());
    const turns = new ConnectionTurns(() => performance.now());
    const ready = node.settings.tls ? 'secureConnection' : 'connection';
    this.server.on(ready, (socket: Socket) => {
      limiter.take(socket);
      if (!socket.destroyed) new PacedInput(socket, turns, parsedBytesMax);
    });
    const receive = (incoming: IncomingMessage, response: ServerResponse) => {
      limiter.markActive(incoming.socket);
      this.#receive(incoming, response);
    };
    this.server.on('request', receive);
    // A client that sends Expect: 100-continue gets its 100 only when its body is wanted.
    this.server.on('checkContinue', receive);
  }

  /**
   * Starts listening, and returns the port number.
   * @throws {LetoError} LETO_PORT_TAKEN, or LETO_BAD_OPTION when the address cannot be listened on
   */
  async listen(): Promise<number> {
    const { id, httpHost: host, portFlags } = this.#node.settings;
    const port = await listen(this.server, {
      host,
      port: this.#options.port,
      flag: portFlags.http,
    });
    this.addresses.set(id, { host: this.#advertisedHost, port });
    return port;
  }

  override async close(): Promise<void> {
    this.stopListening();
    this.server.closeAllConnections();
    await super.close();
  }

  /** Serves the pipelined requests of a connection one after another, in their order. */
  #receive(incoming: IncomingMessage, response: ServerResponse): void {
    const { socket } = incoming;
    const pipeline = this.#pipelines.getOrInsertComputed(socket, () => ({
      last: Promise.resolve(),
      length: 0,
    }));
    pipeline.length += 1;
    if (pipeline.length > this.#limits.pipelineMax) socket.destroy();
    pipeline.last = pipeline.last.then(async () => {
      await this.#serve(incoming, response);
      pipeline.length -= 1;
    });
  }

  /** Handles one HTTP request and sends the response, unless the client has disconnected. */
  async #serve(incoming: IncomingMessage, response: ServerResponse): Promise<void> {
    const { socket } = incoming;
    if (socket.destroyed) return;
    const answer = await this.#answer(incoming, response);
    if (!answer || socket.destroyed) return;
    incoming.resume();
    response.setTimeout(this.#limits.stallMsMax);
    await sendAnswer(response, answer);
  }

  /** Authorizes and runs an HTTP request. Resolves to the response, or to null if the client disconnects early. */
  async #answer(incoming: IncomingMessage, response: ServerResponse): Promise<HttpAnswer | null> {
    const { method = '', url = '', headers } = incoming;
    this.#hasLed = this.#raft.leadership !== null || (this.#hasLed && this.#raft.leaderId === null);
    const route = findRoute(method, url);
    const foreign = this.#refuseForeign(incoming, route);
    if (foreign) return foreign;
    if (isProbe(route)) return this.#runRoute(route, incoming);
    const { access } = this.#node;
    const login = await loginOf(incoming, access.logins);
    if ('status' in login) return login;
    const refusal = await refuseOnceConfirmed(access, login, route);
    if (refusal) return refusal;
    // The rules may change while a read waits for this node to catch up, while a body arrives, or during CLIENT PAUSE.
    const refuseNow = () => refuseDenied(access, login, route);
    if (route.type === 'get') {
      const answer = await this.#runRoute(route, incoming);
      return refuseNow() ?? answer;
    }
    if (route.type !== 'set' || route.value !== null)
      return this.#runRoute(route, incoming, refuseNow);
    if (!this.#raft.leadership) return this.#notLeader(url);
    if (headers.expect !== undefined) response.writeContinue();
    try {
      return await withBody(
        this.#node.clientMemory,
        incoming,
        async (value) => refuseNow() ?? this.#runRoute({ ...route, value }, incoming, refuseNow),
      );
    } catch (error) {
      if (incoming.socket.destroyed) return null;
      throw error;
    }
  }

  #refuseForeign(incoming: IncomingMessage, route: HttpRoute): HttpAnswer | null {
    // A password or TLS protects against DNS rebinding. The attacker's web page does not know the password, and the
    // attacker's host name is not in this node's certificate.
    const isProtected = !this.#node.access.logins.isOpen || this.#scheme === 'https';
    return refuseForeign(incoming, {
      scheme: this.#scheme,
      ownHosts: [this.#node.settings.httpHost, this.#advertisedHost],
      isHarmless: isProbe(route) || (route.type === 'metrics' && isProtected),
    });
  }

  async #runRoute(
    route: HttpRoute,
    incoming: IncomingMessage,
    refuseNow?: () => HttpAnswer | null,
  ): Promise<HttpAnswer | null> {
    switch (route.type) {
      case 'get': {
        const readMode = route.isRelaxed ? 'local' : this.#node.settings.reads;
        return this.#runCommand('get', [route.key], incoming, refuseNow, readMode);
      }
      case 'set':
        return this.#runCommand('set', [route.key, route.value ?? ''], incoming, refuseNow);
      case 'delete':
        return this.#runCommand('del', [route.key], incoming, refuseNow);
      case 'status':
        return statusAnswer(this.#options.status());
      case 'healthz':
        return this.#raft.leaderId === null ? unhealthy : healthy;
      case 'readyz':
        return readinessOf(this.#raft);
      case 'metrics':
        return metricsAnswer(await this.#options.metrics());
      case 'none':
        return route.answer;
      default:
        return unreachable(route);
    }
  }

  /** Runs a Redis command for an HTTP request. Resolves to null if the client disconnects before it can run. */
  async #runCommand(
    name: string,
    args: readonly ByteString[],
    incoming: IncomingMessage,
    refuseNow?: () => HttpAnswer | null,
    readMode: ReadMode = this.#node.settings.reads,
  ): Promise<HttpAnswer | null> {
    const client = {
      lastWriteIndex: beforeLog,
      readMode,
      port: incoming.socket.remotePort ?? 0,
    };
    const spec = assertPresent(findCommand(name), `there is no command ${name}`);
    const command = { spec, args };
    const { clientPause } = this.#node;
    const submit = async () => refuseNow?.() ?? this.#submit(command, client);
    const outcome = await clientPause.run(command, incoming.socket, submit);
    if (!outcome || 'status' in outcome) return outcome;
    return outcome.type === 'notLeader'
      ? this.#notLeader(incoming.url ?? '')
      : toHttpAnswer(outcome);
  }

  #submit(command: Command, client: NodeClient): Promise<Outcome> {
    // `proceed` resumes a client's pipeline. HTTP does not need it: sending a response starts the next request.
    const origin: RequestOrigin = { proceed: () => {} };
    return new Promise((resolve) => {
      this.#node.submit({ command, client, origin, session: null, handleOutcome: resolve });
    });
  }

  async #notLeader(url: string): Promise<HttpAnswer> {
    if (this.#hasLed) await untilHandedOver(this.#raft);
    const { settings } = this.#node;
    const { leaderId } = this.#raft;
    const leader = leaderWithAddress(leaderId, this.addresses);
    if (leader) return notLeaderAnswer(`${this.#scheme}://${formatAddress(leader.address)}${url}`);
    return leaderId === null
      ? noLeaderAnswer
      : leaderWithoutHttpAnswer(leaderId, settings.portFlags.http);
  }

  get #scheme(): HttpScheme {
    return this.#node.settings.tls ? 'https' : 'http';
  }

  /** The host at which clients reach this node, and so an allowed Host header. */
  get #advertisedHost(): string {
    const { httpHost, advertised } = this.#node.settings;
    return advertised?.httpHost ?? httpHost;
  }

  get #raft() {
    return this.#node.replica.raftState;
  }
}

function createHttpServer(
  { http, https }: HttpModules,
  { tls }: Pick<NodeSettings, 'tls'>,
  options: ServerOptions,
): Server {
  if (!tls) return http.createServer(options);
  return paceHandshakes(https.createServer({ ...options, ...toTlsServerOptions(tls) }));
}

/** Health probes skip authentication: service managers send no password, and the responses reveal no secrets. */
function isProbe({ type }: HttpRoute): boolean {
  return type === 'healthz' || type === 'readyz';
}

/** Answers /readyz. A node that is still catching up may not have reached the entry that makes it a member. */
function readinessOf(raft: RaftState): HttpAnswer {
  if (raft.leaderId === null || !isCaughtUp(raft)) return notReady.behind;
  if (!isMember(raft.configuration, raft.id)) return noMember;
  const problem = ownHealthProblem(raft);
  return problem === null ? ready : notReady[problem];
}

const noMember = textAnswer(503, 'not a member of the cluster');
const ready = textAnswer(200, 'ok');
const notReady = {
  behind: textAnswer(503, 'not caught up with a leader yet'),
  outOfTouch: textAnswer(503, 'out of touch with the leader or the majority'),
  slowDisk: textAnswer(503, 'the disk does not complete writes in time'),
};
const healthy = textAnswer(200, 'ok');
const unhealthy = textAnswer(503, 'no leader');
