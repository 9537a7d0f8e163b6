/** Loaded into each thread by flushes.slow.test.ts. Adds a line to the file `FLUSH_NOTES` for each flush. */

import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { Level } from 'level';

function note(kind: string): void {
  fs.appendFileSync(process.env.FLUSH_NOTES ?? '', `${kind}\n`);
}

fs.fdatasyncSync = () => note('file');
fs.fsyncSync = () => note('folder');
syncBuiltinESMExports();

Level.prototype.batch = new Proxy(Level.prototype.batch, {
  apply(batch, database, args) {
    if (args[1]?.sync) note('batch');
    return Reflect.apply(batch, database, args);
  },
});
