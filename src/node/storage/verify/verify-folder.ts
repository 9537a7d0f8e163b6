/** The offline check of a data folder, for `leto -verify`. read-folder.ts makes the checks. */

import {
  beforeLog,
  type Configuration,
  decodeConfiguration,
  type HardState,
  type LogBase,
  type LogIndex,
} from '../../../core/raft/index.ts';
import type { Identity } from '../identity.ts';
import type { SnapshotMeta } from '../leveldb/meta-record.ts';
import { entriesOfRuns, readFolder, type StoredFolder } from './read-folder.ts';
import { type StateVisitor, visitStored } from './visit-state.ts';

interface DataFolderReport {
  readonly identity: Identity;
  readonly hardState: HardState;
  readonly snapshot: SnapshotMeta;
  readonly base: LogBase;
  readonly lastIndex: LogIndex;
  /** The number of log records (one per write) since the log was created. */
  readonly writes: number;
  /** The number of runs (groups of entries encoded together) in the log. */
  readonly runCount: number;
  /** The latest configuration in the log, or that of the snapshot. */
  readonly configuration: Configuration;
}

/**
 * Verifies the data in `folder` without modifying it. `visitor` can additionally check the contents of the snapshot and
 * the entries.
 * @throws {LetoError} as `readFolder` does
 */
export function verifyFolder(folder: string, visitor?: StateVisitor): Promise<DataFolderReport> {
  return readFolder(folder, async (stored) => {
    if (visitor) await visitStored(stored, visitor);
    const { identity, meta, log } = stored;
    const { snapshot, base } = meta;
    return {
      identity,
      hardState: log.hardState,
      snapshot,
      base,
      lastIndex: log.runs.lastIndex ?? base.index,
      writes: log.end.number,
      runCount: log.runs.count,
      configuration: latestConfiguration(stored),
    };
  });
}

/** Returns the latest configuration in the log, committed or not (dissertation 4.1), or else the snapshot's. */
function latestConfiguration({ segments, log, meta }: StoredFolder): Configuration {
  const { index: snapshotIndex, configuration } = meta.snapshot.lastIncluded;
  const runs = [...log.runs.runsFrom(beforeLog)].reverse();
  for (const entries of entriesOfRuns(segments, runs)) {
    const last = entries.findLast(
      ({ kind, index }) => kind === 'configuration' && index > snapshotIndex,
    );
    if (last) return decodeConfiguration(last.data);
  }
  return configuration;
}
