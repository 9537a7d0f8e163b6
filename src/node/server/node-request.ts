/** A client's request to the replica, and the delivery of its outcome, common to RESP and HTTP. */

import type { Answer, Outcome, Request, RequestClient } from '../../core/replica/index.js';

/** The source of requests: a RESP connection, or a single HTTP request. */
export interface RequestOrigin {
  /** Called once after each batch of answers that contains answers for this origin. */
  proceed(): void;
}

/** The client that sent a request, as identified in the node's record of recent entries. */
export interface NodeClient extends RequestClient {
  /** The port from which the client is connected. */
  readonly port: number;
}

/** A client's request to this node, over either protocol. */
export interface NodeRequest extends Request {
  readonly client: NodeClient;
  readonly origin: RequestOrigin;
  /** `nowMs` is `performance.now()` when the batch of answers began. */
  handleOutcome(outcome: Outcome, nowMs: number): void;
}

/** Delivers all outcomes of a batch first, and then lets each origin proceed once. */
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
