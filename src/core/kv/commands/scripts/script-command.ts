/** The SCRIPT command, which manages the script cache that EVALSHA uses. */

import {
  arrayReply,
  bulkReply,
  errorReply,
  integerReply,
  okReply,
  type Reply,
} from '../../../base/index.ts';
import type { Args } from '../../arguments/arguments.ts';
import { basesOf, type CommandSpec, type SubcommandSpecs } from '../../command-spec/command.ts';
import type { Store } from '../../store/store.ts';
import { withSubcommands } from '../subcommands.ts';
import type { ScriptRunner } from './script-runner.ts';

const flushSyntax = errorReply('ERR SCRIPT FLUSH only support SYNC|ASYNC option');
const notBusy = errorReply('NOTBUSY No scripts in execution right now.');
const noDebugger = errorReply('ERR scripts run in the log of the cluster, so none can be debugged');

export function scriptCommand(runner: (store: Store) => ScriptRunner): CommandSpec {
  return {
    ...basesOf('scripting').write,
    name: 'script',
    since: '2.6.0',
    arity: -2,
    keys: null,
    summary: 'Manages the cache of scripts that EVALSHA uses. It is replicated to all nodes.',
    mayChangeKeys: () => false,
    cost: { elements: null },
    check,
    ...withSubcommands('script', subcommands, (store, args) => run(runner(store), store, args)),
  };
}

const subcommands: SubcommandSpecs = {
  load: {
    argCount: 1,
    help: ['<script>', 'Compiles and caches a script, and returns the SHA-1 that EVALSHA takes.'],
  },
  exists: {
    argCount: { min: 1, max: Number.POSITIVE_INFINITY },
    help: [
      '<sha1> [<sha1> ...]',
      'Returns 1 for each SHA-1 whose script is cached, and 0 for the others.',
    ],
  },
  flush: {
    argCount: { min: 0, max: Number.POSITIVE_INFINITY },
    help: ['[ASYNC|SYNC]', 'Forgets all cached scripts. ASYNC and SYNC make no difference.'],
  },
  kill: {
    isRefused: true,
    help: ['', 'Always refused: a script ends by itself or at its step limit.'],
  },
  debug: {
    argCount: 1,
    isRefused: true,
    help: ['(YES|SYNC|NO)', 'Always refused: there is no script debugger.'],
  },
};
const refusals: ReadonlyMap<string, Reply> = new Map([
  ['kill', notBusy],
  ['debug', noDebugger],
]);

function check([name = '', mode = 'sync', ...more]: Args): Reply | null {
  const subcommand = name.toLowerCase();
  if (subcommand !== 'flush') return refusals.get(subcommand) ?? null;
  return /^a?sync$/i.test(mode) && more.length === 0 ? null : flushSyntax;
}

function run(runner: ScriptRunner, store: Store, [name = '', ...args]: Args): Reply {
  const [first = ''] = args;
  switch (name.toLowerCase()) {
    case 'load': {
      const script = runner.load(store, first);
      if ('type' in script) return script;
      store.scripts.use(script.sha, first);
      return bulkReply(script.sha);
    }
    case 'exists':
      return arrayReply(
        args.map((hash) =>
          integerReply(
            store.scripts.find(hash.toLowerCase(), store.owner.isReading) === undefined ? 0 : 1,
          ),
        ),
      );
    default:
      store.scripts.clear();
      return okReply;
  }
}
