/**
 * Loaded into a program by hanging-disk.slow.test.ts. Makes each file flush block in a system call,
 * by opening the named pipe `HANGING_PIPE`, which has no writer. Before blocking, it creates a
 * marker file beside the pipe.
 */

import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';

const pipe = process.env.HANGING_PIPE ?? '';

function hangs(): boolean {
  if (!fs.existsSync(pipe)) return false;
  fs.writeFileSync(`${pipe}.reached`, '');
  return true;
}

fs.fdatasyncSync = () => {
  if (hangs()) fs.openSync(pipe, 'r');
};
syncBuiltinESMExports();

const handle = await fs.promises.open(process.execPath);
Object.getPrototypeOf(handle).datasync = async () => {
  if (hangs()) await fs.promises.open(pipe, 'r');
};
await handle.close();
