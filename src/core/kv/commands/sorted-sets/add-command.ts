/** ZADD and ZINCRBY. */

import { type ByteString, integerReply, nullReply, type Reply } from '../../../base/index.js';
import { type Args, checkBy } from '../../arguments/arguments.js';
import { basesOf, type CommandSpec } from '../../command-spec/command.js';
import { comparedArguments } from '../../costs/size-estimates.js';
import { parseDouble } from '../../numbers/doubles.js';
import { refuseCommand, refuseSyntax } from '../../replies/refusal.js';
import type { Store } from '../../store/store.js';
import { SortedSet } from '../../values/sorted-set.js';
import { scoreReply } from './scored-reply.js';

const optionWords = ['nx', 'xx', 'gt', 'lt', 'ch', 'incr'] as const;

type Option = (typeof optionWords)[number];

interface Addition {
  readonly options: ReadonlySet<Option>;
  readonly pairs: readonly (readonly [score: number, member: ByteString])[];
}

const { write } = basesOf('sorted-set');

function scoreOf(text: ByteString): number {
  return parseDouble(text) ?? refuseCommand('ERR value is not a valid float');
}

export function readAddition([, ...words]: Args): Addition {
  const options = new Set<Option>();
  const optionOf = (word = '') => optionWords.find((option) => option === word.toLowerCase());
  let at = 0;
  for (let option = optionOf(words[0]); option; option = optionOf(words[at])) {
    options.add(option);
    at += 1;
  }
  const rest = words.slice(at);
  if (rest.length === 0 || rest.length % 2 === 1) refuseSyntax();
  checkOptions(options, rest.length / 2);
  const pairs: [number, ByteString][] = [];
  for (let pair = 0; pair < rest.length; pair += 2)
    pairs.push([scoreOf(rest[pair] ?? ''), rest[pair + 1] ?? '']);
  return { options, pairs };
}

function checkOptions(options: ReadonlySet<Option>, pairCount: number): void {
  const [nx, xx, gt, lt] = optionWords.map((word) => options.has(word));
  if (nx && xx) refuseCommand('ERR XX and NX options at the same time are not compatible');
  if ((nx && (gt || lt)) || (gt && lt))
    refuseCommand('ERR GT, LT, and/or NX options at the same time are not compatible');
  if (options.has('incr') && pairCount > 1)
    refuseCommand('ERR INCR option supports a single increment-element pair');
}

/** Returns a member's new score, or null when NX, XX, GT or LT prevents the update. */
function newScore(
  options: ReadonlySet<Option>,
  before: number | undefined,
  given: number,
): number | null {
  if (before === undefined) return options.has('xx') ? null : given;
  if (options.has('nx')) return null;
  const score = options.has('incr') ? before + given : given;
  if (Number.isNaN(score)) refuseCommand('ERR resulting score is not a number (NaN)');
  if (options.has('lt') && score >= before) return null;
  return options.has('gt') && score <= before ? null : score;
}

export function addTo(store: Store, key: ByteString, { options, pairs }: Addition): Reply {
  let [added, updated, latest]: [number, number, number | null] = [0, 0, null];
  store.update(key, SortedSet, (set) => {
    for (const [given, member] of pairs) {
      const before = set.scoreOf(member);
      latest = newScore(options, before, given);
      if (latest === null || latest === before) continue;
      set.set(member, latest);
      if (before === undefined) added += 1;
      else updated += 1;
    }
  });
  if (options.has('incr')) return latest === null ? nullReply : scoreReply(latest);
  return integerReply(options.has('ch') ? added + updated : added);
}

export const addCommands: readonly CommandSpec[] = [
  {
    ...write,
    name: 'zadd',
    arity: -4,
    since: '1.2.0',
    summary: 'Gives members their scores in a sorted set, adding those that are new.',
    categories: ['fast'],
    event: (args) => (hasIncrement(args) ? 'zincr' : 'zadd'),
    cost: { elements: null, sizes: [comparedArguments], inScripts: ['quick', 'tree', 'searching'] },
    check: checkBy(readAddition),
    run: (store, args) => addTo(store, args[0] ?? '', readAddition(args)),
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
    check: checkBy(([, score = '']) => scoreOf(score)),
    run: (store, [key = '', score = '', member = '']) =>
      addTo(store, key, { options: new Set(['incr']), pairs: [[scoreOf(score), member]] }),
  },
];

/** Looks for INCR only among the options before the first score, because a member may also be named `incr`. */
function hasIncrement([, ...args]: Args): boolean {
  const scoreAt = args.findIndex((word) => !/^(nx|xx|gt|lt|ch|incr)$/i.test(word));
  return args.slice(0, scoreAt).some((word) => word.toLowerCase() === 'incr');
}
