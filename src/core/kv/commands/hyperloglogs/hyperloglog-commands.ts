/** PFADD, PFCOUNT and PFMERGE. */

import { type ByteString, integerReply, okReply, type Reply } from '../../../base/index.ts';
import type { Args } from '../../arguments/arguments.ts';
import { allKeys, basesOf, type CommandSpec } from '../../command-spec/command.ts';
import type { Estimate } from '../../command-spec/command-cost.ts';
import { wholeKeys } from '../../costs/element-estimates.ts';
import {
  copiedBytes,
  copiedText,
  hashedArguments,
  mergedCounters,
  oneCounter,
} from '../../costs/size-estimates.ts';
import { noVisits, sinceChunks } from '../../costs/string-estimates.ts';
import { refuseCommand } from '../../replies/refusal.ts';
import type { Store } from '../../store/store.ts';
import { sliceOfText, textLengthOf } from '../../values/chunked-string.ts';
import { stringAt } from '../strings/byte-ranges.ts';
import { estimate, RememberedEstimates } from './cardinality.ts';
import { RegisterEditor, refuseCorrupt } from './register-editor.ts';
import {
  cachedEstimateOf,
  denseBytes,
  emptyHyperLogLog,
  encodeRegisters,
  isDense,
  isHyperLogLog,
  mergeInto,
  registerCount,
  registerPlaceOf,
  sparseBytesMax,
  validBytesMax,
} from './registers.ts';

const { read, write } = basesOf('hyperloglog');

const remembered = new RememberedEstimates();
/** What `merged` returns. It is reused, because allocating it takes longer than counting a small HyperLogLog. */
const highest = new Uint8Array(registerCount);

/** Returns a key's HyperLogLog. Of a string that is too long to be valid, it returns just enough to show that. */
function hyperLogLogAt(store: Store, key: ByteString): ByteString | undefined {
  const value = stringAt(store, key);
  if (value === undefined) return undefined;
  const text = sliceOfText(value, 0, validBytesMax + 1);
  if (!isHyperLogLog(text)) refuseCommand('WRONGTYPE Key is not a valid HyperLogLog string value.');
  return text;
}

/** Merges the HyperLogLogs at `keys` by taking the maximum of each register. The next call overwrites the result. */
function merged(store: Store, keys: Args): Uint8Array {
  highest.fill(0);
  for (const key of keys) {
    const text = hyperLogLogAt(store, key);
    if (text !== undefined && !mergeInto(highest, text)) refuseCorrupt();
  }
  return highest;
}

function isAnyDense(store: Store, keys: Args): boolean {
  return keys.some((key) => isDense(hyperLogLogAt(store, key) ?? emptyHyperLogLog));
}

function runPfAdd(store: Store, args: Args): Reply {
  const [key = ''] = args;
  const known = hyperLogLogAt(store, key);
  const editor = store.owner.rules.chunksLongStrings
    ? new RegisterEditor(known ?? emptyHyperLogLog)
    : reencoder(store, key);
  let hasChanged = known === undefined;
  for (let at = 1; at < args.length; at += 1) {
    const { register, value } = registerPlaceOf(args[at] as ByteString);
    if (editor.raise(register, value)) hasChanged = true;
  }
  if (hasChanged) store.set(key, editor.finish(), store.deadlineMs(key));
  return integerReply(hasChanged ? 1 : 0);
}

/** Edits a HyperLogLog as the rule sets before `chunksLongStrings` do: it decodes and encodes all registers. */
function reencoder(store: Store, key: ByteString): Pick<RegisterEditor, 'raise' | 'finish'> {
  const registers = merged(store, [key]);
  return {
    raise(register, value) {
      const isHigher = value > (registers[register] as number);
      if (isHigher) registers[register] = value;
      return isHigher;
    },
    finish: () => encodeRegisters(registers, isAnyDense(store, [key])),
  };
}

function runPfCount(store: Store, keys: Args): Reply {
  const { rules } = store.owner;
  const text =
    keys.length === 1 && rules.repliesAs72
      ? (hyperLogLogAt(store, keys[0] ?? '') ?? emptyHyperLogLog)
      : null;
  const known = text === null ? undefined : (cachedEstimateOf(text) ?? remembered.get(text));
  if (known !== undefined) return integerReply(known);
  const estimated = estimate(merged(store, keys), rules);
  if (text !== null) remembered.add(text, estimated);
  return integerReply(estimated);
}

function runPfMerge(store: Store, keys: Args): Reply {
  const [key = ''] = keys;
  const registers = merged(store, keys);
  const mustBeDense = isAnyDense(store, keys);
  const text = store.owner.rules.chunksLongStrings
    ? new RegisterEditor(hyperLogLogAt(store, key) ?? emptyHyperLogLog)
        .raiseAll(registers, mustBeDense)
        .finish()
    : encodeRegisters(registers, mustBeDense);
  store.set(key, text, store.deadlineMs(key));
  return okReply;
}

/** The cost of finding each element's register in the sparse encoding, which may grow meanwhile. */
const searchedRuns: Estimate = (store, args) => {
  const length = textLengthOf(store.value(args[0] ?? ''));
  const searched = length === denseBytes ? 0 : Math.max(sparseBytesMax, length);
  return ((args.length - 1) * Math.min(searched, validBytesMax)) / copiedBytes;
};

export const hyperLogLogCommands: readonly CommandSpec[] = [
  {
    ...write,
    name: 'pfadd',
    arity: -2,
    since: '2.8.9',
    summary: 'Records elements in a HyperLogLog, and returns 1 if that changed it.',
    categories: ['fast'],
    access: 'RW insert',
    cost: {
      elements: null,
      sizes: [copiedText, oneCounter, hashedArguments, sinceChunks(searchedRuns, noVisits)],
    },
    run: runPfAdd,
  },
  {
    ...read,
    name: 'pfcount',
    arity: -2,
    keys: allKeys,
    since: '2.8.9',
    summary: 'Estimates how many distinct elements the given HyperLogLogs have recorded together.',
    access: 'RW access',
    isPausedWithWrites: true,
    cost: { elements: wholeKeys, sizes: [mergedCounters], inScripts: ['thorough'] },
    run: runPfCount,
  },
  {
    ...write,
    name: 'pfmerge',
    arity: -2,
    keys: allKeys,
    since: '2.8.9',
    summary: 'Makes the first HyperLogLog also count all that the others have recorded.',
    access: ['RW access insert', 'RO access'],
    event: 'pfadd',
    cost: {
      elements: wholeKeys,
      sizes: [mergedCounters],
      multiplies: true,
      inScripts: ['thorough'],
    },
    run: runPfMerge,
  },
];
