/** The state machine as one client sees it, with MULTI and EXEC, and with a clock that the test moves. */

import { errorReply, okReply, type Reply } from '../../../src/core/base/index.ts';
import { findCommand, findDatabase, hasRightArity } from '../../../src/core/kv/index.ts';
import { inTransaction } from '../../core/fuzz/command-generator.ts';
import { dated, passTime, run } from '../../core/kv/transcript.ts';
import { newMachine } from '../../helpers/machines.ts';
import type { Call } from './calls.ts';

export const startDateMs = dated.dateMs;
/** Not 0, so that a reply which shows the cluster's clock instead of a duration differs from Redis's. */
const startLogTimeMs = 77_777;

export class TimedMachine {
  readonly #machine = newMachine();
  #database = 0;
  #queued: Call[] | null = null;
  #isAborted = false;

  constructor() {
    passTime(this.#machine, startLogTimeMs);
  }

  pass(passedMs: number): void {
    passTime(this.#machine, passedMs);
  }

  run(words: Call): Reply {
    const [name = '', ...args] = words;
    if (name === 'multi') [this.#queued, this.#isAborted] = [[], false];
    else if (name === 'exec') return this.#exec();
    else if (this.#queued) return this.#queue(words);
    else if (name !== 'select') return this.#run(words);
    else {
      const found = findDatabase(args[0] ?? '');
      if (typeof found !== 'number') return found;
      this.#database = found;
    }
    return okReply;
  }

  #queue(words: Call): Reply {
    const [name = '', ...args] = words;
    const spec = findCommand(name);
    if (!spec || !hasRightArity(spec.arity, args.length) || spec.checkSubcommand?.(args)) {
      this.#isAborted = true;
      return this.#run(words);
    }
    this.#queued?.push(words);
    return { type: 'simple', text: 'QUEUED' };
  }

  #exec(): Reply {
    const queued = this.#queued ?? [];
    this.#queued = null;
    if (this.#isAborted)
      return errorReply('EXECABORT Transaction discarded because of previous errors.');
    const isRead = queued.every(([name = '']) => findCommand(name)?.kind === 'read');
    return this.#run(inTransaction(queued).with(0, isRead ? 'transaction_ro' : 'transaction'));
  }

  #run(words: Call): Reply {
    const { logTimeMs } = this.#machine;
    const metadata = { logTimeMs, dateMs: logTimeMs + startDateMs - startLogTimeMs, session: null };
    return run(this.#machine, words, metadata, this.#database);
  }
}
