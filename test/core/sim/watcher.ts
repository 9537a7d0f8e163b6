/**
 * Gives the workload's transactions real fingerprints. Each is taken when the transaction before is sent, often at
 * another node, so that writes, snapshots and elections fall between WATCH and EXEC.
 */

import type { Command, KeyWatch, WatchedKey } from '../../../src/core/kv/index.ts';
import { watchKey } from '../kv/watching.ts';
import type { SimNode } from './node.ts';

export class Watcher {
  #last: { readonly watch: KeyWatch; readonly taken: WatchedKey } | null = null;
  #count = 0;

  /** Puts the last watched key into a transaction that watches one, and watches the transaction's own key at `node`. */
  complete(command: Command, { replica }: SimNode): Command {
    const [watchedCount, key = '', , ...rest] = command.args;
    if (command.spec.name !== 'transaction' || watchedCount !== '1' || !replica) return command;
    const last = this.#last;
    const watch = watchKey(replica.machine, key);
    this.#last = { watch, taken: watch.forExec() };
    if (!last) return command;
    this.#count += 1;
    // Every other EXEC is as late as can be, so that only the replicated state can notice a write.
    const watched = this.#count % 2 === 0 ? last.taken : last.watch.forExec();
    last.watch.end();
    return { ...command, args: ['1', watched.key, watched.fingerprint, ...rest] };
  }
}
