/** Makes calls to node:fs fail with a chosen error code, to imitate another operating system. */

import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { mock } from 'node:test';
import { atEnd, type CleanupScope } from './resources.ts';

interface Failure {
  /** The function's name: in node:fs if it ends in Sync, otherwise in node:fs/promises. */
  readonly call: string;
  readonly code: string;
  /** Only calls whose first argument matches fail. */
  readonly path: RegExp;
  readonly times?: number;
}

interface Injected {
  /** How many calls have failed. */
  readonly count: number;
  end(): void;
}

export function failCalls(
  t: CleanupScope,
  { call, code, path, times = Infinity }: Failure,
): Injected {
  const isSync = call.endsWith('Sync');
  const owner = (isSync ? fs : fs.promises) as unknown as Record<
    string,
    (...args: unknown[]) => unknown
  >;
  const real = owner[call];
  const mocked = mock.method(owner, call, (...args: unknown[]) => {
    if (injected.count >= times || !path.test(String(args[0]))) return real?.(...args);
    injected.count += 1;
    const error = Object.assign(new Error(`${code}: injected, ${call}`), { code, syscall: call });
    if (isSync) throw error;
    return Promise.reject(error);
  });
  const injected = {
    count: 0,
    end() {
      mocked.mock.restore();
      syncBuiltinESMExports();
    },
  };
  syncBuiltinESMExports();
  atEnd(t, injected.end);
  return injected;
}
