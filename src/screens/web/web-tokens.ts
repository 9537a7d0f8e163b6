/** The two secrets of a page's addresses: one to act with, and one to look only. */

import { createHash, randomBytes, timingSafeEqual } from 'node:crypto';

const tokenBytes = 16;

export class WebTokens {
  /** With it one may do everything that the terminal UI can do. */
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

/** Takes the same time wherever two tokens differ. */
function isSame(given: string, token: string): boolean {
  const digest = (text: string) => createHash('sha256').update(text).digest();
  return timingSafeEqual(digest(given), digest(token));
}
