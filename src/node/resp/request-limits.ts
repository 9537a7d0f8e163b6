/**
 * The size limits of requests, before and after authentication. For replies see reply-limits.ts.
 */

import { valueBytesMax } from '../../core/base/index.ts';

export interface RequestLimits {
  /** The largest number of arguments of one command, including its name. */
  readonly argumentCountMax: number;
  readonly argumentBytesMax: number;
}

/**
 * The limits for every client. Decoding, applying and answering a command each block the event loop, so the number of
 * arguments is kept low enough not to delay heartbeats. Redis allows 16 times as many.
 */
export const requestLimits: RequestLimits = {
  argumentCountMax: 64 * 1024,
  argumentBytesMax: valueBytesMax,
};

/**
 * The limits until a client has given the password, so that unauthenticated clients cannot make the
 * server allocate much (CVE-2021-32675).
 */
export const unauthenticatedLimits: RequestLimits = {
  argumentCountMax: 10,
  argumentBytesMax: 16 * 1024,
};
