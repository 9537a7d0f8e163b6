/**
 * The cryptography between peers that share a secret: proofs that both know it, and a MAC (the seal) on each frame that
 * follows. The order of the steps is in tcp-inbound-connection.ts.
 *
 * Nodes can authenticate each other with TLS, but setting up certificates is a burden in a classroom. So they can also
 * use a shared secret (`-secret-file`).
 */

import { createHmac, randomBytes, timingSafeEqual } from 'node:crypto';
import { LetoError } from '../../core/base/index.ts';

export const nonceBytes = 32;
export const proofBytes = 32;
/** The size of the MAC appended to each frame: an HMAC-SHA-256, truncated to half its length. */
const sealBytes = 16;

/** The handshake data over which both peers compute their HMACs. It includes a fresh nonce from each. */
export interface Transcript {
  /** The dialling node's first frame, which holds its nonce and names the cluster and both nodes. */
  readonly hello: Uint8Array;
  /** The nonce of the accepting node. */
  readonly nonce: Uint8Array;
}

/**
 * What an HMAC is for: authenticating the dialling node (`caller`) or the accepting node (`called`), or deriving the
 * key that authenticates later frames (`messages`). An HMAC for one purpose is never valid for another.
 */
type Purpose = 'caller' | 'called' | 'messages';

export function makeNonce(): Buffer {
  return randomBytes(nonceBytes);
}

/** Returns an HMAC that proves knowledge of the secret, and is valid for this handshake only. */
export function makeProof(secret: string, purpose: Purpose, { hello, nonce }: Transcript): Buffer {
  // The nonce has a fixed length, so no bytes of the hello can be mistaken for it.
  const hmac = createHmac('sha256', secret).update(`leto-raft ${purpose}\n`);
  return hmac.update(nonce).update(hello).digest();
}

/** Compares two digests in constant time. */
export function isSameDigest(given: Uint8Array, expected: Uint8Array): boolean {
  return given.length === expected.length && timingSafeEqual(given, expected);
}

/**
 * Adds or verifies a MAC on each frame in one direction of a connection. The MAC depends on the handshake and the
 * frame's sequence number, so a man in the middle cannot alter, omit, repeat or insert frames.
 */
export class FrameSeal {
  readonly #key: Buffer;
  #frameCount = 0n;

  constructor(secret: string, transcript: Transcript) {
    this.#key = makeProof(secret, 'messages', transcript);
  }

  /** Returns the payload followed by its MAC. */
  seal(payload: Uint8Array): Buffer {
    return Buffer.concat([payload, this.#next(payload)]);
  }

  /**
   * Verifies the MAC at the end of a frame, and returns the payload.
   * @throws {LetoError} LETO_DATA_DAMAGED
   */
  open(sealed: Buffer): Buffer {
    const payloadBytes = Math.max(0, sealed.length - sealBytes);
    const payload = sealed.subarray(0, payloadBytes);
    if (isSameDigest(sealed.subarray(payloadBytes), this.#next(payload))) return payload;
    throw new LetoError('LETO_DATA_DAMAGED', 'a frame from a peer has an invalid seal');
  }

  #next(payload: Uint8Array): Buffer {
    const number = Buffer.allocUnsafe(8);
    number.writeBigUInt64LE(this.#frameCount);
    this.#frameCount += 1n;
    const hmac = createHmac('sha256', this.#key).update(number).update(payload);
    return hmac.digest().subarray(0, sealBytes);
  }
}
