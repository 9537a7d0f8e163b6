/** Finds the user's Redis or Valkey. */

import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { badOption } from '../../../core/base/index.js';
import { redisInstallAdvice, runsRedis } from '../../../node/platform/index.js';

const programs = ['redis-server', 'valkey-server'];
/** Before Redis 7, Sentinel's internal periods cannot be shortened, and a failover takes half a minute. */
const majorVersionMin = 7;
const versionMsMax = 10_000;

/** Finds Redis or Valkey on PATH. @throws {LetoError} LETO_BAD_OPTION, with installation advice */
export async function findRedisProgram(): Promise<string> {
  let found = '';
  for (const program of runsRedis ? programs : []) {
    const version = await versionOf(program);
    if (version === null) continue;
    if (Number.parseInt(version, 10) >= majorVersionMin) return program;
    found = `, but found ${program} ${version}`;
  }
  const need = `${programs.join(' or ')} ${majorVersionMin} or later on PATH`;
  throw badOption(`the engine sentinel needs ${need}${found}; ${redisInstallAdvice}`);
}

async function versionOf(program: string): Promise<string | null> {
  const asked = promisify(execFile)(program, ['--version'], { timeout: versionMsMax });
  return asked.then(
    ({ stdout }) => /\bv=([\d.]+)/.exec(stdout)?.[1] ?? null,
    () => null,
  );
}
