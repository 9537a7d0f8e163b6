/**
 * Finds out which calls each rule set refuses, with the current state machine or with that of a release. It tries every
 * option in the fuzzer's grammar, and near misses of those calls. Nearly all are refused, so it lists the others.
 */

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { Prng } from '../../../src/core/base/index.ts';
import type * as Kv from '../../../src/core/kv/index.ts';
import { root, sourceFiles } from '../../product/style/source-files.ts';
import { formsByName } from '../fuzz/command-forms.ts';
import {
  firstCommands,
  inScript,
  inTransaction,
  type Part,
  partsByName,
} from '../fuzz/command-generator.ts';
import { wordKinds } from '../fuzz/command-words.ts';
import type { Words } from '../fuzz/fuzz-target.ts';
import { dated } from './transcript.ts';

type Accepts = (words: Words) => boolean;

const oddValues = ['', '-1', '0', '1.5', '+1', '0x1', 'nan', '9223372036854775808'];

/** The words for the placeholders that have no usual word, or whose first usual word some commands refuse. */
const placeholders: Readonly<Record<string, Words>> = {
  ...{ count: ['1'], index: ['1'], database: ['1'], id: ['9'], place: ['13', '38'] },
  ...{ streams: ['stream1', '0'], calling: ['return 1', '0'], command: [], read: [] },
};

/** These succeed only with another name than the one that their placeholder stands for. */
const otherCalls = ['copy string1 string2', 'xgroup create stream1 g2 0'].map((line) =>
  line.split(' '),
);

function wordsOf(token: string): Words {
  const [, counted, kind] = /^<(n:)?(\w+)>$/.exec(token) ?? [];
  if (kind === undefined) return token === '' ? [] : [token];
  const words = placeholders[kind] ?? wordKinds[kind]?.usual.slice(0, 1) ?? assert.fail(token);
  return counted ? ['1', ...words] : words;
}

/** Returns the shortest call of a grammar, and the calls that differ from it in one choice or option. */
function callsOf(parts: readonly Part[]): Words[] {
  const choices = parts.map((part): Words[] => {
    if (typeof part === 'string') return [wordsOf(part)];
    return [...(part.bracket === '[' ? [[]] : []), ...part.choices.flatMap(callsOf)];
  });
  const shortest = choices.map(([first = []]) => first);
  const others = choices.flatMap((each, at) =>
    each.slice(1).map((words) => shortest.with(at, words)),
  );
  return [shortest, ...others].map((call) => call.flat());
}

const sources = sourceFiles('src/core/kv/commands').map((file) => ({
  folder: dirname(file),
  text: readFileSync(join(root, file), 'utf8'),
}));

/**
 * Returns the quoted words and the property names in the code of a group of commands. A new option is among them even
 * if nobody has added it to the grammar.
 */
function vocabularyOf(group: string): string[] {
  const definition = new RegExp(`(basesOf\\(|group: )'${group}'`);
  const own = sources.filter(({ text }) => definition.test(text)).map(({ folder }) => folder);
  const read = sources.filter(({ folder }) => folder.endsWith('/commands') || own.includes(folder));
  return [
    ...new Set(read.flatMap(({ text }) => text.match(/(?<=')[a-z_-]+(?=')|\b[a-z]+(?=: )/g) ?? [])),
  ];
}

/** Returns a function that says whether a rule set accepts a command in the log. Each command finds the same data. */
function acceptsUnder(build: typeof Kv, ruleSet: number): Accepts {
  const commandOf = ([name = '', ...args]: Words) => ({
    spec: build.findCommand(name) ?? assert.fail(),
    args,
  });
  const prepare = () => {
    const machine = new build.StateMachine();
    for (const words of [...firstCommands(new Prng(1)), ['script', 'load', ...wordsOf('<script>')]])
      machine.apply(build.encodeCommand(commandOf(words), { ...dated, ruleSet }));
    return machine;
  };
  let machine = prepare();
  const digest = machine.digest();
  return (words) => {
    // A rollback is faster than a new machine. However, a script begins its own, and they cannot be nested.
    const isScript = /^(eval|fcall|for_user)/.test(words[0] ?? '');
    if (!isScript) machine.keyspace.beginUndo();
    // A transaction takes reads into the log too, and checks the arguments under the log's rule set.
    const reply = machine.run(commandOf(inTransaction([words])));
    if (!isScript) machine.keyspace.endUndo('undo');
    const isAccepted = reply.type === 'array' && reply.items[0]?.type !== 'error';
    // The rollback covers only keys.
    if (isAccepted && machine.digest() !== digest) machine = prepare();
    return isAccepted;
  };
}

/** Returns the accepted calls that differ from `call` in one value, one of its `options`, or one more keyword. */
function nearMisses(
  call: Words,
  options: Words,
  keywords: Words,
  arity: number,
  accepts: Accepts,
): Words[] {
  return call.flatMap((_, before) => {
    const at = before + 1;
    const tryEach = (words: Words, deleted: number, ...values: Words) => {
      const callWith = (word: string) => call.toSpliced(at, deleted, word, ...values);
      // Where any word will do, as for a key, there is no need to try them all.
      return accepts(callWith('anything'))
        ? [callWith('anything')]
        : words.map(callWith).filter(accepts);
    };
    const word = call[at];
    const replaced =
      word === undefined ? [] : tryEach(options.includes(word) ? keywords : oddValues, 1);
    return arity > 0
      ? replaced
      : [...replaced, ...tryEach(keywords, 0), ...tryEach(keywords, 0, '1')];
  });
}

/** Returns the calls of a command that a rule set accepts. `vocabulary` has the words to try as options. */
function acceptedCalls(
  { name, arity }: Kv.CommandSpec,
  vocabulary: Words,
  accepts: Accepts,
): Words[] {
  const written = otherCalls.filter(([first]) => first === name);
  const calls = [...callsOf([name, ...(partsByName.get(name) ?? [])]), ...written].filter(accepts);
  const options =
    formsByName
      .get(name)
      ?.split(' ')
      .filter((token) => /^[a-z]+$/.test(token)) ?? [];
  return calls.flatMap((call) => {
    // The whole vocabulary is tried once for each subcommand. The other calls show which options can be combined.
    const isFirst = call === calls.find((other) => other[1] === call[1]);
    return [
      call,
      ...nearMisses(call, options, isFirst ? [...options, ...vocabulary] : options, arity, accepts),
    ];
  });
}

/** Tries the first `count` rule sets, and returns sorted lines such as `zrank zset1 a withscore: rule sets 3 4 5 6`. */
export function acceptedBy(build: typeof Kv, count = build.allRuleSets.length): string[] {
  const ruleSets = build.allRuleSets
    .slice(0, count)
    .map((rules) => ({ ...rules, accepts: acceptsUnder(build, rules.number) }));
  const numbers = new Map<string, Set<number>>();
  for (const spec of build.allCommands()) {
    const vocabulary = vocabularyOf(spec.group);
    const [shortest = []] = callsOf([spec.name, ...(partsByName.get(spec.name) ?? [])]);
    for (const { number, unknownToScripts, accepts } of ruleSets) {
      // Only a script can have brought a command into the log before the command existed.
      const calls = unknownToScripts.includes(spec.name)
        ? []
        : acceptedCalls(spec, vocabulary, accepts);
      if (accepts(inScript(shortest))) calls.push([...shortest, '(in a script)']);
      for (const call of calls.map((words) => words.map((word) => word || '""').join(' ')))
        numbers.set(call, (numbers.get(call) ?? new Set<number>()).add(number));
    }
  }
  return [...numbers].map(([call, all]) => `${call}: rule sets ${[...all].join(' ')}`).sort();
}
