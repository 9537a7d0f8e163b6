/** The error messages for commands that were rejected or whose outcome is unknown. */

import { unreachable } from '../base/index.ts';
import { outOfMemoryText } from '../kv/index.ts';
import type { Outcome } from './request.ts';

type Failure = Extract<Outcome, { readonly type: 'uncertain' | 'overloaded' | 'outOfMemory' }>;

/** Returns the error text, for both RESP and HTTP, of a write that was rejected or whose outcome is unknown. */
export function failureText(failure: Failure): string {
  switch (failure.type) {
    case 'uncertain':
      return `UNCERTAIN ${failure.reason}: the write may or may not happen`;
    case 'overloaded':
      return 'BUSY too many writes are waiting for a quorum; this one will not happen; try again';
    case 'outOfMemory':
      return outOfMemoryText;
    default:
      return unreachable(failure);
  }
}
