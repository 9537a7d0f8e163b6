/** Helpers for the tests of the request decoder. */

import { setImmediate } from 'node:timers/promises';
import type { ByteString } from '../../../src/core/base/bytes.ts';
import {
  type DecodedRequests,
  encodeRequest,
  type RawRequest,
  RequestDecoder,
  type RequestLimits,
  requestLimits,
} from '../../../src/node/resp/index.ts';

const turnBytes = 65_536;

/** A chunk for each byte value, because making millions of them would take longer than decoding them. */
const singleBytes = Array.from({ length: 256 }, (_, byte) => Buffer.of(byte));

export function bytes(text: ByteString): Buffer {
  return Buffer.from(text, 'latin1');
}

/** Decodes the pieces one after the other with one decoder. */
export function decodePieces(
  pieces: Iterable<ByteString>,
  limits: RequestLimits = requestLimits,
): DecodedRequests {
  const decoder = new RequestDecoder(limits);
  const requests: RawRequest[] = [];
  let last: DecodedRequests = { requests, error: null, isAttack: false };
  for (const piece of pieces) {
    last = decoder.decode(
      piece.length === 1 ? (singleBytes[piece.charCodeAt(0)] as Buffer) : bytes(piece),
    );
    requests.push(...last.requests);
  }
  return { ...last, requests };
}

/** Decodes byte by byte. It yields to the event loop, so that a test's timeout can end it. */
export async function decodeBytes(text: ByteString): Promise<readonly RawRequest[]> {
  const decoder = new RequestDecoder(requestLimits);
  const requests: RawRequest[] = [];
  for (let at = 0; at < text.length; at += 1) {
    if (at % turnBytes === 0) await setImmediate();
    for (const request of decoder.decode(singleBytes[text.charCodeAt(at)] as Buffer).requests)
      requests.push(request);
  }
  return requests;
}

export function decodeAll(
  text: ByteString,
  limits: RequestLimits = requestLimits,
): DecodedRequests {
  return decodePieces([text], limits);
}

export function encodeAll(requests: readonly RawRequest[]): ByteString {
  return requests.map(encodeRequest).join('');
}
