/**
 * The outbound link from this node to one peer, which reconnects whenever its connection ends. Each individual
 * connection is handled by tcp-outbound-connection.ts.
 */

import type { ByteString } from '../../core/base/index.ts';
import { type Address, formatAddress } from '../../core/control/index.ts';
import type { Hello } from './tcp-hello.ts';
import { TcpOutboundConnection } from './tcp-outbound-connection.ts';
import type { Protection } from './tls.ts';

const backoffMsMin = 20;
/** Short, because a node that comes back without its data waits for its old peers to dial it before it serves. */
export const backoffMsMax = 200;
/** A connection that ends sooner may have been refused. */
const lastingMsMin = 1000;

interface LinkHandlers {
  /** Called when an open connection has ended. */
  onLost(): void;
  /** Called with the reason why the peer cannot be reached, but not again while the reason stays the same. */
  onUnreachable(reason: string): void;
}

/** Sends messages to one peer, and keeps dialling it until the link is closed. */
export class TcpLink {
  readonly #hello: Hello;
  readonly #protection: Protection;
  readonly #handlers: LinkHandlers;
  /** The peer's candidate addresses, newest first. Each connection attempt uses the next one. */
  #addresses: readonly Address[];
  #attempts = 0;
  #connection: TcpOutboundConnection | null = null;
  #dialledAddress: Address | undefined;
  #redialTimer: NodeJS.Timeout | null = null;
  #backoffMs = backoffMsMin;
  #lastReason: string | null = null;
  #reportedReason: string | null = null;
  #isClosed = false;
  #isRedialStopped = false;

  constructor(
    hello: Hello,
    addresses: readonly Address[],
    protection: Protection,
    handlers: LinkHandlers,
  ) {
    this.#hello = hello;
    this.#addresses = addresses;
    this.#protection = protection;
    this.#handlers = handlers;
    this.#dial();
  }

  /** Sets the peer's addresses after it has restarted. Dials immediately, unless connected and the peer has not moved. */
  redirect(addresses: readonly Address[]): void {
    const hasMoved = this.#isNewAddress(addresses[0]);
    this.#addresses = addresses;
    this.#attempts = 0;
    this.#isRedialStopped = false;
    this.#backoffMs = backoffMsMin;
    if (this.#connection && !this.#connection.isConnecting && !hasMoved) return;
    this.redial();
  }

  /** Replaces the connection, so that the peer gets a new hello. */
  redial(): void {
    if (this.#isRedialStopped) return;
    this.#connection?.close();
    if (this.#redialTimer) clearTimeout(this.#redialTimer);
    this.#dial();
  }

  get isOpen(): boolean {
    return this.#connection?.isOpen ?? false;
  }

  /** Keeps the current connection until the peer ends it, and then does not dial again. */
  stopRedialing(): void {
    this.#isRedialStopped = true;
    if (this.#redialTimer) clearTimeout(this.#redialTimer);
  }

  /** False when there is no connection or its queue is full: messages must be dropped then. */
  get hasRoom(): boolean {
    return this.#connection?.isFull === false;
  }

  send(payloads: readonly ByteString[]): void {
    for (const payload of payloads) this.#connection?.send(payload);
  }

  close(): void {
    this.#isClosed = true;
    if (this.#redialTimer) clearTimeout(this.#redialTimer);
    this.#connection?.close();
  }

  /**
   * A connection to an address that the peer has left can stay open for a long time, for example through a proxy. An
   * address that was already the first choice is not new: this node may have had to fall back to another one.
   */
  #isNewAddress(address: Address | undefined): boolean {
    if (!address) return false;
    const known = [this.#addresses[0], this.#dialledAddress];
    return !known.some((each) => each && formatAddress(each) === formatAddress(address));
  }

  #dial(): void {
    this.#redialTimer = null;
    const address = this.#addresses[this.#attempts % this.#addresses.length];
    if (!address) return;
    this.#attempts += 1;
    this.#dialledAddress = address;
    const isCurrent = (): boolean => this.#connection === connection && !this.#isClosed;
    const connection: TcpOutboundConnection = new TcpOutboundConnection(
      this.#hello,
      address,
      this.#protection,
      {
        onLost: (lastedMs) => isCurrent() && this.#handleLost(lastedMs),
        onClose: (reason) => isCurrent() && this.#handleClosed(reason),
      },
    );
    this.#connection = connection;
  }

  /** Resets the reconnect backoff only after a long-lived connection: the peer may have refused a short one. */
  #handleLost(lastedMs: number): void {
    if (lastedMs >= lastingMsMin) {
      this.#backoffMs = backoffMsMin;
      this.#reportedReason = null;
      this.#attempts = 0;
    }
    this.#handlers.onLost();
  }

  #handleClosed(reason: string | null): void {
    this.#connection = null;
    this.#maybeReportUnreachable(reason);
    if (!this.#isRedialStopped) this.#dialLater();
  }

  /** Reports a connection failure only if it repeats, since a single failure may just be the peer shutting down. */
  #maybeReportUnreachable(reason: string | null): void {
    const isRepeated = reason === this.#lastReason;
    this.#lastReason = reason;
    if (reason === null || !isRepeated || reason === this.#reportedReason) return;
    this.#reportedReason = reason;
    this.#handlers.onUnreachable(reason);
  }

  /** Schedules a reconnect with exponential backoff. Jitter keeps nodes that start together from dialling in step. */
  #dialLater(): void {
    const delayMs = this.#backoffMs * (0.5 + Math.random() / 2);
    this.#backoffMs = Math.min(this.#backoffMs * 2, backoffMsMax);
    this.#redialTimer = setTimeout(() => this.#dial(), delayMs);
  }
}
