/**
 * Assertions that a log store runs on each write of Raft state before it changes anything. They catch bugs in the
 * calling code; damage that is already on the disk is found by verify-content.ts.
 */

import { assert, crc32c } from '../../../core/base/index.ts';
import {
  type HardState,
  type LogBase,
  type LogIndex,
  noTerm,
  type SnapshotInstall,
  type Term,
} from '../../../core/raft/index.ts';
import type { EncodedSnapshotPersist } from '../log/encoded-persist.ts';
import type { LogWrite } from '../log/log-record.ts';

/** The part of the stored state that a write is checked against. */
export interface StoredState {
  readonly hardState: HardState;
  readonly snapshot: LogBase;
  readonly base: LogBase;
  readonly lastIndex: LogIndex;
}

/** The part of a write that is checked. Without entries, `firstIndex` is null and `lastTerm` 0. */
interface Write {
  readonly hardState: HardState | null;
  readonly firstIndex: LogIndex | null;
  readonly lastTerm: Term;
  readonly install: SnapshotInstall | null;
}

export function toCheckedWrite(
  { hardState, runs }: LogWrite,
  install: SnapshotInstall | null,
): Write {
  const firstIndex = runs[0]?.firstIndex ?? null;
  return { hardState, firstIndex, lastTerm: runs.at(-1)?.lastTerm ?? noTerm, install };
}

/**
 * Checks that a write follows the rules of Raft.
 * @throws {LetoError} LETO_ASSERTION
 */
export function checkWrite(stored: StoredState, write: Write): void {
  const { snapshot, lastIndex } = stored;
  const { firstIndex, lastTerm, install } = write;
  const { currentTerm } = write.hardState ?? stored.hardState;
  if (firstIndex !== null) {
    assert(firstIndex > snapshot.index, 'a write overlaps the snapshot', firstIndex);
    assert(firstIndex <= lastIndex + 1, 'a write leaves a gap', firstIndex, lastIndex);
    assert(lastTerm <= currentTerm, 'the term of an entry exceeds currentTerm', lastTerm);
    assert(install === null, 'a write has entries and installs a snapshot', firstIndex);
  }
  if (install) checkInstall(stored, install, currentTerm);
}

function checkInstall(stored: StoredState, install: SnapshotInstall, currentTerm: Term): void {
  const { snapshot, base, keepsLog } = install;
  assert(
    snapshot.index > stored.snapshot.index,
    'a snapshot is not newer than the stored one',
    snapshot.index,
  );
  assert(snapshot.term <= currentTerm, 'the term of a snapshot exceeds currentTerm', snapshot.term);
  assert(base.index <= snapshot.index, 'the log begins after its snapshot', base.index);
  if (keepsLog) {
    assert(base.index >= stored.base.index, 'the base moves back', base.index);
    assert(snapshot.index <= stored.lastIndex, 'the log ends before its snapshot', snapshot.index);
  } else {
    assert(base.index === snapshot.index, 'the base differs from the snapshot', base.index);
    assert(base.term === snapshot.term, 'the base has another term', base.term);
  }
}

/**
 * Checks that `chunks` start a new snapshot or continue the `staged` one.
 * @throws {LetoError} LETO_ASSERTION
 */
export function checkChunks(
  { chunks, install }: EncodedSnapshotPersist,
  staged: readonly { readonly checksum: number }[],
): void {
  assert(chunks.length > 0, 'a write of a snapshot has no chunk');
  const first = chunks[0]?.number ?? 0;
  assert(first === 0 || first === staged.length, 'a chunk was skipped', first, staged.length);
  let previous = staged[first - 1]?.checksum ?? 0;
  for (const [at, { number, bytes, checksum, isLast }] of chunks.entries()) {
    const installs = install !== null && at === chunks.length - 1;
    assert(isLast === installs, 'the last chunk, and no other, must install', number);
    assert(number === first + at, 'a chunk was skipped within a write', number);
    assert(bytes.length > 0, 'a chunk is empty', number);
    const found = crc32c(bytes, 0, bytes.length, previous);
    assert(found === checksum, 'the checksum of a chunk is wrong', number);
    previous = checksum;
  }
}
