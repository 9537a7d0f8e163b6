/**
 * The frames that the accepting end of a peer connection sends back: handshake steps, refusals, and keep-alives
 * (pulses). The other direction is in tcp-hello.ts.
 */

import { LetoError } from '../../core/base/index.ts';
import { damaged } from '../codec/index.ts';
import { nonceBytes, proofBytes } from './tcp-proof.ts';

/** Why a node may refuse a peer's connection. On the wire, a reason is its index, so the order must not change. */
const refusalReasons = [
  'version',
  'cluster',
  'node',
  'secretMissing',
  'secretUnexpected',
  'secretMismatch',
  'senderStore',
  'receiverStore',
  'twin',
] as const;
export type RefusalReason = (typeof refusalReasons)[number];

/** What a node sends back to a peer that dialled it: a keep-alive (`pulse`), a handshake step, or a refusal. */
export type HelloAnswer =
  | { readonly type: 'pulse' }
  | { readonly type: 'nonce' | 'proof'; readonly bytes: Uint8Array }
  | { readonly type: 'refusal'; readonly reason: RefusalReason };

const answerTypes = ['pulse', 'nonce', 'proof', 'refusal'] as const;

/** Thrown to refuse a peer's connection. `reason` is sent to the peer, and `peer` names it in the error message. */
export class Refusal extends LetoError {
  readonly reason: RefusalReason;

  constructor(reason: RefusalReason, peer: string) {
    super('LETO_DATA_FOREIGN', `the Raft port refused ${peer}`);
    this.reason = reason;
  }
}

export function encodeHelloAnswer(answer: HelloAnswer): Buffer {
  const type = Uint8Array.of(answerTypes.indexOf(answer.type));
  if (answer.type === 'pulse') return Buffer.from(type);
  const bytes =
    answer.type === 'refusal' ? Uint8Array.of(refusalReasons.indexOf(answer.reason)) : answer.bytes;
  return Buffer.concat([type, bytes]);
}

/** @throws {LetoError} LETO_DATA_DAMAGED when the frame is not a valid keep-alive, handshake step or refusal */
export function readHelloAnswer(frame: Uint8Array): HelloAnswer {
  const type = answerTypes[frame[0] ?? answerTypes.length];
  // Copy the bytes, because the frame's buffer is valid only until the next frame.
  const bytes = Uint8Array.from(frame.subarray(1));
  if (type === 'pulse' && bytes.length === 0) return { type };
  if (type === 'nonce' && bytes.length === nonceBytes) return { type, bytes };
  if (type === 'proof' && bytes.length === proofBytes) return { type, bytes };
  const reason = refusalReasons[bytes[0] ?? refusalReasons.length];
  if (type === 'refusal' && bytes.length === 1 && reason) return { type, reason };
  throw damaged('an answer on a Raft connection is invalid');
}
