/**
 * Generates calls whose keys, names and values look like the command's keywords, and observes at the store which keys
 * each call uses. Nothing here asks a command's spec for its keys.
 */

import { assertPresent, Prng } from '../../../src/core/base/index.ts';
import { allCommands, findCommand, type StateMachine } from '../../../src/core/kv/index.ts';
import { KeyMaps } from '../../../src/core/kv/store/key-maps.ts';
import { newMachine } from '../../helpers/machines.ts';
import { formsByName } from '../fuzz/command-forms.ts';
import { CommandGenerator } from '../fuzz/command-generator.ts';
import type { Words } from '../fuzz/fuzz-target.ts';
import { contentOf, entriesOf } from './content.ts';
import { dated, run, show } from './transcript.ts';

/** Redis grants these by command, because they work on a whole database. */
const databaseCommands = /^(keys|scan|randomkey|dbsize|flushall|flushdb|swapdb)$/;
/** Redis counts these as reads, although they update a consumer group or a cached count. */
const readsThatChange = /^(xreadgroup|pfcount)$/;

export const keyedNames = [...allCommands()]
  .filter((spec) => !spec.internalTo && !spec.runsScript && !databaseCommands.test(spec.name))
  .map(({ name }) => name);

/** Each key holds a mark, by which its content is recognized in a reply or in another key. */
const setUp = [
  ...[1, 2].flatMap((n) => [
    `set string${n} MARK`,
    `hset hash${n} a MARK b 2`,
    `rpush list${n} MARK 1 MARK`,
    `sadd set${n} 1 MARK`,
    `zadd zset${n} 1 a 2 MARK`,
    `geoadd geo${n} 13.36 38.11 a 13.36 38.11 MARK`,
    `pfadd hll${n} a`,
    `xadd stream${n} 1-1 a MARK`,
    `xadd stream${n} 2-1 b MARK`,
    `xgroup create stream${n} g1 0`,
    `xreadgroup group g1 a count 1 streams stream${n} >`,
  ]),
].map((line) => line.split(' '));

export interface KeyUse {
  readonly key: string;
  /** A key that is only looked up needs either permission, as for EXISTS. */
  readonly needs: 'read' | 'write' | 'either';
}

export interface ObservedCall {
  readonly words: Words;
  readonly isAccepted: boolean;
  readonly uses: readonly KeyUse[];
  /** The state machine on which the call has run. */
  readonly machine: StateMachine;
}

export function* observedCalls(name: string, count: number): Generator<ObservedCall> {
  const prng = new Prng(Number(process.env.SEED ?? 1));
  const generator = new CommandGenerator(prng);
  const keywords = (formsByName.get(name) ?? '').split(' ').filter((word) => /^[a-z]+$/.test(word));
  for (let at = 0; at < count; at += 1) {
    const args = withOptionsMoved(prng, generator.draw(name).slice(1), keywords);
    const names = prng.shuffle([
      ...new Set(args.filter((word) => /^[a-z]+\d$|^[abc]$|\*./.test(word))),
    ]);
    const disguises = prng.shuffle([...new Set(keywords)]);
    const disguised = new Map(names.map((word, n) => [word, prng.chance(0.7) && disguises[n]]));
    const rename = (word: string) => disguised.get(word) || word;
    const machine = machineWith(setUp.map((words) => words.map(rename)));
    const words = [name, ...args.map(rename)];
    yield { words, machine, ...observe(machine, words) };
  }
}

/** Moves or repeats some options, because the grammar gives them in only one order. */
function withOptionsMoved(prng: Prng, args: Words, keywords: readonly string[]): Words {
  const starts = [...args.keys()].filter((at) => keywords.includes(args[at]?.toLowerCase() ?? ''));
  const options = starts.map((start, at) => args.slice(start, starts[at + 1]));
  while (options.length > 0 && prng.chance(0.5)) {
    const [option = []] = options.splice(prng.below(options.length), 1);
    for (let copies = prng.between(1, 3); copies > 0; copies -= 1)
      options.splice(prng.below(options.length + 1), 0, option);
  }
  return [...args.slice(0, starts[0]), ...options.flat()];
}

function machineWith(commands: readonly Words[]): StateMachine {
  const machine = newMachine();
  for (const words of commands) {
    const marked = words.map((word) => (word === 'MARK' ? markOf(words[1] ?? '') : word));
    run(machine, marked);
  }
  return machine;
}

function markOf(key: string): string {
  return `<in ${key}>`;
}

function contentsOf(machine: StateMachine): Map<string, string> {
  const store = machine.keyspace.database(0);
  const textOf = (key: string, value: Parameters<typeof contentOf>[0]) =>
    `${contentOf(value)} ${store.deadlineMs(key)}`;
  return new Map(entriesOf(store).map(([key, value]) => [key, textOf(key, value)]));
}

function observe(machine: StateMachine, words: Words) {
  const [name = ''] = words;
  const before = contentsOf(machine);
  const { lookedUp, result: reply } = watchLookups(name, () => run(machine, words, dated));
  const after = contentsOf(machine);
  const isChanged = (key: string) => before.get(key) !== after.get(key);
  const isShown = (key: string) =>
    [show(reply), ...[...after].flatMap(([other, text]) => (other === key ? [] : text))].some(
      (text) => text.includes(markOf(key)),
    );
  const keys = [...new Set([...before.keys(), ...after.keys()])];
  const written = readsThatChange.test(name) ? [] : keys.filter(isChanged);
  const read = keys.filter(isShown);
  const uses: KeyUse[] = [
    ...[...lookedUp].map((key) => ({ key, needs: 'either' as const })),
    ...read.map((key) => ({ key, needs: 'read' as const })),
    ...written.map((key) => ({ key, needs: 'write' as const })),
  ];
  return { uses, isAccepted: reply.type !== 'error' };
}

/** Records only while the command itself runs, because an estimate of its cost may take any argument for a key. */
function watchLookups<Result>(name: string, action: () => Result) {
  const lookedUp = new Set<string>();
  const spec = assertPresent(findCommand(name), `${name} is no command`);
  const [{ run: runCommand }, { get }] = [spec, KeyMaps.prototype];
  const watchedRun: typeof runCommand = (...args) => {
    KeyMaps.prototype.get = function (key) {
      lookedUp.add(key);
      return get.call(this, key);
    };
    try {
      return runCommand(...args);
    } finally {
      KeyMaps.prototype.get = get;
    }
  };
  Object.assign(spec, { run: watchedRun });
  try {
    return { lookedUp, result: action() };
  } finally {
    Object.assign(spec, { run: runCommand });
  }
}

/** Returns ACL rules that grant every word of a call as a key, except for this one use. */
export function rulesWithout({ key, needs }: KeyUse, words: Words): string[] {
  const others = words.filter((word) => word !== key).map((word) => ['~', word]);
  const rest = { read: [['%W~', key]], write: [['%R~', key]], either: [] }[needs];
  const patterns = [...others, ...rest].filter(([, word = '']) => /^[\w-]+$/.test(word));
  return ['reset', 'on', 'nopass', '+@all', ...patterns.map((pattern) => pattern.join(''))];
}
