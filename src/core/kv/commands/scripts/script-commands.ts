/**
 * EVAL, EVALSHA and their read-only variants. A script goes through the log like any other write: each node runs it
 * when it applies the entry, and all get the same result. NOSCRIPT is also decided at apply time.
 */

import { type ByteString, errorReply, notAnIntegerReply, type Reply } from '../../../base/index.ts';
import type { Args } from '../../arguments/arguments.ts';
import type { CommandSpec } from '../../command-spec/command.ts';
import { parseInt64 } from '../../numbers/integers.ts';
import type { Store } from '../../store/store.ts';
import { beginCall, readingCall, writingCall } from './calls.ts';
import type { RunScope } from './redis-engine.ts';
import { scriptCommand } from './script-command.ts';
import { readHeader } from './script-header.ts';
import type { ScriptRunner } from './script-runner.ts';

const noScript = errorReply('NOSCRIPT No matching script. Please use EVAL.');
const tooManyKeys = errorReply("ERR Number of keys can't be greater than number of args");
const negativeKeys = errorReply("ERR Number of keys can't be negative");

const shaDigits = 40;

type FindRunner = (store: Store) => ScriptRunner;

/** How a command finds its script from its first argument. */
interface Source {
  readonly name: string;
  readonly what: string;
  check(args: Args): Reply | null;
  /** `find` looks up a cached script by its SHA-1. */
  bodyOf(first: ByteString, find: (sha: string) => ByteString | undefined): ByteString | undefined;
}

const sources: readonly Source[] = [
  { name: 'eval', what: 'the given Lua code', check: checkKeyCount, bodyOf: (body) => body },
  {
    name: 'evalsha',
    what: 'the cached script with the given SHA-1',
    check: (args) => (args[0]?.length === shaDigits ? checkKeyCount(args) : noScript),
    bodyOf: (hash, find) => find(hash.toLowerCase()),
  },
];

/** Builds the script commands. `runner` looks up the ScriptRunner of the state machine that owns a store. */
export function scriptCommands(runner: FindRunner): readonly CommandSpec[] {
  const writes = sources.map(
    (source): CommandSpec => ({
      ...writingCall,
      name: source.name,
      since: '2.6.0',
      summary: `Runs ${source.what} atomically. The call goes through the log, and every node runs it.`,
      mayChangeKeys: ([first = ''], scripts) =>
        mayWrite(source.bodyOf(first, (sha) => scripts.get(sha)) ?? ''),
      check: source.check,
      run: (store, args, nowMs) => run(runner, source, args, { store, nowMs, isReadOnly: false }),
    }),
  );
  const reads = sources.map(
    (source): CommandSpec => ({
      ...readingCall,
      name: `${source.name}_ro`,
      since: '7.0.0',
      summary: `Runs ${source.what} as a read, outside the log. The script may not write.`,
      run: (store, args, nowMs) =>
        source.check(args) ?? run(runner, source, args, { store, nowMs, isReadOnly: true }),
    }),
  );
  return [...writes, ...reads, scriptCommand(runner)];
}

function checkKeyCount(args: Args): Reply | null {
  const count = parseInt64(args[1] ?? '');
  if (count === null) return notAnIntegerReply;
  if (count > args.length - 2) return tooManyKeys;
  return count < 0 ? negativeKeys : null;
}

/** Finds, compiles and runs a script. Its first argument is followed by `numkeys`, then KEYS, then ARGV. */
function run(findRunner: FindRunner, source: Source, args: Args, scope: RunScope): Reply {
  const { store, isReadOnly } = scope;
  const { scripts, owner } = store;
  const body = source.bodyOf(args[0] ?? '', (sha) => scripts.find(sha, owner.isReading));
  if (body === undefined) return noScript;
  const runner = findRunner(store);
  const script = runner.load(store, body);
  if ('type' in script) return script;
  const reply = runner.run(script, beginCall(args.slice(2), Number(args[1]), scope), scope);
  // Cache the script only now, so that a run aborted as too slow (trial.ts) leaves the cache unchanged.
  if (owner.isReading) {
    if (!scripts.has(script.sha)) scripts.unshared?.add(script.sha, body);
  } else if (!isReadOnly || owner.rules.runsScriptsAs72) scripts.use(script.sha, body);
  return reply;
}

/** Returns false only if the script's shebang line declares the `no-writes` flag. */
function mayWrite(body: ByteString): boolean {
  const header = readHeader(body);
  return 'type' in header || !header.flags?.includes('no-writes');
}
