/** The page's two access tokens: one for full control, and one for read-only viewers. */

import { createHash, randomBytes, timingSafeEqual } from 'node:crypto';

const tokenBytes = 16;

export class WebTokens {
  /** The access token that grants full control of the cluster, as in the terminal UI. */
  readonly presenter = newToken();
  readonly viewer = newToken();

  /** Returns what the holder of a token may do. Null for a wrong one. */
  rightOf(token: string): 'act' | 'look' | null {
    if (isSame(token, this.presenter)) return 'act';
    return isSame(token, this.viewer) ? 'look' : null;
  }
}

function newToken(): string {
  return randomBytes(tokenBytes).toString('base64url');
}

/** Compares two tokens in constant time. */
function isSame(given: string, token: string): boolean {
  const digest = (text: string) => createHash('sha256').update(text).digest();
  return timingSafeEqual(digest(given), digest(token));
}
