/** PFADD, PFCOUNT and PFMERGE. */

import { type ByteString, integerReply, okReply, type Reply } from '../../../base/index.ts';
import type { Args } from '../../arguments/arguments.ts';
import { allKeys, basesOf, type CommandSpec } from '../../command-spec/command.ts';
import { wholeKeys } from '../../costs/element-estimates.ts';
import {
  copiedText,
  hashedArguments,
  mergedCounters,
  oneCounter,
} from '../../costs/size-estimates.ts';
import { refuseCommand } from '../../replies/refusal.ts';
import type { Store } from '../../store/store.ts';
import {
  decodeRegisters,
  encodeRegisters,
  estimate,
  isDense,
  isHyperLogLog,
  registerCount,
  registerPlaceOf,
} from './registers.ts';

const { read, write } = basesOf('hyperloglog');

function registersOf(store: Store, key: ByteString): Uint8Array | null {
  const text = store.get(key);
  if (text === undefined) return null;
  if (!isHyperLogLog(text)) refuseCommand('WRONGTYPE Key is not a valid HyperLogLog string value.');
  return decodeRegisters(text) ?? refuseCommand('INVALIDOBJ Corrupted HLL object detected');
}

function save(store: Store, key: ByteString, registers: Uint8Array, mustBeDense: boolean): void {
  store.set(key, encodeRegisters(registers, mustBeDense), store.deadlineMs(key));
}

function runPfAdd(store: Store, [key = '', ...elements]: Args): Reply {
  const known = registersOf(store, key);
  const registers = known ?? new Uint8Array(registerCount);
  let hasChanged = known === null;
  for (const element of elements) {
    const { register, value } = registerPlaceOf(element);
    if ((registers[register] as number) >= value) continue;
    registers[register] = value;
    hasChanged = true;
  }
  const text = store.get(key);
  if (hasChanged) save(store, key, registers, text !== undefined && isDense(text));
  return integerReply(hasChanged ? 1 : 0);
}

/** Merges the HyperLogLogs at `keys` by taking the maximum of each register. */
function merged(store: Store, keys: Args): Uint8Array {
  const highest = new Uint8Array(registerCount);
  for (const key of keys) {
    const registers = registersOf(store, key);
    for (let at = 0; registers && at < registerCount; at += 1)
      highest[at] = Math.max(highest[at] as number, registers[at] as number);
  }
  return highest;
}

export const hyperLogLogCommands: readonly CommandSpec[] = [
  {
    ...write,
    name: 'pfadd',
    arity: -2,
    since: '2.8.9',
    summary: 'Records elements in a HyperLogLog, and returns 1 if that changed it.',
    categories: ['fast'],
    access: 'RW insert',
    cost: { elements: null, sizes: [copiedText, oneCounter, hashedArguments] },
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
    run: (store, keys) => integerReply(estimate(merged(store, keys))),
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
    run: (store, keys) => {
      const registers = merged(store, keys);
      const isAnyDense = keys.some((key) => store.has(key) && isDense(store.get(key) ?? ''));
      save(store, keys[0] ?? '', registers, isAnyDense);
      return okReply;
    },
  },
];
