/**
 * Counts the memory that a running Lua script can still reach, as a garbage collector would find it. It looks only at
 * the script's own state, so the count is the same on all machines.
 */

import type { Meter } from './meter.ts';
import { Table } from './table.ts';
import {
  Closure,
  Coroutine,
  type LuaTable,
  type LuaValue,
  NativeFunction,
  SharedCell,
} from './values.ts';

/** Estimates the bytes reachable from `roots`. Each value visited counts towards the script's step limit. */
export function countLiveBytes(meter: Meter, roots: readonly LuaValue[]): number {
  const seen = new Set<object>();
  // Under the older script limits (`isStrict` off), a nil in `roots` ends the count early. Keep this quirk, so that
  // scripts in old Raft logs replay with the same result.
  const waiting: unknown[] = meter.isStrict ? [roots] : [...roots];
  let bytes = 0;
  const visit = (value: unknown) => {
    if (typeof value === 'string') bytes += value.length;
    else if (typeof value === 'object' && value !== null && !seen.has(value)) {
      seen.add(value);
      waiting.push(value);
    }
  };
  for (let value = waiting.pop(); value !== undefined; value = waiting.pop()) {
    meter.surcharge(objectSteps);
    if (value instanceof Table) {
      const table = value as LuaTable;
      bytes += table.bytes;
      meter.spendSteps(table.bytes >> 6);
      meter.surcharge(table.bytes >> 5);
      table.visitAll(visit);
      visit(table.metatable);
    } else {
      const parts = partsOf(value, meter.isStrict);
      bytes += objectBytes + parts.length * slotBytes;
      meter.spendSteps(parts.length);
      for (const part of parts) visit(part);
    }
  }
  return bytes;
}

/** The estimated V8 memory of an object, and of each of its slots. */
const objectBytes = 96;
const slotBytes = 16;

/** The steps charged to a script's CPU budget for each object found while counting its reachable memory. */
const objectSteps = 8;

function partsOf(value: unknown, isStrict: boolean): readonly unknown[] {
  if (value instanceof NativeFunction) return isStrict ? value.kept : [];
  if (Array.isArray(value)) return value;
  if (value instanceof SharedCell) return [value.value];
  if (value instanceof Closure) return value.cells;
  if (!(value instanceof Coroutine)) return [];
  return [value.body, value.resumer, ...value.frames.map((frame) => frame.registers)];
}
