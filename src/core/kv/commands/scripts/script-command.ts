/** The SCRIPT command, which manages the script cache that EVALSHA uses. */

import {
  arrayReply,
  bulkReply,
  errorReply,
  integerReply,
  okReply,
  type Reply,
} from '../../../base/index.js';
import type { Args } from '../../arguments/arguments.js';
import { basesOf, type CommandSpec } from '../../command-spec/command.js';
import { helpReply } from '../../replies/reply-forms.js';
import type { Store } from '../../store/store.js';
import { type SubcommandShape, subcommandCheck } from '../subcommands.js';
import type { ScriptRunner } from './script-runner.js';

const flushSyntax = errorReply('ERR SCRIPT FLUSH only support SYNC|ASYNC option');
const notBusy = errorReply('NOTBUSY No scripts in execution right now.');
const noDebugger = errorReply('ERR scripts run in the log of the cluster, so none can be debugged');

const helpLines = [
  'SCRIPT <subcommand> [<arg> [value] [opt] ...]. Subcommands are:',
  'DEBUG (YES|SYNC|NO)',
  '    Refused, since scripts run in the log of the cluster.',
  'EXISTS <sha1> [<sha1> ...]',
  '    Return information about the existence of the scripts in the script cache.',
  'FLUSH [ASYNC|SYNC]',
  '    Flush the Lua scripts cache of all nodes.',
  'KILL',
  '    Refused, since a script ends by the number of its steps.',
  'LOAD <script>',
  '    Load a script into the scripts cache without executing it.',
  'HELP',
  '    Prints this help.',
] as const;

export function scriptCommand(runner: (store: Store) => ScriptRunner): CommandSpec {
  return {
    ...basesOf('scripting').write,
    name: 'script',
    since: '2.6.0',
    arity: -2,
    keys: null,
    summary: 'Loads, checks and flushes Lua scripts.',
    isContainer: true,
    mayChangeKeys: () => false,
    cost: { elements: null },
    help: helpLines,
    checkSubcommand,
    check,
    run: (store, args) => checkSubcommand(args) ?? run(runner(store), store, args),
  };
}

const subcommands: Readonly<Record<string, SubcommandShape>> = {
  load: { argCount: 1 },
  exists: { argCount: { min: 1, max: Number.POSITIVE_INFINITY } },
  flush: { argCount: { min: 0, max: Number.POSITIVE_INFINITY } },
  kill: { argCount: 0 },
  debug: { argCount: 1 },
};
const checkSubcommand = subcommandCheck('script', subcommands);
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
    case 'help':
      return helpReply(helpLines);
    case 'load': {
      const script = runner.load(store, first);
      if ('type' in script) return script;
      store.scripts.use(script.sha, first);
      return bulkReply(script.sha);
    }
    case 'exists':
      return arrayReply(
        args.map((hash) => integerReply(store.scripts.has(hash.toLowerCase()) ? 1 : 0)),
      );
    default:
      store.scripts.clear();
      return okReply;
  }
}
