/**
 * The errors that reach a user or another thread. Each is a LetoError with a code. They cross threads as plain
 * data, because structured cloning drops `code`. The comments on the codes become docs/reference/errors.md.
 */

import { shortMessage } from './shown-text.ts';

/**
 * All error codes, to compare `error.code` with. The comment on each code says what happened and what to do;
 * an error's message adds the names and numbers of your case.
 * @example if (error instanceof LetoError && error.code === ErrorCode.LETO_TIMED_OUT) retry();
 */
export const ErrorCode = {
  /**
   * An internal invariant was violated, so the program stopped before it could do harm. This is a bug: report
   * the message, then restart the node or the cluster.
   */
  LETO_ASSERTION: 'LETO_ASSERTION',
  /**
   * An option, an argument or a file that you passed is invalid. The message names it and says what is
   * allowed.
   */
  LETO_BAD_OPTION: 'LETO_BAD_OPTION',
  /**
   * The cluster was closed or has exited, possibly while you were waiting for it. Start a new one, or await
   * your calls before you close it.
   */
  LETO_CLUSTER_GONE: 'LETO_CLUSTER_GONE',
  /**
   * A cluster with this name is already running. Choose another name, or stop that cluster with `leto-cluster
   * down`.
   */
  LETO_CLUSTER_RUNNING: 'LETO_CLUSTER_RUNNING',
  /**
   * A cluster with this name may be running, but its control socket cannot be opened, usually because another user
   * or an administrator started it. Nothing was changed. Repeat the command as that user.
   */
  LETO_CLUSTER_UNREACHABLE: 'LETO_CLUSTER_UNREACHABLE',
  /**
   * Stored data fails its checksum, is incomplete or is malformed. Restore it from a backup, or remove the
   * node and add a new one, which fetches everything from the leader. Never start a node on part of its data.
   */
  LETO_DATA_DAMAGED: 'LETO_DATA_DAMAGED',
  /**
   * The data belongs to another node, another cluster or another version of the program. Pass the folder
   * or file that the message asks for, or use the version that wrote the data.
   */
  LETO_DATA_FOREIGN: 'LETO_DATA_FOREIGN',
  /**
   * The data folder is in use by another node or command. Stop its owner, or choose another folder.
   */
  LETO_DATA_LOCKED: 'LETO_DATA_LOCKED',
  /**
   * A file or folder cannot be written: permission is denied, the disk is full, the process has too many
   * open files, or existing data would be overwritten. The message says which.
   */
  LETO_DATA_UNWRITABLE: 'LETO_DATA_UNWRITABLE',
  /**
   * A write to a node's disk failed, so the node no longer acknowledges writes. Free some space or repair the
   * disk, then restart the node.
   */
  LETO_DISK_FAILED: 'LETO_DISK_FAILED',
  /**
   * A test has not met the fault that it planned, or cannot be sure of it, so a pass would mean nothing. The message says
   * how to correct the test.
   */
  LETO_FAULT_MISSED: 'LETO_FAULT_MISSED',
  /** A file that you named cannot be read. Check its path and its permissions. */
  LETO_FILE_UNREADABLE: 'LETO_FILE_UNREADABLE',
  /**
   * A lesson cannot continue, because a reply or the state of the cluster is not what it expects. Start the
   * lesson again; if it fails at the same step, correct the lesson file.
   */
  LETO_LESSON_FAILED: 'LETO_LESSON_FAILED',
  /**
   * LevelDB's native code cannot be loaded, usually because its package has no prebuilt binary for this system.
   * The data is not affected. The message says how to build it, or which build of Node.js to use instead.
   */
  LETO_LEVELDB_MISSING: 'LETO_LEVELDB_MISSING',
  /**
   * The node cannot do this in its current state: it is dead, paused or not the leader, or the cluster has no
   * leader. Restart or resume the node, or wait for a leader.
   */
  LETO_NODE_STATE: 'LETO_NODE_STATE',
  /**
   * No cluster with this name is running. Start one with `leto-cluster up`, or list the running ones with
   * `leto-cluster ps`.
   */
  LETO_NO_SUCH_CLUSTER: 'LETO_NO_SUCH_CLUSTER',
  /**
   * The cluster has no node with this id, or you named `leader` while there is none. Use one of the ids that
   * the message lists, or wait for a leader.
   */
  LETO_NO_SUCH_NODE: 'LETO_NO_SUCH_NODE',
  /** Another program is listening on this port. Choose another port, or let the cluster find free ones. */
  LETO_PORT_TAKEN: 'LETO_PORT_TAKEN',
  /**
   * A scenario of `explore` has failed. The message tells the first failure, and how to repeat only that run. The
   * error's `failures` has them all.
   */
  LETO_SCENARIO_FAILED: 'LETO_SCENARIO_FAILED',
  /**
   * A node has stopped because its state differs from the majority's after the same log entries. Add a new
   * node, which fetches everything from the leader, then remove the one that stopped.
   */
  LETO_STATE_DIVERGED: 'LETO_STATE_DIVERGED',
  /**
   * An operation did not finish in time, and may still take effect. Check the state of the cluster before you
   * retry, or allow more time.
   */
  LETO_TIMED_OUT: 'LETO_TIMED_OUT',
  /**
   * An export or an import was refused, or ended early. The message says why, what the target holds now, and
   * how to complete a partial copy.
   */
  LETO_TRANSFER_FAILED: 'LETO_TRANSFER_FAILED',
  /**
   * The program has no specific code for this error, which often comes from the operating system. The
   * original message follows the code; if it does not explain the problem, report it.
   */
  LETO_UNEXPECTED: 'LETO_UNEXPECTED',
} as const;

export type ErrorCode = keyof typeof ErrorCode;

/** The form of an error that crosses a thread or a socket. */
export interface ErrorData {
  readonly code: ErrorCode;
  readonly message: string;
}

/** An error with a code. Its message says what is wrong and what the user can do about it. */
export class LetoError extends Error {
  readonly code: ErrorCode;
  override readonly name = 'LetoError';

  constructor(code: ErrorCode, message: string) {
    // Truncate, because a message may quote user input of any length.
    super(shortMessage(message));
    this.code = code;
  }
}

export function badOption(message: string): LetoError {
  return new LetoError('LETO_BAD_OPTION', message);
}

/** Converts any thrown value to plain data. Anything but a LetoError gets the code LETO_UNEXPECTED. */
export function toErrorData(error: unknown): ErrorData {
  if (error instanceof LetoError) return { code: error.code, message: error.message };
  if (error instanceof Error) {
    return { code: 'LETO_UNEXPECTED', message: `${error.name}: ${error.message}` };
  }
  return { code: 'LETO_UNEXPECTED', message: thrownMessage(error) };
}

/**
 * Returns the message of any thrown value. An object without a message, such as a command refusal or a Lua error, may
 * contain user data, so only its class name is shown.
 */
export function thrownMessage(error: unknown): string {
  if (typeof error !== 'object' || error === null) return String(error);
  if ('message' in error && typeof error.message === 'string') return error.message;
  return `an unexpected ${error.constructor?.name ?? 'object'} was thrown; this is a bug, please report it`;
}

export function fromErrorData(data: ErrorData): LetoError {
  return new LetoError(data.code, data.message);
}

/** Several mistakes in one file, which are shown one per line. */
export class MistakeList extends LetoError {
  readonly lines: readonly string[];

  constructor(lines: readonly string[]) {
    super('LETO_BAD_OPTION', lines.join('\n'));
    this.lines = lines;
  }
}
