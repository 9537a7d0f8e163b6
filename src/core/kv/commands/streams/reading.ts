/** Parses the arguments of XREAD and XREADGROUP, to execute them, to find their keys and to estimate their running time. */

import type { ByteString } from '../../../base/index.ts';
import { type Args, countOf, numberOf, readOptions } from '../../arguments/arguments.ts';
import type { TimeoutPlace } from '../../command-spec/command.ts';
import { refuseCommand, refuseSyntax, unlessRefused } from '../../replies/refusal.ts';
import { latestRuleSet, type RuleSet } from '../../rule-sets.ts';

export interface Reading {
  readonly countMax: number;
  readonly group: { readonly name: ByteString; readonly consumer: ByteString } | null;
  readonly isAcknowledged: boolean;
  /** The BLOCK timeout, where 0 means forever. Null if the command does not block. */
  readonly timeoutMs: number | null;
  readonly timeoutPlace: TimeoutPlace | null;
  readonly sources: readonly { readonly key: ByteString; readonly from: ByteString }[];
}

/** Returns whether the option BLOCK comes before any mistake in the arguments. */
export function reachesBlock(words: Args, isGroup: boolean): boolean {
  let isReached = false;
  unlessRefused(() =>
    readReading(words, isGroup, latestRuleSet, () => {
      isReached = true;
    }),
  );
  return isReached;
}

export function readReading(
  words: Args,
  isGroup: boolean,
  rules = latestRuleSet,
  onBlock?: () => void,
): Reading {
  let group: Reading['group'] = null;
  const given = readOptions(words, {
    count: (next) => Math.max(0, numberOf(next())),
    block: (next, _, at) => {
      const text = next();
      onBlock?.();
      return { at, ms: timeoutIn(text) };
    },
    noack: () => isGroup || refuseGroupOption('NOACK'),
    group: (next) => {
      group = { name: next(), consumer: next() };
      if (!isGroup) refuseGroupOption('GROUP');
    },
    streams: (_, rest) => {
      const sources = sourcesOf(rest()) ?? refuseUnbalanced(isGroup, rules);
      if (isGroup && !group) refuseCommand('ERR Missing GROUP option for XREADGROUP');
      return sources;
    },
  });
  const { noack: isAcknowledged = false, block, streams: sources = [] } = given;
  if (sources.length === 0) refuseSyntax();
  const countMax = given.count || Number.POSITIVE_INFINITY;
  const timeoutPlace = block ? ({ at: block.at, unitMs: 1 } as const) : null;
  return { countMax, group, isAcknowledged, timeoutMs: block?.ms ?? null, timeoutPlace, sources };
}

function refuseGroupOption(option: string): never {
  return refuseCommand(
    `ERR The ${option} option is only supported by XREADGROUP. You called XREAD instead.`,
  );
}

function timeoutIn(text: ByteString): number {
  numberOf(text, 'ERR timeout is not an integer or out of range');
  return countOf(text, 'ERR timeout is negative');
}

function refuseUnbalanced(isGroup: boolean, { keepsStreamsAs72 }: RuleSet): never {
  const [name, id] = isGroup ? ["'xreadgroup'", '>'] : ["'xread'", '$'];
  const [shownName, shownId] = keepsStreamsAs72 ? [name, id] : ['XREAD', '$'];
  return refuseCommand(
    `ERR Unbalanced ${shownName} list of streams: for each stream key an ID or '${shownId}' must be specified.`,
  );
}

/** Pairs the keys with their IDs. Null if there are not as many of each. */
function sourcesOf(words: Args): Reading['sources'] | null {
  if (words.length % 2 === 1) return null;
  const count = words.length / 2;
  return words.slice(0, count).map((key, at) => ({ key, from: words[count + at] ?? '' }));
}
