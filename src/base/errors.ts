/**
 * The errors that a user or another thread can meet. All of them have a code and are made from
 * LetoError. They cross threads as plain data, because structured cloning drops `code`.
 */

/**
 * The codes of all errors, to compare `error.code` with. Each says what happened and what to do; the
 * message of an error says it with names and numbers.
 * @example if (error instanceof LetoError && error.code === ErrorCode.LETO_TIMED_OUT) retry();
 */
export const ErrorCode = {
  /**
   * A rule of the program itself was broken, so it stopped before it could do harm. This is a bug: report
   * the message, and start the node or the cluster again.
   */
  LETO_ASSERTION: 'LETO_ASSERTION',
  /**
   * An option, an argument or a file of yours cannot be used. The message names it and says what is
   * allowed.
   */
  LETO_BAD_OPTION: 'LETO_BAD_OPTION',
  /**
   * The cluster was closed or has ended, perhaps while you waited. Start another one, or wait for what you
   * need before you close it.
   */
  LETO_CLUSTER_GONE: 'LETO_CLUSTER_GONE',
  /**
   * A cluster of this name runs already. Choose another name, or stop that one with `leto-cluster down`.
   */
  LETO_CLUSTER_RUNNING: 'LETO_CLUSTER_RUNNING',
  /**
   * Data fails its checksum or has a form that nobody writes. Restore it from a backup, or remove the node
   * and add a new one, which fetches everything from the leader. Do not start a node on a part of its data.
   */
  LETO_DATA_DAMAGED: 'LETO_DATA_DAMAGED',
  /**
   * Data belongs to another node, cluster or version of the program. Give the folder or the file that the
   * message asks for, or use the version that wrote it.
   */
  LETO_DATA_FOREIGN: 'LETO_DATA_FOREIGN',
  /** Another process uses this data folder. Stop that process, or choose another folder. */
  LETO_DATA_LOCKED: 'LETO_DATA_LOCKED',
  /**
   * A file or folder cannot be written: it is protected, the disk is full, the process has too many open
   * files, or something is there that would be replaced. The message says which.
   */
  LETO_DATA_UNWRITABLE: 'LETO_DATA_UNWRITABLE',
  /**
   * The disk of a node failed a write, so the node confirms nothing more. Free some space or repair the
   * disk, and then restart the node.
   */
  LETO_DISK_FAILED: 'LETO_DISK_FAILED',
  /** A file that you named cannot be read. Check its name and its permissions. */
  LETO_FILE_UNREADABLE: 'LETO_FILE_UNREADABLE',
  /**
   * A lesson cannot go on, because a reply or a state of the cluster is not the expected one. Begin the
   * lesson again; if it fails at the same step, correct the file of the lesson.
   */
  LETO_LESSON_FAILED: 'LETO_LESSON_FAILED',
  /**
   * No call fails with this code, which is kept for programs that name it. To see a crash, read the `error`
   * of the node's status or wait for the event `crashed`.
   */
  LETO_NODE_CRASHED: 'LETO_NODE_CRASHED',
  /**
   * A node cannot do this in its present state: it is dead, paused or not the leader, or there is no
   * leader. Restart or resume it, or wait for a leader.
   */
  LETO_NODE_STATE: 'LETO_NODE_STATE',
  /**
   * No cluster of this name runs. Start one with `leto-cluster up`, or find its name with `leto-cluster ps`.
   */
  LETO_NO_SUCH_CLUSTER: 'LETO_NO_SUCH_CLUSTER',
  /**
   * The cluster has no node of this id, or no leader for the word `leader`. Name one of the nodes that the
   * message lists, or wait for a leader.
   */
  LETO_NO_SUCH_NODE: 'LETO_NO_SUCH_NODE',
  /**
   * Another program listens on this port. Choose another one, or let the cluster find free ports.
   */
  LETO_PORT_TAKEN: 'LETO_PORT_TAKEN',
  /**
   * The state of a node differs from that of the majority after the same entries, so the node has stopped. Add a new
   * node, which fetches everything from the leader, and then remove this one.
   */
  LETO_STATE_DIVERGED: 'LETO_STATE_DIVERGED',
  /**
   * Something did not happen in time, and may still happen. Look at the state of the cluster before you try
   * again, or wait longer.
   */
  LETO_TIMED_OUT: 'LETO_TIMED_OUT',
  /**
   * An error that the program does not know, often one of the system. Its own message follows the code; if
   * it tells you nothing, report it.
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
  override readonly name = 'LetoError';

  constructor(
    readonly code: ErrorCode,
    message: string,
  ) {
    super(message);
  }
}

/** Converts anything that was thrown. What is not a LetoError gets the code LETO_UNEXPECTED. */
export function toErrorData(error: unknown): ErrorData {
  if (error instanceof LetoError) return { code: error.code, message: error.message };
  if (error instanceof Error) {
    return { code: 'LETO_UNEXPECTED', message: `${error.name}: ${error.message}` };
  }
  return { code: 'LETO_UNEXPECTED', message: thrownMessage(error) };
}

/**
 * Returns the message of anything that was thrown. Refusals of commands and errors of Lua are no Errors, and may hold
 * users' values, so they are named by their class.
 */
export function thrownMessage(error: unknown): string {
  if (typeof error !== 'object' || error === null) return String(error);
  if ('message' in error && typeof error.message === 'string') return error.message;
  return `an unexpected ${error.constructor?.name ?? 'object'} was thrown; this is a bug, please report it`;
}

export function fromErrorData(data: ErrorData): LetoError {
  return new LetoError(data.code, data.message);
}
