/** The exit codes of `leto` and `leto-cluster`, and the mapping from errors to them. */

import { type ErrorCode, LetoError } from '../../../core/base/index.ts';

export const exitCodes = { done: 0, failed: 1, usage: 2, notFound: 3, timedOut: 4 } as const;

const byErrorCode: Partial<Record<ErrorCode, number>> = {
  LETO_BAD_OPTION: exitCodes.usage,
  LETO_NO_SUCH_CLUSTER: exitCodes.notFound,
  LETO_NO_SUCH_NODE: exitCodes.notFound,
  LETO_TIMED_OUT: exitCodes.timedOut,
};

/** Returns the exit code for an error. The default is `failed`. */
export function exitCodeOf(error: unknown): number {
  const code = error instanceof LetoError ? byErrorCode[error.code] : undefined;
  return code ?? exitCodes.failed;
}
