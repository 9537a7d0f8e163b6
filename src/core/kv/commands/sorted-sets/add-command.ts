/** ZADD and ZINCRBY. */

import { type ByteString, integerReply, nullReply, type Reply } from '../../../base/index.ts';
import { type Args, checkBy } from '../../arguments/arguments.ts';
import { basesOf, type CommandSpec } from '../../command-spec/command.ts';
import { comparedArguments } from '../../costs/size-estimates.ts';
import { parseDouble } from '../../numbers/doubles.ts';
import { refuseCommand, refuseSyntax } from '../../replies/refusal.ts';
import type { RuleSet } from '../../rule-sets.ts';
import type { Store } from '../../store/store.ts';
import { SortedSet } from '../../values/sorted-set.ts';
import { scoreReply } from './scored-reply.ts';

const noOptions = { nx: false, xx: false, gt: false, lt: false, ch: false, incr: false };

type Options = Readonly<typeof noOptions>;

const optionPattern = /^(nx|xx|gt|lt|ch|incr)$/i;

interface Addition {
  readonly options: Options;
  readonly members: readonly { readonly member: ByteString; readonly score: number }[];
}

const { write } = basesOf('sorted-set');

function scoreOf(text: ByteString, rules: RuleSet): number {
  return parseDouble(text, rules) ?? refuseCommand('ERR value is not a valid float');
}

/** Returns the position of the first score among the arguments. The options are between the key and it. */
function scoresAt(args: Args): number {
  let at = 1;
  while (optionPattern.test(args[at] ?? '')) at += 1;
  return at;
}

export function readAddition(args: Args, rules: RuleSet): Addition {
  const start = scoresAt(args);
  const pairCount = (args.length - start) / 2;
  if (pairCount < 1 || !Number.isInteger(pairCount)) refuseSyntax();
  const options = start === 1 ? noOptions : readFlags(args.slice(1, start), pairCount);
  const members = [];
  for (let at = start; at < args.length; at += 2)
    members.push({ member: args[at + 1] ?? '', score: scoreOf(args[at] ?? '', rules) });
  return { options, members };
}

function readFlags(words: Args, pairCount: number): Options {
  const options = { ...noOptions };
  for (const word of words) options[word.toLowerCase() as keyof Options] = true;
  const { nx, xx, gt, lt, incr } = options;
  if (nx && xx) refuseCommand('ERR XX and NX options at the same time are not compatible');
  if ((nx && (gt || lt)) || (gt && lt))
    refuseCommand('ERR GT, LT, and/or NX options at the same time are not compatible');
  if (incr && pairCount > 1)
    refuseCommand('ERR INCR option supports a single increment-element pair');
  return options;
}

/** Returns a member's new score, or null when NX, XX, GT or LT prevents the update. */
function newScore(options: Options, before: number | undefined, given: number): number | null {
  if (before === undefined) return options.xx ? null : given;
  if (options.nx) return null;
  const score = options.incr ? before + given : given;
  if (Number.isNaN(score)) refuseCommand('ERR resulting score is not a number (NaN)');
  if (options.lt && score >= before) return null;
  return options.gt && score <= before ? null : score;
}

export function addTo(store: Store, key: ByteString, { options, members }: Addition): Reply {
  return store.update(key, SortedSet, (set) => {
    let count = 0;
    let latest: number | null = null;
    for (const { member, score } of members) {
      const before = set.scoreOf(member);
      latest = newScore(options, before, score);
      if (latest === null || latest === before) continue;
      set.set(member, latest);
      if (before === undefined || options.ch) count += 1;
    }
    if (!options.incr) return integerReply(count);
    return latest === null ? nullReply : scoreReply(latest, store.owner.rules);
  });
}

export const addCommands: readonly CommandSpec[] = [
  {
    ...write,
    name: 'zadd',
    arity: -4,
    since: '1.2.0',
    summary: 'Gives members their scores in a sorted set, adding those that are new.',
    categories: ['fast'],
    access: (args, rules) =>
      rules.hidesDataFromWriters && hasIncrement(args) ? 'RW access update' : 'RW update',
    event: (args) => (hasIncrement(args) ? 'zincr' : 'zadd'),
    cost: { elements: null, sizes: [comparedArguments], inScripts: ['quick', 'tree', 'searching'] },
    check: checkBy(readAddition),
    run: (store, args) => addTo(store, args[0] ?? '', readAddition(args, store.owner.rules)),
  },
  {
    ...write,
    name: 'zincrby',
    arity: 4,
    since: '1.2.0',
    summary: "Adds a number to a member's score, and returns the sum. A new member starts at 0.",
    categories: ['fast'],
    access: 'RW access update',
    event: 'zincr',
    cost: { elements: null, sizes: [comparedArguments], inScripts: ['quick', 'tree'] },
    check: checkBy(([, score = ''], rules) => scoreOf(score, rules)),
    run: (store, [key = '', score = '', member = '']) =>
      addTo(store, key, {
        options: { ...noOptions, incr: true },
        members: [{ member, score: scoreOf(score, store.owner.rules) }],
      }),
  },
];

/** Looks for INCR only among the options before the first score, because a member may also be named `incr`. */
function hasIncrement(args: Args): boolean {
  return args.slice(1, scoresAt(args)).some((word) => word.toLowerCase() === 'incr');
}
