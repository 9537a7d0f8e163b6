/**
 * EVAL, EVALSHA and their read-only variants. A script goes through the log like any other write: each node runs it
 * when it applies the entry, and all get the same result. NOSCRIPT is also decided at apply time.
 */

import { type ByteString, errorReply, notAnIntegerReply, type Reply } from '../../../base/index.js';
import { type CommandSpec, keysAfterCount } from '../../command-spec/command.js';
import { parseInt64 } from '../../numbers/integers.js';
import type { Store } from '../../store/store.js';
import type { Script } from './compiled-texts.js';
import { scriptCommand } from './script-command.js';
import { readHeader } from './script-header.js';
import type { ScriptRunner } from './script-runner.js';

const noScript = errorReply('NOSCRIPT No matching script. Please use EVAL.');
const tooManyKeys = errorReply("ERR Number of keys can't be greater than number of args");
const negativeKeys = errorReply("ERR Number of keys can't be negative");

const shaDigits = 40;

const common = { group: 'scripting', arity: -3, keys: keysAfterCount(2) } as const;
const write = {
  ...common,
  kind: 'write',
  growsMemory: true,
  needsDate: () => true,
  since: '2.6.0',
} as const;
const read = { ...common, kind: 'read', growsMemory: false, since: '7.0.0' } as const;

/** Builds the script commands. `runner` looks up the ScriptRunner of the state machine that owns a store. */
export function scriptCommands(runner: (store: Store) => ScriptRunner): readonly CommandSpec[] {
  return [...writeCommands(runner), ...readCommands(runner), scriptCommand(runner)];
}

function writeCommands(runner: (store: Store) => ScriptRunner): readonly CommandSpec[] {
  return [
    {
      ...write,
      name: 'eval',
      summary: 'Executes a server-side Lua script.',
      access: 'RW access update',
      runsScript: () => true,
      mayChangeKeys: ([body = '']) => mayWrite(body),
      cost: { elements: null, multiplies: true },
      check: checkKeyCount,
      run: (store, [body = '', ...args], nowMs) => {
        const script = runner(store).load(store, body);
        if ('type' in script) return script;
        return runAndCache(runner(store), script, body, store, args, nowMs);
      },
    },
    {
      ...write,
      name: 'evalsha',
      summary: 'Executes a server-side Lua script by SHA1 digest.',
      access: 'RW access update',
      runsScript: () => true,
      mayChangeKeys: ([hash = ''], scripts) => mayWrite(scripts.get(hash.toLowerCase()) ?? ''),
      cost: { elements: null, multiplies: true },
      check: checkHash,
      run: (store, [hash = '', ...args], nowMs) => {
        const body = store.scripts.get(hash.toLowerCase());
        if (body === undefined) return noScript;
        const script = runner(store).load(store, body);
        if ('type' in script) return script;
        return runAndCache(runner(store), script, body, store, args, nowMs);
      },
    },
  ];
}

function readCommands(runner: (store: Store) => ScriptRunner): readonly CommandSpec[] {
  return [
    {
      ...read,
      name: 'eval_ro',
      summary: 'Executes a read-only server-side Lua script.',
      runsScript: () => true,
      cost: { elements: null },
      run: (store, [body = '', ...args], nowMs) => {
        const refusal = checkKeyCount([body, ...args]);
        if (refusal) return refusal;
        const script = runner(store).load(store, body);
        return 'type' in script ? script : run(runner(store), script, store, args, nowMs, true);
      },
    },
    {
      ...read,
      name: 'evalsha_ro',
      summary: 'Executes a read-only server-side Lua script by SHA1 digest.',
      runsScript: () => true,
      cost: { elements: null },
      run: (store, [hash = '', ...args], nowMs) => {
        const refusal = checkHash([hash, ...args]);
        const body = store.scripts.get(hash.toLowerCase());
        if (refusal || body === undefined) return refusal ?? noScript;
        const script = runner(store).load(store, body);
        return 'type' in script ? script : run(runner(store), script, store, args, nowMs, true);
      },
    },
  ];
}

function checkKeyCount([, digits = '', ...words]: readonly ByteString[]): Reply | null {
  const count = parseInt64(digits);
  if (count === null) return notAnIntegerReply;
  if (count > words.length) return tooManyKeys;
  return count < 0 ? negativeKeys : null;
}

function checkHash(args: readonly ByteString[]): Reply | null {
  return args[0]?.length === shaDigits ? checkKeyCount(args) : noScript;
}

/** Runs a script and only then caches it, so that a run aborted as too slow (trial.ts) leaves the cache unchanged. */
function runAndCache(
  runner: ScriptRunner,
  script: Script,
  body: ByteString,
  store: Store,
  args: readonly ByteString[],
  nowMs: number,
): Reply {
  const reply = run(runner, script, store, args, nowMs, false);
  store.scripts.use(script.sha, body);
  return reply;
}

/** Runs a compiled script. The argument list is `numkeys`, then KEYS, then ARGV. */
function run(
  runner: ScriptRunner,
  script: Script,
  store: Store,
  [digits, ...words]: readonly ByteString[],
  nowMs: number,
  isReadOnly: boolean,
): Reply {
  const keyCount = Number(digits);
  // `runCount` is replicated state, so a read-only script must not increment it.
  if (!isReadOnly) store.scripts.runCount += 1;
  const seed = isReadOnly ? nowMs : store.scripts.runCount;
  const call = { keys: words.slice(0, keyCount), args: words.slice(keyCount), seed };
  return runner.run(script, call, { store, nowMs, isReadOnly });
}

/** Returns false only if the script's shebang line declares the `no-writes` flag. */
function mayWrite(body: ByteString): boolean {
  const header = readHeader(body);
  return 'type' in header || !header.isReadOnly;
}
