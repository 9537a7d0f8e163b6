/**
 * The accepting end of one TCP connection, from the handshake to the last message. The dialling
 * end is tcp-outbound-connection.ts.
 */

import type { Socket } from 'node:net';
import { LetoError } from '../../core/base/index.ts';
import type { NodeId, StoreConflict } from '../../core/raft/index.ts';
import { ByteReader } from '../codec/index.ts';
import type { PeerMessage } from './peer-message.ts';
import { encodeHelloAnswer, type HelloAnswer, Refusal } from './tcp-answers.ts';
import { encodeFrame, FrameDecoder, frameBytesMax } from './tcp-frames.ts';
import { decodeHello, helloBytesMax, type ReceivedHello } from './tcp-hello.ts';
import { FrameSeal, isSameDigest, makeNonce, makeProof, type Transcript } from './tcp-proof.ts';
import type { Protection } from './tls.ts';
import { readMessages } from './wire.ts';

/** The interval between keep-alive frames, which let the peer detect a dead connection. */
const pulseIntervalMs = 1000;

interface LocalIdentity extends Pick<Protection, 'secret' | 'skipsSeals'> {
  readonly id: NodeId;
  readonly clusterId: string;
  /** Returns the rule set (version of the state machine's limits and costs) that a peer must support. */
  ruleSetMin(): number;
  storeConflict(hello: ReceivedHello, grantsVote: boolean): StoreConflict | null;
  /** True while another process with the sender's id is in touch with this node. */
  hasTwin(hello: ReceivedHello): boolean;
}

interface InboundHandlers {
  /** Called when a node of any cluster has asked for this node's id and, with a secret, proved that it knows it. */
  onCalled(hello: ReceivedHello): void;
  /** Called when that node is accepted as a peer. */
  onAdmitted(hello: ReceivedHello): void;
  /** Called when the peer is refused because it lacks the rule set. */
  onTooOld(peer: NodeId): void;
  onMessage(message: PeerMessage): void;
  maybeDefer(frameBytes: number, decode: () => void): boolean;
}

/**
 * Handles a connection from a peer, which identifies itself and then sends messages. If there is a shared secret, both
 * ends first prove that they know it: this end sends a nonce, the peer sends its HMAC, and this end sends its own HMAC
 * last, so that an attacker gets nothing to test guessed secrets against.
 */
export class TcpInboundConnection {
  readonly #socket: Socket;
  readonly #local: LocalIdentity;
  readonly #handlers: InboundHandlers;
  readonly #decoder = new FrameDecoder(helloBytesMax);
  readonly #onData = (chunk: Buffer) => this.#read(chunk);
  /** The messages of the chunk that is being decoded. */
  #messages: PeerMessage[] = [];
  #isOfOtherCluster = false;
  /** When the peer last sent anything, as `performance.now()`. */
  heardAtMs = 0;
  #handleFrame: (frame: Buffer) => void = (frame) => this.#handleHello(frame);

  constructor(socket: Socket, local: LocalIdentity, handlers: InboundHandlers) {
    this.#socket = socket;
    this.#local = local;
    this.#handlers = handlers;
    socket.on('error', () => {});
    socket.on('data', this.#onData);
  }

  /** A publication is one frame however large it is, so decoding it may have to be announced first. */
  #read(chunk: Buffer): void {
    this.heardAtMs = performance.now();
    const isDeferred = this.#handlers.maybeDefer(this.#decoder.bytesCompletedBy(chunk), () => {
      if (this.#socket.destroyed) return;
      this.#decode(chunk);
      this.#socket.resume();
    });
    if (isDeferred) this.#socket.pause();
    else this.#decode(chunk);
  }

  #decode(chunk: Buffer): void {
    try {
      for (const frame of this.#decoder.decode(chunk)) this.#handleFrame(frame);
    } catch (error) {
      if (error instanceof Refusal) this.#refuse(error);
      else if (error instanceof LetoError && isPeerFault(error)) this.#socket.destroy();
      else throw error;
    }
    const messages = this.#messages;
    this.#messages = [];
    // Handle the messages outside the `try`, so that a local error is not blamed on the peer.
    for (const message of messages) this.#handlers.onMessage(message);
  }

  #handleHello(frame: Buffer): void {
    const { clusterId, id, secret } = this.#local;
    const hello = decodeHello(frame);
    this.#isOfOtherCluster = hello.clusterId !== clusterId;
    if (hello.to !== id) throw new Refusal('node', `a node that looks for ${hello.to}`);
    if (!this.#isOfOtherCluster) this.#checkRuleSet(hello);
    if (secret === null) {
      this.#checkCaller(hello);
      if (hello.wantsProof) throw new Refusal('secretUnexpected', 'a node that requires a secret');
      this.#admit(hello, null);
      return;
    }
    if (!hello.wantsProof) throw new Refusal('secretMissing', 'a node without the secret');
    const transcript = { hello: Uint8Array.from(frame), nonce: makeNonce() };
    this.#sendAnswer({ type: 'nonce', bytes: transcript.nonce });
    this.#handleFrame = (proof) => this.#handleProof(proof, secret, hello, transcript);
  }

  #handleProof(proof: Buffer, secret: string, hello: ReceivedHello, transcript: Transcript): void {
    if (!isSameDigest(proof, makeProof(secret, 'caller', transcript)))
      throw new Refusal('secretMismatch', 'a node with another secret');
    this.#checkCaller(hello);
    this.#sendAnswer({ type: 'proof', bytes: makeProof(secret, 'called', transcript) });
    this.#admit(hello, this.#local.skipsSeals ? null : new FrameSeal(secret, transcript));
  }

  /** Runs after the proof, so that a stranger can neither stop a founder nor test store ids. */
  #checkCaller(hello: ReceivedHello): void {
    this.#handlers.onCalled(hello);
    if (this.#isOfOtherCluster) throw new Refusal('cluster', 'a node of another cluster');
    this.#checkStores(hello, false);
    if (this.#local.hasTwin(hello)) throw new Refusal('twin', 'a second node with one id');
  }

  #checkStores(hello: ReceivedHello, grantsVote: boolean): void {
    const conflict = this.#local.storeConflict(hello, grantsVote);
    if (conflict) throw new Refusal(conflict, 'a node that disagrees on a data folder');
  }

  #admit(hello: ReceivedHello, seal: FrameSeal | null): void {
    this.#decoder.payloadBytesMax = frameBytesMax;
    this.#handleFrame = (frame) => {
      // Check again on every frame. While a connected peer is not a member, the cluster may upgrade to state machine
      // rules that the peer does not support, or give its id to another node.
      this.#checkRuleSet(hello);
      const reader = new ByteReader(seal?.open(frame) ?? frame);
      for (const message of readMessages(reader, hello.from, this.#local.id)) {
        this.#checkStores(hello, message.type === 'RequestVoteReply' && message.voteGranted);
        this.#messages.push(message);
      }
    };
    this.#sendAnswer({ type: 'pulse' });
    const pulse = setInterval(() => this.#pulse(), pulseIntervalMs);
    this.#socket.once('close', () => clearInterval(pulse));
    this.#handlers.onAdmitted(hello);
  }

  /** Refuses a peer whose release is too old to apply this cluster's log, so that it cannot become a voter. */
  #checkRuleSet({ from, ruleSetMax }: ReceivedHello): void {
    const ruleSet = this.#local.ruleSetMin();
    if (ruleSetMax >= ruleSet) return;
    this.#handlers.onTooOld(from);
    throw new Refusal('version', `a node without rule set ${ruleSet}`);
  }

  /** Sends a keep-alive, unless earlier output is still buffered because the peer is not reading. */
  #pulse(): void {
    if (this.#socket.writable && this.#socket.writableLength === 0)
      this.#sendAnswer({ type: 'pulse' });
  }

  #sendAnswer(answer: HelloAnswer): void {
    this.#socket.write(encodeFrame(encodeHelloAnswer(answer)));
  }

  /**
   * Tells the peer why it is refused, and ignores its input. If it lingers, the handshake timeout closes the socket.
   */
  #refuse({ reason }: Refusal): void {
    this.#socket.off('data', this.#onData);
    this.#socket.resume();
    this.#sendAnswer({ type: 'refusal', reason: this.#isOfOtherCluster ? 'cluster' : reason });
    this.#socket.end();
  }
}

function isPeerFault({ code }: LetoError): boolean {
  return code === 'LETO_DATA_DAMAGED' || code === 'LETO_DATA_FOREIGN';
}
