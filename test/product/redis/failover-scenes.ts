/**
 * The scenes that failover-comparison.ts stages on both engines. A scene is what one client sends around a fault. Every
 * command and subcommand of the command table is sent in each of the `forms`.
 */

import { Prng } from '../../../src/core/base/index.ts';
import { findCommand } from '../../../src/core/kv/index.ts';
import { sha1 } from '../../../src/core/lua/index.ts';
import { commandTable } from '../../../src/node/server/commands/server-commands.ts';
import { CommandGenerator } from '../../core/fuzz/command-generator.ts';
import type { Words } from '../../core/fuzz/fuzz-target.ts';

export interface Scene {
  readonly form: string;
  readonly call: Words;
  /** Sent and answered before the fault. */
  readonly before: readonly Words[];
  /** A command that is still blocked when the fault comes, and the write of another client that ends its wait. */
  readonly blocked?: { readonly in: Words; readonly until: Words };
  readonly after: readonly Words[];
}

const wordsIn = (text: string): Words[] =>
  text.split(/\s*[,\n]\s*/).map((line) => line.trim().split(' '));

const cachedScript = "return redis.call('get', 'string1')";
export const cachedSha = sha1(cachedScript);
const calling = 'return redis.call(unpack(ARGV))';
const library = `#!lua name=scenes
  local function call(keys, args) return redis.call(unpack(args)) end
  redis.register_function('call', call)
  redis.register_function{function_name = 'read', callback = call, flags = {'no-writes'}}`;

/** Restores the data that each scene starts from. The keys are those that `CommandGenerator` prefers. */
export const dataSetUp: readonly Words[] = [
  ...wordsIn(`flushall, mset string1 41 string2 text, hset hash1 a 1 b 2.5, rpush list1 1 2 1 -3
    sadd set1 1 2 -3, zadd zset1 1 a 2 b 3 c, geoadd geo1 13.36 38.11 a 155 56 b, pfadd hll1 a b, pfcount hll1
    xadd stream1 1-1 a 1, xadd stream1 2-1 b 2, xgroup create stream1 g1 0, function flush`),
  ['function', 'load', library],
];

const userSetUp = wordsIn('acl setuser ann on nopass ~* &* +@all -flushdb');

/** Restores what Redis does not replicate, so each server must get these commands. */
export const serverSetUp: readonly Words[] = [
  ...userSetUp,
  ...wordsIn('acl setuser eve, acl deluser bob, script flush'),
  ['script', 'load', cachedScript],
];

const scriptUses =
  wordsIn(`script exists ${cachedSha} ${cachedSha.toUpperCase()}, evalsha ${cachedSha} 0
  evalsha_ro ${cachedSha} 0, evalsha ${cachedSha} 1`);

/** Uses the script that was loaded before the fault in each way that needs its SHA-1. None of these loads it. */
export const scriptProbes: readonly Words[] = [...scriptUses, ['multi'], ...scriptUses, ['exec']];

/** Does the same as a restricted user, and again after EVAL. Only a primary takes these commands. */
export const userScriptProbes: readonly Words[] = [
  ...userSetUp,
  ['auth', 'ann', 'secret'],
  ...scriptProbes,
  ['eval', cachedScript, '0'],
  ...scriptProbes,
];

/**
 * The calls that need arguments and have no grammar in command-forms.ts, or that a generated call would rarely get right.
 * A command that would end the scene for all clients, such as SHUTDOWN, gets arguments that make it harmless.
 */
const writtenCalls: readonly Words[] = [
  ...wordsIn(`echo hello, select 1, auth ann secret, hello 3, watch string1, wait 0 0, waitaof 0 0 0, info replication
    subscribe news, psubscribe n*, ssubscribe news, publish news hello, spublish news hello, pubsub numsub news
    acl dryrun ann get string1, acl setuser bob on nopass, acl deluser eve, acl getuser ann, memory usage string1
    client setname shop, client setinfo lib-name shop, client kill id 99999999, client unblock 99999999, client pause 0
    client reply on, client tracking off, client caching no, client no-evict on, client no-touch on, debug sleep 0
    config get notify-keyspace-events, config set slowlog-max-len 128, latency graph command, latency history command
    command getkeys get a, command getkeysandflags get a, command docs get, command info get, module load none
    module unload none, cluster keyslot a, cluster countkeysinslot 1, cluster replicas a, cluster slaves a
    sentinel get-master-addr-by-name a, sentinel master a, sentinel replicas a, sentinel slaves a, sentinel sentinels a
    sentinel ckquorum a, sentinel failover a, failover abort, shutdown abort, replicaof 127.0.0.1 a, slaveof 127.0.0.1 a
    object encoding list1, object refcount list1, object idletime list1, object freq list1, xinfo stream stream1
    xinfo groups stream1, xinfo consumers stream1 g1, xgroup create stream1 g2 0, xgroup setid stream1 g1 0
    xgroup destroy stream1 g1, xgroup createconsumer stream1 g1 a, xgroup delconsumer stream1 g1 a, script debug no
    script exists ${cachedSha}, evalsha ${cachedSha} 0, evalsha_ro ${cachedSha} 0, function delete scenes
    function restore none, fcall read 0 get string1, fcall_ro read 0 get string1, fcall call 0 get string1
    fcall none 0, evalsha ${sha1('none')} 0, swapdb 0 1`),
  ['eval', cachedScript, '0'],
  ['eval', `#!lua flags=no-writes\n${calling}`, '0', 'del', 'string1'],
  ['eval', '(', '0'],
  ['eval_ro', cachedScript, '0'],
  ['script', 'load', 'return 1'],
  ['function', 'load', 'replace', library],
];

/** Redis would spend gigabytes on the reply to a huge negative count, or on a huge offset. */
const hugeNumber = /^-\d{5}|^53687/;

/** Returns a random call of a data command. If it blocks, it does so only briefly. */
function generatedCall(generator: CommandGenerator, name: string): Words {
  let call = generator.draw(name);
  while (call.some((word) => hugeNumber.test(word))) call = generator.draw(name);
  const timeout = findCommand(name)?.timeout?.(call.slice(1));
  return timeout ? call.with(timeout.at + 1, `${10 / timeout.unitMs}`) : call;
}

/** The commands that Redis has too. */
const commands = commandTable.listed().filter(({ since }) => since !== undefined);

/** Returns at least one call of each command and subcommand. `SEED` chooses other calls of the data commands. */
function allCalls(): Words[] {
  const generator = new CommandGenerator(new Prng(Number(process.env.SEED ?? 1)));
  return commands.flatMap(({ name, kind, group, arity, subcommands }) => {
    const written = writtenCalls.filter(([first]) => first === name);
    if (subcommands)
      return Object.entries(subcommands).flatMap(([word, { argCount = 0 }]) => {
        const own = written.filter(([, second]) => second === word);
        const needsArgs = (typeof argCount === 'number' ? argCount : argCount.min) > 0;
        if (own.length === 0 && needsArgs) throw new Error(`write a call of ${name} ${word}`);
        return own.length > 0 ? own : [[name, word]];
      });
    // A generated script could be in the cache for one scene, because another has run it.
    if (kind !== null && group !== 'scripting') return [...written, generatedCall(generator, name)];
    if (written.length === 0 && Math.abs(arity) > 1) throw new Error(`write a call of ${name}`);
    return written.length > 0 ? written : [[name]];
  });
}

type Form = (call: Words, number: number) => Partial<Scene> & Pick<Scene, 'after'>;

const inScript = (script: string, call: Words, name = 'eval') => [name, script, '0', ...call];

const forms: Readonly<Record<string, Form>> = {
  alone: (call) => ({ after: [call] }),
  'in a transaction': (call) => ({ after: [['multi'], call, ['exec']] }),
  'in a transaction that began before': (call) => ({
    before: [['multi'], call],
    after: [['exec']],
  }),
  'in a script': (call) => ({ after: [inScript(calling, call)] }),
  'in a script that catches errors': (call) => ({
    after: [inScript("return {'after', redis.pcall(unpack(ARGV))}", call)],
  }),
  'in a new script that is then called by its hash': (call, number) => {
    const script = `${calling} -- ${number}`;
    return { after: [inScript(script, call), inScript(sha1(script), ['ping'], 'evalsha')] };
  },
  'in a script with a shebang': (call) => ({ after: [inScript(`#!lua\n${calling}`, call)] }),
  'in a function that may not write': (call) => ({ after: [inScript('read', call, 'fcall')] }),
  'in two scripts of a restricted user, in a transaction with WATCH': (call) => ({
    before: wordsIn('auth ann secret'),
    after: [
      ...wordsIn('watch string2, multi'),
      inScript(calling, call),
      inScript(calling, call, 'eval_ro'),
      ['exec'],
    ],
  }),
  'while subscribed': (call) => ({ before: wordsIn('subscribe quiet'), after: [call] }),
  'while subscribed in RESP3': (call) => ({
    before: wordsIn('hello 3, subscribe quiet'),
    after: [call],
  }),
  'while blocked': (call, number) => ({
    blocked: { in: ['blpop', `jobs${number}`, '0'], until: ['rpush', `jobs${number}`, 'a'] },
    after: [call],
  }),
};

/** For each blocking command, a call that waits for the key `awaited`, and a write that ends the wait. */
const waits: Readonly<Record<string, string>> = {
  xreadgroup:
    'xreadgroup group g a block 0 streams awaited >, xadd awaited 1-1 a 1, xgroup create awaited g $ mkstream',
  xread: 'xread block 0 streams awaited 0, xadd awaited 1-1 a 1',
  blpop: 'blpop awaited 0, rpush awaited a',
  brpop: 'brpop awaited 0, rpush awaited a',
  blmpop: 'blmpop 0 1 awaited left, rpush awaited a',
  blmove: 'blmove awaited list2 left left 0, rpush awaited a',
  brpoplpush: 'brpoplpush awaited list2 0, rpush awaited a',
  bzpopmin: 'bzpopmin awaited 0, zadd awaited 1 a',
  bzpopmax: 'bzpopmax awaited 0, zadd awaited 1 a',
  bzmpop: 'bzmpop 0 1 awaited min, zadd awaited 1 a',
};

function waitingScene(name: string): Scene {
  const [call, until, ...before] = wordsIn((waits[name] ?? '').replaceAll('awaited', name));
  if (!call || !until) throw new Error(`write a call of ${name} that blocks`);
  return { form: 'blocked in it', call, before, blocked: { in: call, until }, after: [] };
}

/** The commands that delete what other scenes need. Each kind gets a fault to itself. */
const deletions = [/^script flush/, /^(flush|swapdb|function (flush|delete))/];

/** Returns the number of the kind of deletion in a scene, or -1. */
export function deletionIn({ call }: Scene): number {
  return deletions.findIndex((kind) => kind.test(call.join(' ')));
}

export function allScenes(): Scene[] {
  const calls = allCalls();
  const blocking = commands.filter((command) => 'timeout' in command).map(({ name }) => name);
  // XREADGROUP comes first, because restoring the data after another scene would end its wait.
  blocking.sort((a, b) => Number(b === 'xreadgroup') - Number(a === 'xreadgroup'));
  return [
    ...blocking.map(waitingScene),
    ...Object.entries(forms).flatMap(([form, sceneOf]) =>
      calls.map((call, number) => ({ form, call, before: [], ...sceneOf(call, number) })),
    ),
  ];
}
