/**
 * The errors that the data or the disk of a node can cause. Each message names the file or folder,
 * and says what the user can do.
 */

import { LetoError, printable, thrownMessage } from '../../core/base/index.ts';
import { diskFailedError } from '../../core/control/index.ts';
import {
  isDescriptorShortage,
  isDiskFull,
  isMissing,
  nativeBuildAdvice,
  nativeTarget,
} from '../platform/index.ts';

const textLengthMax = 500;

/**
 * The advice for damaged data. The node must not restart empty under its old id, because it could vote twice in a term
 * (dissertation 3.8).
 */
const stayDown =
  'this node stays down so that it cannot vote from a wrong log, and the other nodes keep ' +
  'running; to repair it, remove it from the cluster (LEAVE, or leto-cluster remove), move its ' +
  'data folder away and add it again (-join, or leto-cluster add); without a majority, restore ' +
  'that folder from a copy of its latest state, or a backup into a new cluster';

/** A corruption error that already names its file or folder, unlike those thrown by the codec. */
class LocatedDamage extends LetoError {}

/** Makes a LETO_DATA_DAMAGED; `what` completes the sentence "<path> is damaged: ...". */
export function dataDamaged(path: string, what: string): LetoError {
  return new LocatedDamage('LETO_DATA_DAMAGED', `${path} is damaged: ${what}; ${stayDown}`);
}

/** Makes a LETO_DATA_FOREIGN; `what` completes the sentence "<path> ...". */
export function dataForeign(path: string, what: string): LetoError {
  return new LetoError(
    'LETO_DATA_FOREIGN',
    `${path} ${what}; choose another data folder, or put this node's data back`,
  );
}

/** Makes a LETO_DATA_FOREIGN for data that a newer version of this program wrote. */
export function dataOfNewerVersion(path: string, found: unknown, known: number): LetoError {
  return new LetoError(
    'LETO_DATA_FOREIGN',
    `${path} has format version ${found}, but this program supports only version ${known}; use ` +
      'the newer version that wrote it, or a later one; nothing was changed',
  );
}

export function dataLocked(path: string): LetoError {
  return new LetoError(
    'LETO_DATA_LOCKED',
    `${path} is in use by another process; stop that process, or choose another data folder`,
  );
}

export function dataUnwritable(path: string, error: unknown): LetoError {
  if (isDescriptorShortage(error)) return tooManyOpenFiles(path);
  return new LetoError(
    'LETO_DATA_UNWRITABLE',
    `cannot write to ${path} (${textOf(error)}); make it a writable folder with free space, or ` +
      'choose another data folder',
  );
}

/** Makes a LETO_DISK_FAILED for a write that failed while the node runs. */
export function diskFailed(location: string, error: unknown): LetoError {
  return diskFailedError(location, textOf(error));
}

export function dataRemoved(path: string): LetoError {
  return new LetoError(
    'LETO_DISK_FAILED',
    `${path} was deleted, moved or replaced while the node ran, so it has stopped confirming writes; if the data ` +
      'was moved, put it back and restart the node; otherwise remove the node from the cluster and add a new one',
  );
}

function tooManyOpenFiles(path: string): LetoError {
  return new LetoError(
    'LETO_DATA_UNWRITABLE',
    `cannot open ${path}: this process has too many open files; raise the limit with ulimit -n, ` +
      'or let clients disconnect, then restart the node',
  );
}

export function levelDbMissing(error: unknown): LetoError {
  const [reason = ''] = thrownMessage(error).split('\n');
  const problem = reason.startsWith('No native build')
    ? `has no prebuilt binary for this system (${nativeTarget})`
    : `cannot be loaded (${textOf(reason)})`;
  return new LetoError(
    'LETO_LEVELDB_MISSING',
    `LevelDB, which stores the data, ${problem}; ${nativeBuildAdvice('classic-level')}`,
  );
}

/**
 * Returns the error for when we cannot find out whether another process is using a data folder. That check also
 * writes to the system's temporary folder, so the message names both places.
 */
export function lockUnknown(location: string, error: unknown): LetoError {
  const known = toDataError(location, error);
  if (error instanceof LetoError || known.code === 'LETO_DATA_LOCKED') return known;
  if (isDescriptorShortage(error)) return known;
  return new LetoError(
    'LETO_DATA_UNWRITABLE',
    `cannot find out whether ${location} is in use (${textOf(causeOf(error))}); that needs write access to ` +
      'it and free space in the temporary folder; nothing was changed',
  );
}

/**
 * Converts an error from LevelDB, the OS or the codec into a LetoError about `path`. Only a failed integrity check is
 * reported as damage, because that error advises the user to abandon the data.
 */
export function toDataError(path: string, error: unknown): LetoError {
  if (error instanceof LocatedDamage) return error;
  if (error instanceof LetoError)
    return error.code === 'LETO_DATA_DAMAGED' ? dataDamaged(path, textOf(error)) : error;
  const cause = causeOf(error);
  const { code = '' } = Object(cause) as { readonly code?: string };
  if (code === 'LEVEL_LOCKED') return dataLocked(path);
  if (code === 'LEVEL_CORRUPTION') return dataDamaged(path, textOf(cause));
  if (isDescriptorShortage(cause) || isDiskFull(cause) || unwritable.test(textOf(cause)))
    return dataUnwritable(path, cause);
  const advice =
    code === 'EBUSY'
      ? 'close the program that has it open, such as a virus scanner or a backup program'
      : 'check the disk and the system';
  return new LetoError(
    'LETO_UNEXPECTED',
    `cannot use ${path} (${textOf(cause)}); keep the data, ${advice}, and try again`,
  );
}

/** Like `toDataError`, but for a required file: if the file is missing, the data is damaged. */
export function toReadError(path: string, error: unknown): LetoError {
  const isGone = isMissing(error) || (error as NodeJS.ErrnoException).code === 'EISDIR';
  return isGone ? dataDamaged(path, textOf(error)) : toDataError(path, error);
}

/** LevelDB wraps errors that occur while it opens a database; the cause says more. */
function causeOf(error: unknown): unknown {
  return (error as Error | null)?.cause ?? error;
}

/** Matches permission errors on POSIX and Windows by text, as LevelDB has one code for all OS errors. */
const unwritable = /permission denied|not permitted|read-only file system|access is denied/i;

/** Returns an error's message, escaped and shortened, because LevelDB may quote bytes of a damaged file. */
function textOf(error: unknown): string {
  return printable(thrownMessage(error), textLengthMax);
}
