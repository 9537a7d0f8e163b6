import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { type Mock, mock, type TestContext } from 'node:test';
import { atEnd } from '../../helpers/resources.js';

/** Counts the calls of a function of the file system, from any module of this thread. */
export function countCalls(
  t: TestContext,
  name: 'writeSync' | 'fdatasyncSync' | 'unlinkSync' | 'statfsSync',
) {
  const { mock: calls }: Mock<(...args: never[]) => unknown> = mock.method(fs, name);
  syncBuiltinESMExports();
  atEnd(t, () => {
    calls.restore();
    syncBuiltinESMExports();
  });
  return calls;
}
