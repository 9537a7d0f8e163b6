/**
 * One outbound TCP connection to a peer. tcp-link.ts decides when to reconnect, and tcp-inbound-connection.ts is the
 * accepting end.
 *
 * TCP can take 15 minutes to notice that a peer has vanished. So the accepting end of each connection sends a
 * keep-alive frame every second, and the dialling end closes the connection after 10 to 20 s of silence.
 */

import type { Socket } from 'node:net';
import { type ByteString, LetoError, unreachable } from '../../core/base/index.ts';
import type { Address } from '../../core/control/index.ts';
import { type HelloAnswer, type RefusalReason, readHelloAnswer } from './tcp-answers.ts';
import { encodeFrame, FrameDecoder } from './tcp-frames.ts';
import { encodeHello, type Hello, helloBytesMax } from './tcp-hello.ts';
import { FrameSeal, isSameDigest, makeNonce, makeProof, type Transcript } from './tcp-proof.ts';
import { dial, onceReady, type Protection } from './tls.ts';

/** The largest queue for a slow peer; messages beyond it are lost, as on any network. */
const queueBytesMax = 64 * 1024 * 1024;
/** The timeout for connecting to a peer, including authentication. */
const openMsMax = 5000;
/** How often to check for keep-alives. The connection is dropped if the peer was silent for a whole interval. */
const silenceMsMax = 10_000;

interface OutboundHandlers {
  /** Called when an open connection has ended, with the time that it was open. */
  onLost(lastedMs: number): void;
  /** Called last, whether or not the connection ever opened. `reason` says why the peer is unreachable, if known. */
  onClose(reason: string | null): void;
}

export const refusals: Readonly<Record<RefusalReason, string>> = {
  version:
    'it speaks another protocol version; upgrade the older node, or from a release before 0.7.0, ' +
    'stop all nodes and start them with the new one',
  cluster: 'it belongs to another cluster',
  node: 'another node listens at its address',
  secretMissing: 'it requires a secret; give this node the same -secret-file as the others',
  secretUnexpected: 'it has no secret; give it the same -secret-file as this node',
  secretMismatch: 'its secret differs; give all nodes the same -secret-file',
  senderStore:
    "it knows this node's id by another data folder, so this folder has been replaced; start the " +
    'node on its current folder, or give it a new -id and an empty folder, and -join',
  receiverStore:
    'the node at its address runs on another data folder than that member; start it on its current ' +
    'folder, or send LEAVE for it and let it join again',
  twin:
    "another running node has this node's id; if this folder is a copy, stop this node, and use " +
    '-backup and -restore to start a second cluster',
};
const wrongProofReason = 'it does not know the secret; it may be an impostor';
const notRaftPortReason = 'the port at its address is not a Raft port';
const hungUpReason =
  'it closes the connection; check that both nodes use TLS with certificates of the same CA, ' +
  'or that neither uses TLS';

/** Dials one peer, performs the handshake, sends messages, and monitors the peer's keep-alives. */
export class TcpOutboundConnection {
  readonly #socket: Socket;
  readonly #hello: Uint8Array;
  readonly #protection: Protection;
  readonly #handlers: OutboundHandlers;
  readonly #decoder = new FrameDecoder(helloBytesMax);
  /** Encoded messages that wait for the handshake to complete. */
  readonly #unsent: ByteString[] = [];
  #unsentBytes = 0;
  #openedAtMs: number | null = null;
  #transcript: Transcript | null = null;
  #seal: FrameSeal | null = null;
  /** The connect timeout; once the connection is open, the interval that checks for keep-alives. */
  #timer: NodeJS.Timeout | null;
  /** True when the peer has sent anything since the last check. */
  #hasPulse = false;
  #hasConnected = false;
  #hasAnswered = false;
  #isGivenUp = false;
  #reason: string | null = null;

  constructor(hello: Hello, address: Address, protection: Protection, handlers: OutboundHandlers) {
    this.#protection = protection;
    this.#handlers = handlers;
    this.#hello = encodeHello(hello, protection.secret === null ? null : makeNonce());
    this.#socket = dial(address, protection.tls);
    this.#timer = setTimeout(() => this.#giveUp(null), openMsMax);
    this.#socket.once('connect', () => {
      this.#hasConnected = true;
    });
    onceReady(this.#socket, () => this.#sendHello());
    this.#socket.on('data', (chunk: Buffer) => this.#read(chunk));
    this.#socket.on('error', (error) => this.#handleError(error));
    this.#socket.once('close', () => this.#handleClose());
  }

  get isConnecting(): boolean {
    return this.#socket.connecting;
  }

  /** True once the handshake has completed, until the connection ends. */
  get isOpen(): boolean {
    return this.#openedAtMs !== null && !this.#isGivenUp;
  }

  /** True while the send queue is over its limit. The caller must then drop messages. */
  get isFull(): boolean {
    return this.#unsentBytes + this.#socket.writableLength > queueBytesMax;
  }

  send(payload: ByteString): void {
    if (this.#openedAtMs === null) {
      this.#unsent.push(payload);
      this.#unsentBytes += payload.length;
    } else {
      this.#write(this.#seal?.seal(Buffer.from(payload, 'latin1')) ?? payload);
    }
  }

  close(): void {
    this.#giveUp(null);
  }

  #sendHello(): void {
    this.#write(this.#hello);
    if (this.#protection.secret === null) this.#open();
  }

  #open(): void {
    this.#stopTimer();
    this.#openedAtMs = performance.now();
    for (const payload of this.#unsent.splice(0)) this.send(payload);
    this.#unsentBytes = 0;
    this.#timer = setInterval(() => this.#giveUpIfSilent(), silenceMsMax);
  }

  #write(payload: ByteString | Uint8Array): void {
    this.#socket.write(encodeFrame(payload));
  }

  #read(chunk: Buffer): void {
    this.#hasPulse = true;
    try {
      for (const frame of this.#decoder.decode(chunk)) {
        if (!this.#isGivenUp) this.#handleAnswer(readHelloAnswer(frame));
        this.#hasAnswered = true;
      }
    } catch (error) {
      if (!(error instanceof LetoError)) throw error;
      this.#giveUp(notRaftPortReason);
    }
  }

  #handleAnswer(answer: HelloAnswer): void {
    switch (answer.type) {
      case 'refusal':
        this.#giveUp(refusals[answer.reason]);
        break;
      case 'nonce':
        this.#handleNonce(answer.bytes);
        break;
      case 'proof':
        this.#handleProof(answer.bytes);
        break;
      case 'pulse':
        break;
      default:
        unreachable(answer);
    }
  }

  #handleNonce(nonce: Uint8Array): void {
    const { secret } = this.#protection;
    if (secret === null || this.#transcript !== null) {
      this.#giveUp(notRaftPortReason);
      return;
    }
    this.#transcript = { hello: this.#hello, nonce };
    this.#write(makeProof(secret, 'caller', this.#transcript));
  }

  #handleProof(proof: Uint8Array): void {
    const { secret } = this.#protection;
    if (secret === null || this.#transcript === null || this.#openedAtMs !== null) {
      this.#giveUp(notRaftPortReason);
    } else if (isSameDigest(proof, makeProof(secret, 'called', this.#transcript))) {
      if (!this.#protection.skipsSeals) this.#seal = new FrameSeal(secret, this.#transcript);
      this.#open();
    } else {
      this.#giveUp(wrongProofReason);
    }
  }

  /**
   * Drops the connection if the peer has sent nothing since the last check. It decides only after pending I/O, because
   * keep-alives may be waiting unread if this process was suspended.
   */
  #giveUpIfSilent(): void {
    const hadPulse = this.#hasPulse;
    this.#hasPulse = false;
    if (hadPulse) return;
    setImmediate(() => {
      if (!this.#hasPulse) this.#giveUp(null);
    });
  }

  #giveUp(reason: string | null): void {
    this.#isGivenUp = true;
    this.#stopTimer();
    this.#reason ??= reason;
    this.#socket.destroy();
  }

  #stopTimer(): void {
    if (this.#timer) clearTimeout(this.#timer);
    this.#timer = null;
  }

  #handleError(error: NodeJS.ErrnoException): void {
    if (this.#protection.tls && isTlsError(error)) {
      const { reason = error.message } = error as { readonly reason?: string };
      this.#reason ??= `the TLS handshake failed: ${reason}`;
    }
  }

  #handleClose(): void {
    this.#stopTimer();
    if (this.#openedAtMs !== null) this.#handlers.onLost(performance.now() - this.#openedAtMs);
    this.#handlers.onClose(this.#reason ?? this.#hangUpReason());
  }

  /** Suggests a TLS mismatch if the peer accepted the connection but closed it without answering our handshake. */
  #hangUpReason(): string | null {
    return this.#hasConnected && !this.#hasAnswered && !this.#isGivenUp ? hungUpReason : null;
  }
}

/** True for a TLS error, as opposed to a network error such as a failed system call or a connection reset. */
function isTlsError({ code, syscall }: NodeJS.ErrnoException): boolean {
  return code === 'EPROTO' || (syscall === undefined && code !== 'ECONNRESET');
}
