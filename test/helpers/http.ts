/** Sends HTTP requests with `curl`. */

import { execFile } from 'node:child_process';
import { promisify } from 'node:util';

const run = promisify(execFile);

export interface HttpReply {
  /** The HTTP status code, or 0 if there was no response. */
  readonly status: number;
  readonly body: string;
}

/** Runs `curl` with these arguments. */
export async function curl(...words: string[]): Promise<HttpReply> {
  const args = ['-s', '-w', '\n%{http_code}', ...words];
  // curl exits with an error when it gets no response, including after a redirect.
  const { stdout } = await run('curl', args).catch(() => ({ stdout: '\n0' }));
  const at = stdout.lastIndexOf('\n');
  return { status: Number(stdout.slice(at + 1)), body: stdout.slice(0, at) };
}
