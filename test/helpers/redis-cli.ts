/** Runs `redis-cli --tls`, for tests of ports with TLS. */

import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import type { TlsSettings } from '../../src/core/control/index.ts';

const run = promisify(execFile);

/** For `test`'s `skip`: false when redis-cli supports TLS, otherwise the reason to skip. */
export async function lacksTls(): Promise<string | false> {
  const help = await run('redis-cli', ['--help']).catch(({ stdout, stderr }) => ({
    stdout,
    stderr,
  }));
  return `${help.stdout}${help.stderr}`.includes('--tls') ? false : 'this redis-cli has no TLS';
}

/** Sends one command with the certificate in the files of `tls`; resolves with the printed reply. */
export async function askByTls({ cert, key, ca }: TlsSettings, port: number, ...words: string[]) {
  const tls = ['--tls', '--cert', cert, '--key', key, '--cacert', ca];
  return (await run('redis-cli', [...tls, '-p', String(port), ...words])).stdout.trim();
}
