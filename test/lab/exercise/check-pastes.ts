/** Compares what the reader makes of generated pastes with what they were meant to say. */

import assert from 'node:assert/strict';
import { LetoError, Prng } from '../../../src/core/base/index.ts';
import { type ReadTable, readTable, tableText } from '../../../src/lab/harness/exercise/index.ts';
import { pastedTable } from './pasted-tables.ts';

/** Refusing everything would misread nothing. Names outside a series have less to show that a row is a node. */
const readShareMin = { numbered: 1, lettered: 1, spaced: 0.95, roles: 0.5, none: 0.55, free: 0.45 };

function readOrNull(text: string): ReadTable | null {
  try {
    return readTable(text);
  } catch (error) {
    if (error instanceof LetoError) return null;
    throw error;
  }
}

export function checkPastes(count: number): void {
  const prng = new Prng(Number(process.env.SEED ?? 1));
  const plain: { naming: string; isRead: boolean }[] = [];
  for (let done = 0; done < count; done += 1) {
    const { text, withoutPrefix, table, naming, kind, extras } = pastedTable(prng);
    const read = readOrNull(text);
    if (text !== withoutPrefix) assert.deepEqual(read, readOrNull(withoutPrefix), text);
    if (kind === 'plain') plain.push({ naming, isRead: read !== null });
    if (!read) continue;
    assert.notEqual(kind, 'remark', text);
    const { ignored, ...logs } = read;
    assert.deepEqual(logs, table, text);
    const besideHeader = ignored.filter((line) => !line.endsWith('1 2 3 4'));
    assert.deepEqual(besideHeader, Object.values(extras).flat(), text);
    assert.deepEqual(readTable(tableText(table)), { ...table, ignored: [] }, text);
  }
  for (const [naming, shareMin] of Object.entries(readShareMin)) {
    const pastes = plain.filter((paste) => paste.naming === naming);
    const share = pastes.filter(({ isRead }) => isRead).length / pastes.length;
    assert.ok(
      share >= shareMin,
      `only ${share} of the plain pastes are read with names: ${naming}`,
    );
  }
}
