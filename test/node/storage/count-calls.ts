import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { type Mock, mock, type TestContext } from 'node:test';
import { atEnd } from '../../helpers/resources.ts';

/** Counts the calls to a node:fs function from any module in this thread. */
export function countCalls(
  t: TestContext,
  name: 'readSync' | 'readdirSync' | 'writeSync' | 'fdatasyncSync' | 'unlinkSync' | 'statfsSync',
) {
  const { mock: calls }: Mock<(...args: never[]) => unknown> = mock.method(fs, name);
  syncBuiltinESMExports();
  atEnd(t, () => {
    calls.restore();
    syncBuiltinESMExports();
  });
  return calls;
}
