/**
 * The requests of Redis clients, from their arrival at a node to their reply. By default the lab passes a request
 * at a follower to the leader. The lab has no sessions, so a write is handed to a node's program at most once.
 */

import {
  bulkReply,
  errorReply,
  nullReply,
  okReply,
  type Reply,
  toUtf8,
} from '../../../core/base/index.ts';
import {
  type ClientReplyBody,
  type LabMoment,
  type LabNodeState,
  type LabTurn,
  labHeartbeatMs,
  type RequestStep,
} from '../../harness/index.ts';
import { liveLimits } from './live-limits.ts';

export interface Routes {
  readonly moment: LabMoment;
  /** False if each request goes to the client's own node, whose program may forward it. */
  readonly proxies: boolean;
  isPaused(node: string): boolean;
  connects(one: string, other: string): boolean;
}

interface Waiting {
  /** The original request. `asked.node` is the node that the client is connected to. */
  readonly asked: RequestStep;
  readonly answer: (reply: Reply) => void;
  /** When the request times out. It is not set on arrival, when an idle cluster's clock may be out of date. */
  deadlineMs: number | null;
  notBeforeMs: number;
  sent: { readonly node: string; readonly term: number; readonly client: string } | null;
  reply: ClientReplyBody | null;
}

const busy = errorReply(
  'BUSY too many requests are waiting for a quorum; this one will not happen; try again',
);

export class LiveRequests {
  readonly #waiting = new Set<Waiting>();
  readonly #onLeft: (client: string) => void;
  /** The total size of all keys and values sent to nodes so far. No node's Raft log can hold more than this. */
  #sentBytes = 0;

  /** `onLeft` is called with a request's client id when the request stops waiting for the leader's reply. */
  constructor(onLeft: (client: string) => void) {
    this.#onLeft = onLeft;
  }

  add(asked: RequestStep, answer: (reply: Reply) => void): void {
    const request = { asked, answer, deadlineMs: null, notBeforeMs: 0, sent: null, reply: null };
    if (this.#waiting.size < liveLimits.requestsMax) this.#waiting.add(request);
    else answer(busy);
  }

  /** Returns the earliest time at which a request can be sent or times out. Infinity if none is pending. */
  dueAtMs(routes: Routes): number {
    const times = [...this.#waiting].map((request) => {
      const deadlineMs = request.deadlineMs ?? 0;
      const isSendable = !request.sent && receiverFor(request.asked.node, routes);
      return isSendable ? Math.min(request.notBeforeMs, deadlineMs) : deadlineMs;
    });
    return Math.max(routes.moment.nowMs, Math.min(...times));
  }

  /** Returns the oldest request that can be sent to a leader. Call `onSent` after the leader has processed it. */
  next(routes: Routes): { step: RequestStep; onSent(turn: LabTurn): void } | null {
    for (const request of this.#waiting) {
      if (request.sent || request.notBeforeMs > routes.moment.nowMs) continue;
      const leader = receiverFor(request.asked.node, routes);
      if (!leader) continue;
      const refusal = this.#takeRoom(request.asked, leader);
      if (refusal) {
        this.#end(request, refusal);
        continue;
      }
      const onSent = ({ input }: LabTurn) => {
        request.sent = { node: leader.id, term: leader.currentTerm, client: input.src };
      };
      return { step: { ...request.asked, node: leader.id }, onSent };
    }
    return null;
  }

  /** Replies to each request that has failed, timed out or been answered. `turns` holds the nodes' latest output. */
  settle(turns: readonly LabTurn[], routes: Routes): void {
    for (const request of this.#waiting) {
      request.deadlineMs ??= routes.moment.nowMs + liveLimits.replyMsMax;
      const { sent } = request;
      request.reply ??= sent && replyTo(sent.client, turns);
      const reply = decide(request, routes, routes.moment.nowMs >= request.deadlineMs);
      if (sent && (reply || !request.sent)) this.#onLeft(sent.client);
      if (reply) this.#end(request, reply);
    }
  }

  /**
   * Reserves Raft log space for a request, or returns an OOM error. GETs also go through the log, so SETs are rejected
   * once it is half full, to leave room for reads.
   */
  #takeRoom(asked: RequestStep, leader: LabNodeState): Reply | null {
    const share = asked.type === 'set' ? 0.5 : 1;
    const [entriesMax, bytesMax] = [liveLimits.logEntriesMax, liveLimits.logBytesMax];
    const bytes = JSON.stringify([asked.key, asked.type === 'set' ? asked.value : '']).length;
    if (leader.log.length < share * entriesMax && this.#sentBytes + bytes <= share * bytesMax) {
      this.#sentBytes += bytes;
      return null;
    }
    const limit = `${share * entriesMax} entries or ${(share * bytesMax) / 1024} KiB`;
    return errorReply(
      `OOM the log is full: the lab has no snapshots, so ${asked.type.toUpperCase()} ends at ${limit}; start lab up again`,
    );
  }

  #end(request: Waiting, reply: Reply): void {
    this.#waiting.delete(request);
    request.answer(reply);
  }
}

function replyTo(client: string, turns: readonly LabTurn[]): ClientReplyBody | null {
  const reply = turns.flatMap(({ sent }) => sent).find(({ dest }) => dest === client)?.body;
  return reply?.type === 'ClientReply' ? reply : null;
}

function nodeIn({ moment }: Routes, id: string): LabNodeState | undefined {
  return moment.nodes.find((node) => node.id === id && node.isRunning);
}

/** Returns the node whose program gets a request made at node `id`. Null if that node cannot be reached. */
function receiverFor(id: string, routes: Routes): LabNodeState | null {
  const origin = nodeIn(routes, id);
  if (!origin || routes.isPaused(id)) return null;
  if (origin.role === 'leader' || !routes.proxies) return origin;
  const leader = routes.moment.nodes.find(
    ({ role, currentTerm }) => role === 'leader' && currentTerm === origin.currentTerm,
  );
  return leader && !routes.isPaused(leader.id) && routes.connects(id, leader.id) ? leader : null;
}

/** Returns the reply, or null while the request is pending. A failed read is reset for a retry. */
function decide(request: Waiting, routes: Routes, isLate: boolean): Reply | null {
  const { asked, sent, reply } = request;
  if (routes.isPaused(asked.node) && !isLate) return null;
  if (!sent) return refusalAt(asked.node, routes, isLate);
  if (reply?.ok && routes.connects(asked.node, sent.node)) {
    if (asked.type === 'set') return okReply;
    return typeof reply.value === 'string' ? bulkReply(toUtf8(reply.value)) : nullReply;
  }
  const why = failureOf(request, sent, routes) ?? (isLate ? 'no quorum answered in time' : null);
  if (why === null) return null;
  if (asked.type === 'set') return errorReply(`UNCERTAIN ${why}: the write may or may not happen`);
  if (isLate) return errorReply(`CLUSTERDOWN ${why}`);
  request.sent = null;
  request.reply = null;
  request.notBeforeMs = routes.moment.nowMs + labHeartbeatMs;
  return null;
}

/** Returns the error for a request not yet sent to a leader, or null if the request should keep waiting. */
function refusalAt(node: string, routes: Routes, isLate: boolean): Reply | null {
  if (!nodeIn(routes, node)) return errorReply(`CLUSTERDOWN ${node} is dead`);
  if (!isLate) return null;
  return errorReply(`CLUSTERDOWN ${routes.isPaused(node) ? `${node} is paused` : 'no leader'}`);
}

/** Returns why a request that was sent to a leader has failed, or null if it may still succeed. */
function failureOf(
  { asked, reply }: Waiting,
  sent: NonNullable<Waiting['sent']>,
  routes: Routes,
): string | null {
  const [origin, leader] = [nodeIn(routes, asked.node), nodeIn(routes, sent.node)];
  if (!origin || !leader || !routes.connects(origin.id, leader.id)) {
    return 'the connection to the leader was lost';
  }
  if (!routes.proxies) return reply && 'the reply was ok: false';
  const isDeposed = leader.role !== 'leader' || leader.currentTerm !== sent.term;
  if (isDeposed || origin.currentTerm > sent.term) return 'leadership lost while committing log';
  return reply ? `${leader.id} leads, but answered ok: false` : null;
}
