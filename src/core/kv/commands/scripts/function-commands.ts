/** FUNCTION, FCALL and FCALL_RO. Libraries are replicated state, and FCALL goes through the log like EVAL. */

import {
  arrayReply,
  assertPresent,
  type ByteString,
  bulkReply,
  okReply,
  type Reply,
} from '../../../base/index.ts';
import type { Args } from '../../arguments/arguments.ts';
import type { CommandSpec, SubcommandSpec } from '../../command-spec/command.ts';
import { parseInt64 } from '../../numbers/integers.ts';
import { refuseCommand } from '../../replies/refusal.ts';
import { fieldsReply, simpleReply } from '../../replies/reply-forms.ts';
import type { FunctionLibrary } from '../../store/function-libraries.ts';
import { globMatcher, matchesGlob } from '../../store/glob.ts';
import type { Store } from '../../store/store.ts';
import { WorkMeter } from '../../store/work-meter.ts';
import { withSubcommands } from '../subcommands.ts';
import { beginCall, mayWriteReply, readingCall, writingCall } from './calls.ts';
import { chargeCompiling } from './compiled-texts.ts';
import type { FunctionRunner } from './function-runner.ts';
import { readLibraryHeader } from './library-header.ts';
import type { RunScope } from './redis-engine.ts';

/** The subcommands of FUNCTION that change no library. */
const readingSubcommands = new Set(['list', 'stats', 'dump', 'help', 'kill']);

/** Builds the function commands. `runner` looks up the FunctionRunner of the state machine that owns a store. */
export function functionCommands(runner: (store: Store) => FunctionRunner): readonly CommandSpec[] {
  return [
    {
      ...writingCall,
      name: 'fcall',
      since: '7.0.0',
      summary:
        'Runs a function of a loaded library. The call goes through the log, and every node runs it.',
      mayChangeKeys: ([name = ''], scripts) =>
        !scripts.libraries.find(name)?.flags.includes('no-writes'),
      run: (store, args, nowMs) =>
        runCall(runner(store), args, { store, nowMs, isReadOnly: false }),
    },
    {
      ...readingCall,
      name: 'fcall_ro',
      since: '7.0.0',
      summary: 'Runs a function that has the `no-writes` flag as a read, without a log entry.',
      run: (store, args, nowMs) => runCall(runner(store), args, { store, nowMs, isReadOnly: true }),
    },
    {
      name: 'function',
      group: 'scripting',
      kind: 'write',
      growsMemory: ([word = '']) => word.toLowerCase() === 'load',
      since: '7.0.0',
      arity: -2,
      keys: null,
      summary: 'Manages the Lua libraries that FCALL uses. They are replicated to all nodes.',
      mayChangeKeys: ([word = '']) => !readingSubcommands.has(word.toLowerCase()),
      cannotBeUndone: true,
      cost: { elements: null },
      ...withSubcommands('function', subcommands, (store, [word = '', ...args]) => {
        const { run } = assertPresent(subcommands[word.toLowerCase()], 'an unchecked subcommand');
        return run(store, args, runner(store));
      }),
    },
  ];
}

function runCall(runner: FunctionRunner, args: Args, scope: RunScope): Reply {
  const [wanted = '', digits = '', ...words] = args;
  const { store, nowMs, isReadOnly } = scope;
  const found = store.scripts.libraries.find(wanted) ?? refuseCommand('ERR Function not found');
  const count = Number(parseInt64(digits) ?? refuseCommand('ERR Bad number of keys provided'));
  if (count > words.length)
    return refuseCommand("ERR Number of keys can't be greater than number of args");
  if (count < 0) return refuseCommand("ERR Number of keys can't be negative");
  const neverWrites = found.flags.includes('no-writes');
  if (isReadOnly && !neverWrites) return mayWriteReply;
  const call = beginCall(words, count, scope);
  return runner.run(found, call, { store, nowMs, isReadOnly: neverWrites });
}

type Run = (store: Store, args: Args, runner: FunctionRunner) => Reply;

const any = { min: 0, max: Number.POSITIVE_INFINITY };

const subcommands: Readonly<Record<string, SubcommandSpec & { readonly run: Run }>> = {
  load: {
    categories: ['write'],
    argCount: { ...any, min: 1 },
    help: [
      '[REPLACE] <code>',
      'Installs a library on all nodes, and returns its name. The code begins with\n`#!lua name=<library>`. REPLACE allows a name that is already in use.',
    ],
    run: load,
  },
  delete: {
    categories: ['write'],
    argCount: 1,
    help: ['<library>', 'Uninstalls one library.'],
    run: remove,
  },
  list: {
    argCount: any,
    help: [
      '[LIBRARYNAME <pattern>] [WITHCODE]',
      'Describes the libraries and their functions. LIBRARYNAME filters them by a\nglob pattern, and WITHCODE adds their source.',
    ],
    run: list,
  },
  stats: { help: ['', 'Counts the libraries and the functions.'], run: showStats },
  flush: {
    categories: ['write'],
    argCount: any,
    help: ['[ASYNC|SYNC]', 'Uninstalls all libraries. ASYNC and SYNC make no difference.'],
    run: flush,
  },
  kill: {
    isRefused: true,
    help: ['', 'Always refused: a function ends by itself or at its step limit.'],
    run: () => refuseCommand('NOTBUSY No scripts in execution right now.'),
  },
  dump: {
    isRefused: true,
    help: ['', 'Always refused: use FUNCTION LIST WITHCODE.'],
    run: refusePayload,
  },
  restore: {
    categories: ['write'],
    argCount: { min: 1, max: 2 },
    isRefused: true,
    help: ['<payload> [FLUSH|APPEND|REPLACE]', 'Always refused: use FUNCTION LOAD.'],
    run: refusePayload,
  },
};

function load(store: Store, args: Args, runner: FunctionRunner): Reply {
  const { libraries } = store.scripts;
  const code = args.at(-1) ?? '';
  const unknown = args.slice(0, -1).find((word) => word.toLowerCase() !== 'replace');
  if (unknown !== undefined) return refuseCommand(`ERR Unknown option given: ${unknown}`);
  chargeCompiling(store, code);
  const { name: libraryName } = readLibraryHeader(code);
  if (args.length === 1 && libraries.has(libraryName))
    return refuseCommand(`ERR Library '${libraryName}' already exists`);
  const library = runner.load(store, code);
  for (const { name } of library.functions) {
    const owner = libraries.find(name)?.library;
    if (owner && owner.name !== library.name)
      return refuseCommand(`ERR Function ${name} already exists`);
  }
  const excess = libraries.excessWith(library);
  if (excess !== null) return refuseCommand(`ERR ${excess}; delete some with FUNCTION DELETE`);
  libraries.set(library);
  return bulkReply(library.name);
}

function remove({ scripts: { libraries } }: Store, [name = '']: Args): Reply {
  return libraries.delete(name) ? okReply : refuseCommand('ERR Library not found');
}

function flush({ scripts: { libraries } }: Store, args: Args): Reply {
  if (args.length > 1 || !/^a?sync$/i.test(args[0] ?? 'sync'))
    return refuseCommand('ERR FUNCTION FLUSH only supports SYNC|ASYNC option');
  libraries.clear();
  return okReply;
}

function list(store: Store, args: Args): Reply {
  let [pattern, withCode]: [ByteString | null, boolean] = [null, false];
  for (let at = 0; at < args.length; at += 1) {
    const word = args[at]?.toLowerCase();
    if (word === 'withcode' && !withCode) withCode = true;
    else if (word === 'libraryname' && pattern === null) {
      at += 1;
      pattern = args[at] ?? refuseCommand('ERR library name argument was not given');
    } else return refuseCommand(`ERR Unknown argument ${args[at]}`);
  }
  const matches = store.owner.rules.countsSizes
    ? globMatcher(pattern ?? '*', new WorkMeter(store))
    : (name: ByteString) => matchesGlob(pattern ?? '*', name);
  const shown = store.scripts.libraries.values().filter(({ name }) => matches(name));
  return arrayReply(shown.map((library) => describe(library, withCode)));
}

function describe({ name, code, functions }: FunctionLibrary, withCode: boolean): Reply {
  const described = functions.map(({ name: own, description, flags }) =>
    fieldsReply({ name: own, description, flags: arrayReply(flags.map(simpleReply), 'set') }),
  );
  return fieldsReply({
    library_name: name,
    engine: 'LUA',
    functions: arrayReply(described),
    ...(withCode && { library_code: code }),
  });
}

/** FUNCTION STATS. `running_script` is always null, because a function finishes before the next command runs. */
function showStats({ scripts: { libraries } }: Store): Reply {
  const counts = { libraries_count: libraries.size, functions_count: libraries.functionCount };
  return fieldsReply({ running_script: null, engines: fieldsReply({ LUA: fieldsReply(counts) }) });
}

function refusePayload(): Reply {
  return refuseCommand(
    'ERR the payload of Redis is not supported; FUNCTION LIST WITHCODE returns what FUNCTION LOAD takes',
  );
}
