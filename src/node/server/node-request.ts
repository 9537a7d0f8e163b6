/** A client's request to the replica, and the delivery of its outcome, common to RESP and HTTP. */

import type { Command } from '../../core/kv/index.ts';
import { beforeLog } from '../../core/raft/index.ts';
import type { Answer, Outcome, Request, RequestClient } from '../../core/replica/index.ts';

/** A version of RESP. */
export type Protocol = 2 | 3;

/** The source of requests: a RESP connection, or a single HTTP request. */
export interface RequestOrigin {
  /** Tells the connection to send its ready replies and run more requests. Called once per batch of results. */
  proceed(): void;
}

/** The client that sent a request. Its port is recorded so that `leto-cluster why` can show who wrote an entry. */
export interface NodeClient extends RequestClient {
  /** The port from which the client is connected. */
  readonly port: number;
}

export interface NodeRequest extends Request {
  readonly client: NodeClient;
  readonly origin: RequestOrigin;
  /** Receives the request's result. `nowMs` is `performance.now()`, read once for a whole batch of results. */
  handleOutcome(outcome: Outcome, nowMs: number): void;
}

/** Returns a request that the node makes itself. `origin` is the connection that waits for it, if there is one. */
export function ownRequest(
  command: Command,
  handleOutcome: NodeRequest['handleOutcome'],
  origin: RequestOrigin = { proceed: () => {} },
): NodeRequest {
  const client = { port: 0, lastWriteIndex: beforeLog, readMode: 'linearizable' } as const;
  return { command, client, session: null, origin, handleOutcome };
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
