/** Defines the options of `export` and `import`. Their implementation, move-data.ts, is loaded on demand. */

import type { Command } from 'commander';
import type { CopyFlags } from './export-access.ts';
import { addAccessOptions } from './node-access.ts';
import { globalOptionsOf } from './verb.ts';

export function defineExport(verb: Command): void {
  verb
    .argument('<redis-url|file>', 'a new file, or redis://[user@]host[:port]; rediss:// for TLS')
    .option('--force', 'replace the file, or write into a server that is not empty');
  defineCopy(verb, 'export');
}

export function defineImport(verb: Command): void {
  verb
    .argument('<redis-url|file>', 'an export, or redis://[user@]host[:port]; rediss:// for TLS')
    .option('--force', 'write into a cluster that is not empty')
    .option('--allow-inexact', 'copy a server that is being written to, or that may lack data');
  defineCopy(verb, 'import');
}

function defineCopy(verb: Command, direction: 'export' | 'import'): void {
  verb
    .option('--skip-unsupported', 'leave out what cannot be moved, instead of refusing')
    .option('--redis-password-file <file>', 'password for the URL (default: $REDISCLI_AUTH)')
    .option('--redis-tls-ca <file>', 'CA of a rediss:// server (default: the public CAs)')
    .option('--redis-tls-cert <file>', 'certificate of this client, if that server wants one')
    .option('--redis-tls-key <file>', 'its private key')
    .option('--join <host:port>', 'a member of a cluster of `leto` processes, instead of --name');
  addAccessOptions(verb).action(async (place: string, flags: CopyFlags) => {
    const { moveData } = await import('./move-data.ts');
    await moveData(direction, place, flags, globalOptionsOf(verb));
  });
}
