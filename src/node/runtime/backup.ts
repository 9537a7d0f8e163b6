/**
 * Backs up the data folder of a stopped node, and creates new clusters from backups. `backupMember` in src/programs/cli
 * backs up a running member, and src/node/storage/backup implements the file format.
 */

import { crc32cOfString, LetoError, toErrorData } from '../../core/base/index.ts';
import {
  encodeTime,
  entryFailure,
  StateMachine,
  StateMachineRestorer,
} from '../../core/kv/index.ts';
import { beforeLog, type Entry } from '../../core/raft/index.ts';
import { type ClockMark, logTimeAfter } from '../../core/replica/index.ts';
import {
  type BackupHeader,
  BackupReader,
  BackupWriter,
  type DataOptions,
  restoreFolder,
  type StateVisitor,
  visitState,
} from '../storage/index.ts';
import { loginIn } from './kept-login.ts';

const chunkBytesMax = 120 * 1024;

/** Builds the state machine that a node would have once it has applied its whole log. */
export class Replay implements StateVisitor {
  readonly #restorer = new StateMachineRestorer();
  #machine: StateMachine | null = null;
  clockMark: ClockMark | null = null;

  /** The state machine; an empty one when the folder holds neither a snapshot nor entries. */
  get machine(): StateMachine {
    this.#machine ??= new StateMachine();
    return this.#machine;
  }

  takeClockMark(mark: ClockMark): void {
    this.clockMark = mark;
  }

  takeChunk(data: string, isLast: boolean): void {
    this.#restorer.take(data);
    if (isLast) this.#machine = this.#restorer.finish();
  }

  /** Applies an entry with the same calls as a running node, so that replay fails wherever the node would. */
  takeEntry(entry: Entry): void {
    const { machine } = this;
    try {
      machine.estimateEntryUs(entry);
      if (entry.kind === 'noop') machine.termBegins();
      if (entry.kind === 'command') machine.apply(entry.data);
    } catch (error) {
      throw entryFailure(entry.index, machine.commandName, error);
    }
  }
}

/**
 * Has `fill` write a backup to a temporary file, verifies it with a trial restore, and only then moves it into place. A
 * failed backup leaves no file behind and overwrites nothing.
 * @throws {LetoError} errors of `fill`; LETO_DATA_UNWRITABLE; LETO_DATA_DAMAGED if the trial restore fails
 */
export async function writeBackup(
  file: string,
  options: { readonly replaces: boolean },
  fill: (writer: BackupWriter) => Promise<BackupHeader>,
): Promise<{ readonly header: BackupHeader; readonly bytes: number }> {
  const writer = await BackupWriter.create(file, options);
  try {
    const header = await fill(writer);
    await writer.finish((path) => readBack(file, path));
    return { header, bytes: writer.bytes };
  } finally {
    await writer.discard();
  }
}

async function readBack(file: string, temporaryPath: string): Promise<void> {
  try {
    const backup = await BackupReader.open(temporaryPath);
    await restoreState(backup).finally(() => backup.close());
  } catch (error) {
    const { code, message } = toErrorData(error);
    const isUnreadable = code !== 'LETO_DATA_DAMAGED' && code !== 'LETO_DATA_FOREIGN';
    // Messages have the form "reason; advice". Drop the advice, which is about restoring a backup, not taking one.
    const [reason] = message.replace(temporaryPath, isUnreadable ? 'it' : 'the file').split('; ');
    if (isUnreadable)
      throw new LetoError(
        code,
        `${file} was not written, because it could not be checked: ${reason}`,
      );
    const isNewer = code === 'LETO_DATA_FOREIGN';
    const advice = isNewer
      ? "take the backup with the node's own version of leto"
      : 'check the disk, and try again or with another node';
    throw new LetoError(
      code,
      `${file} was not written, because the backup does not restore: ${reason}; ${advice}`,
    );
  }
}

/**
 * Backs up a stopped node's data folder without modifying it. The backup includes every log entry, even a possibly
 * uncommitted tail, or only the entries before `beforeIndex`.
 * @throws {LetoError} as `leto -verify` does; LETO_DATA_UNWRITABLE; LETO_BAD_OPTION for the index
 */
export async function backupFolder(
  folder: string,
  writer: BackupWriter,
  source: Pick<BackupHeader, 'takenAt' | 'writtenBy'>,
  beforeIndex?: number,
): Promise<BackupHeader> {
  const replay = new Replay();
  const end = await visitState(folder, replay, beforeIndex);
  if (end.index === beforeLog) throw noState(folder);
  const login = loginIn(folder);
  const header = { ...end, ...source, ...(login && { login }) };
  // A restore counts the time since `takenAt`, so the time for which the node has been down is counted here.
  const { clockMark: mark, machine } = replay;
  if (mark && mark.lastTerm >= end.term) {
    const logTimeMs = logTimeAfter(mark, Date.parse(source.takenAt) - mark.dateMs);
    machine.apply(encodeTime(Math.max(logTimeMs, machine.logTimeMs)));
  }
  await writer.begin(header);
  const slices = machine.beginSnapshot();
  for (let checksum = 0, isWhole = false; !isWhole;) {
    const { data, isLast } = slices.take(chunkBytesMax);
    checksum = crc32cOfString(data, checksum);
    await writer.add({ data, checksum, isLast });
    isWhole = isLast;
  }
  return header;
}

export interface BackupContent extends BackupHeader {
  readonly keys: number;
}

/**
 * Verifies a backup, then restores it into a data folder for each node that `nodesOf` returns. These nodes become the
 * voters of a new cluster.
 * @throws {LetoError} LETO_FILE_UNREADABLE, LETO_DATA_FOREIGN, LETO_DATA_DAMAGED for the backup; LETO_DATA_UNWRITABLE
 * for a folder, also when it holds data
 */
export async function restoreBackup(
  file: string,
  nodesOf: (backup: BackupHeader) => readonly Omit<DataOptions, 'isNew'>[],
): Promise<BackupContent> {
  const backup = await BackupReader.open(file);
  try {
    const { size: keys, logTimeMs } = (await restoreWhole(file, backup)).keyspace;
    for (const node of nodesOf(backup.header)) await restoreFolder(node, backup, logTimeMs);
    return { ...backup.header, keys };
  } finally {
    await backup.close();
  }
}

async function restoreState(backup: BackupReader): Promise<StateMachine> {
  const restorer = new StateMachineRestorer();
  for await (const { data } of backup.chunks()) restorer.take(data);
  return restorer.finish();
}

async function restoreWhole(file: string, backup: BackupReader): Promise<StateMachine> {
  try {
    return await restoreState(backup);
  } catch (error) {
    if (!(error instanceof LetoError) || error.code !== 'LETO_DATA_FOREIGN') throw error;
    // A newer release wrote the snapshot. Reword the error, whose advice is meant for a running cluster member.
    const advice = `use leto ${backup.header.writtenBy} or a later one`;
    throw new LetoError(error.code, `${file} holds a snapshot of a newer version; ${advice}`);
  }
}

function noState(folder: string): LetoError {
  const message = `${folder} belongs to a node that has not written anything yet; choose another node`;
  return new LetoError('LETO_NODE_STATE', message);
}
