/**
 * Builds the bytes that a dialling node sends, and provides a raw Raft port client that sends
 * whatever a test gives it.
 */

import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import type { TestContext } from 'node:test';
import { allRuleSets } from '../../../src/core/kv/index.ts';
import type { AppendEntries, Entry, Message } from '../../../src/core/raft/index.ts';
import { ByteWriter } from '../../../src/node/codec/index.ts';
import { encodeFrame } from '../../../src/node/transport/tcp-frames.ts';
import { encodeHello, type Hello } from '../../../src/node/transport/tcp-hello.ts';
import { writeMessage } from '../../../src/node/transport/wire.ts';
import { receiver, sender } from './messages.ts';
import { clusterId, hasHistory, host } from './tcp-network.ts';

/** Returns the frame of a payload. */
export function framed(payload: Uint8Array): Buffer {
  return encodeFrame(payload);
}

/** Returns a valid handshake frame from `sender` to `receiver`. Fields in `hello` override the defaults. */
export function helloFrame(hello: Partial<Hello> = {}, nonce: Buffer | null = null): Buffer {
  const usual = { clusterId, from: sender, to: receiver, advertisedAddresses: null, ...hasHistory };
  return framed(encodeHello({ ...usual, ruleSetMax: allRuleSets.length, ...hello }, nonce));
}

/** Returns the payload of one message. `data`, if given, replaces the data of its entry. */
export function frameOf(message: Message, data?: string): Uint8Array {
  const writer = new ByteWriter();
  writeMessage(writer, data === undefined ? message : withData(message, data));
  return writer.take();
}

function withData(message: Message, data: string): AppendEntries {
  const append = message as AppendEntries;
  return { ...append, entries: [{ ...(append.entries[0] as Entry), data }] };
}

/** A bare connection to a Raft port. */
export class RawClient {
  readonly socket: Socket;
  readonly #closed: Promise<unknown>;

  private constructor(socket: Socket) {
    this.socket = socket;
    socket.on('error', () => {});
    socket.resume();
    this.#closed = new Promise((resolve) => socket.once('close', resolve));
  }

  static async connect(t: TestContext, port: number, localAddress = host): Promise<RawClient> {
    const socket = connect({ host, port, noDelay: true, localAddress });
    const caller = new RawClient(socket);
    t.after(() => socket.destroy());
    await once(socket, 'connect');
    return caller;
  }

  write(...pieces: readonly (Uint8Array | string)[]): void {
    for (const piece of pieces) this.socket.write(piece);
  }

  /** Resolves when the connection is closed. */
  async closed(): Promise<void> {
    await this.#closed;
  }
}
