/**
 * Sends the lesson state to each page, and collects the viewers' votes. Only the presenter gets the notes, the
 * predictions, and the tally before the answer is revealed.
 */

import type { WebSocket } from 'ws';
import { stateError } from '../../core/control/index.ts';
import type { ControllerState, LessonController, ViewerRequest } from '../lesson/index.ts';
import { encode, unreadBytesMax } from './broadcast.ts';
import type { ViewerAddresses } from './viewer-addresses.ts';

export type ClassLessons = Pick<
  LessonController,
  'state' | 'viewerState' | 'subscribe' | 'take' | 'vote'
>;

/** Updates are batched over this interval, so that a burst of votes causes only one message per page. */
const batchIntervalMs = 50;
/** The rate limit for a viewer: this many requests per `viewerWindowMs`. */
export const viewerRequestsMax = 20;
export const viewerWindowMs = 10_000;

interface Seat {
  readonly mayAct: boolean;
  voter: string | null;
  /** The last message sent to this browser, kept to avoid sending the same update twice. */
  sent: Buffer;
  windowEndMs: number;
  requests: number;
}

export class Classroom {
  readonly #lessons: ClassLessons;
  readonly #invitation: ViewerAddresses;
  readonly #seats = new Map<WebSocket, Seat>();
  readonly #unsubscribe: () => void;
  #timer: NodeJS.Timeout | null = null;

  constructor(lessons: ClassLessons, invitation: ViewerAddresses) {
    this.#lessons = lessons;
    this.#invitation = invitation;
    this.#unsubscribe = lessons.subscribe(() => this.#showSoon());
  }

  /** Sends the lesson state to a page, and keeps it updated until the page disconnects. */
  add(page: WebSocket, mayAct: boolean): void {
    const seat: Seat = { mayAct, voter: null, sent: Buffer.alloc(0), windowEndMs: 0, requests: 0 };
    this.#seats.set(page, seat);
    this.#show(page, seat);
    page.once('close', () => {
      this.#seats.delete(page);
      this.#showSoon();
    });
  }

  /** @throws {LetoError} LETO_NODE_STATE, LETO_BAD_OPTION */
  take(page: WebSocket, request: ViewerRequest): void {
    const seat = this.#seats.get(page);
    if (!seat || seat.mayAct) throw stateError('only viewers vote');
    countRequest(seat);
    if (request.type === 'join') {
      if ((seat.voter ?? request.voter) !== request.voter)
        throw stateError('a page votes under one name');
      seat.voter = request.voter;
      this.#showSoon();
    } else if (seat.voter === null) throw stateError('this page has not joined');
    else this.#lessons.vote(seat.voter, request.step, request.choice);
  }

  close(): void {
    this.#unsubscribe();
    this.#seats.clear();
  }

  #showSoon(): void {
    this.#timer ??= setTimeout(() => {
      this.#timer = null;
      for (const [page, seat] of this.#seats) this.#show(page, seat);
    }, batchIntervalMs).unref();
  }

  #show(page: WebSocket, seat: Seat): void {
    const message = encode({ type: 'lessons', lessons: this.#stateFor(seat) });
    if (message.equals(seat.sent)) return;
    seat.sent = message;
    // Disconnect a page that has fallen behind. It will reconnect and get the current state.
    if (page.bufferedAmount > unreadBytesMax) page.terminate();
    else page.send(message, { binary: false });
  }

  #stateFor({ mayAct, voter }: Seat): ControllerState {
    if (!mayAct) {
      return {
        ...this.#lessons.viewerState(voter),
        audience: { role: 'viewer', hasJoined: voter !== null },
      };
    }
    const viewers = new Set([...this.#seats.values()].flatMap((seat) => seat.voter ?? [])).size;
    return {
      ...this.#lessons.state(),
      audience: { role: 'presenter', ...this.#invitation, viewers },
    };
  }
}

function countRequest(seat: Seat): void {
  const nowMs = performance.now();
  if (nowMs >= seat.windowEndMs) {
    seat.windowEndMs = nowMs + viewerWindowMs;
    seat.requests = 0;
  }
  seat.requests += 1;
  if (seat.requests > viewerRequestsMax) throw stateError('too many votes; wait a few seconds');
}
