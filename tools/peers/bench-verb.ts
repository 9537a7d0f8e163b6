/**
 * Supports a deprecated use of `bench:peers`. Given a flag that only `leto-cluster bench` has, it
 * runs that command against a new redis-server.
 */

import { once } from 'node:events';
import { programFile } from '../../test/helpers/program.ts';
import { missing } from '../../test/helpers/tools.ts';
import { launch } from './processes.ts';
import { startRedis } from './servers.ts';

export function hasBenchFlag(args: readonly string[]): boolean {
  return args.some((arg) => /^--(save|json|name|no-color)(=|$)/.test(arg));
}

/** Resolves with the exit code. */
export async function runBenchVerb(args: readonly string[]): Promise<number> {
  const [redis] = await startRedis({ hasRedis: !missing('redis-server') });
  if (!redis)
    throw new Error('redis-server is not installed; on Debian: apt-get install redis-server');
  process.stderr.write(
    'bench:peers: these flags are deprecated; use leto-cluster bench --against\n',
  );
  const { host, port } = await redis.leader();
  const command = [process.execPath, programFile, 'bench', '--against', `${host}:${port}`];
  const [code] = await once(launch([...command, ...args], 'inherit'), 'exit');
  await redis.close();
  return code ?? 1;
}
