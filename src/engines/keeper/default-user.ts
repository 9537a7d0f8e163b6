/** Undoes the ACL rules and the password that clients have given the default user of a real Redis server. */

import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { RedisProcess } from './redis-process.ts';

/** A server that takes longer is paused or stuck. */
const answerMsMax = 2000;
/** A Sentinel closes the connections of a server that it reconfigures, so one failure proves nothing. */
const attemptsMax = 3;

/** The user comes first, because it may lack the permission for CONFIG. */
const restoringCommands = [
  'ACL SETUSER default on nopass allkeys allchannels allcommands'.split(' '),
  ['CONFIG', 'SET', 'requirepass', ''],
];

/** Resolves with false if the server no longer lets us do this. */
export async function restoreByCommand(server: RedisProcess): Promise<boolean> {
  const timeout = new AbortController();
  const late = sleep(answerMsMax, null, { signal: timeout.signal }).catch(() => null);
  try {
    for (let attempt = 0; attempt < attemptsMax; attempt += 1) {
      const replies = await Promise.race([server.ask(restoringCommands), late]);
      if (replies) return replies.every(({ type }) => type !== 'error');
    }
    return false;
  } finally {
    timeout.abort();
  }
}

/** A Sentinel makes Redis save its users in its config file. Call this while the server is down, and so cannot write it. */
export async function restoreInConfig(folder: string): Promise<void> {
  const path = join(folder, 'server.conf');
  const saved = await readFile(path, 'latin1');
  const restored = saved.replace(/^(user default|requirepass) .*\n/gm, '');
  if (restored !== saved) await writeFile(path, restored, 'latin1');
}
