/** Shared setup for the tests of the `sentinel` engine, which runs real Redis with Sentinel instead of Raft. */

import { existsSync } from 'node:fs';
import type { TestContext } from 'node:test';
import { type StartOptions, startCluster } from '../../../src/programs/library/index.ts';
import { endWithTest } from '../../helpers/resources.ts';
import { missing } from '../../helpers/tools.ts';

export const skip = missing('redis-server') || (!existsSync('/proc/self/cwd') && 'it needs /proc');

/** Starts Redis with Sentinels that disconnect all clients in a failover, as they do unless told otherwise. */
export function start(t: TestContext, options: StartOptions = {}) {
  const electionTimeoutMs = [1000, 1600] as const;
  const plain = { engine: 'sentinel', electionTimeoutMs, keepConnections: false } as const;
  return endWithTest(t, startCluster({ ...plain, ...options }));
}
