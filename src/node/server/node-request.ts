/** A client's request to the replica, and the delivery of its outcome, common to RESP and HTTP. */

import type { Answer, Outcome, Request, RequestClient } from '../../core/replica/index.js';

/** The source of requests: a RESP connection, or a single HTTP request. */
export interface RequestOrigin {
  /** Lets a connection send its replies and run more requests. Called once per batch that completes any of them. */
  proceed(): void;
}

/** The client that sent a request. Its port identifies it in the node's diagnostic record of recent log entries. */
export interface NodeClient extends RequestClient {
  /** The port from which the client is connected. */
  readonly port: number;
}

/** A client's request to this node, over either protocol. */
export interface NodeRequest extends Request {
  readonly client: NodeClient;
  readonly origin: RequestOrigin;
  /** Receives the request's result. `nowMs` is `performance.now()`, read once for a whole batch of results. */
  handleOutcome(outcome: Outcome, nowMs: number): void;
}

/** Gives each request its result, and then resumes each affected connection once, so that replies are batched. */
export function answerRequests(answers: readonly Answer[]): void {
  const origins = new Set<RequestOrigin>();
  const nowMs = performance.now();
  let latest: RequestOrigin | null = null;
  for (const { request, outcome } of answers) {
    const { origin } = request as NodeRequest;
    (request as NodeRequest).handleOutcome(outcome, nowMs);
    if (origin !== latest) origins.add(origin);
    latest = origin;
  }
  for (const origin of origins) origin.proceed();
}
