/**
 * A cluster's state at one log index, restored in this process from the chunks of a backup. `export` reads from it as
 * from a Redis server whose data and clock are frozen.
 */

import { setImmediate } from 'node:timers/promises';
import {
  assertPresent,
  type ByteString,
  crc32cOfString,
  errorReply,
  LetoError,
  okReply,
  type Reply,
} from '../../core/base/index.ts';
import {
  databaseCount,
  findCommand,
  hasRightArity,
  type StateMachine,
  StateMachineRestorer,
  timeReply,
  unknownCommand,
  wrongArity,
} from '../../core/kv/index.ts';
import type { SnapshotChunk } from '../../core/raft/index.ts';

export class FrozenState {
  readonly label: string;
  #restorer = new StateMachineRestorer();
  #checksum = 0;
  #machine: StateMachine | null = null;
  #dateAheadMs = 0;
  #database = 0;

  constructor(label: string) {
    this.label = label;
  }

  /** Discards any chunks received so far. */
  async begin(): Promise<void> {
    this.#restorer = new StateMachineRestorer();
    this.#checksum = 0;
  }

  /** @throws {LetoError} LETO_DATA_DAMAGED; LETO_DATA_FOREIGN for the snapshot of a newer version */
  async add({ data, checksum, isLast }: Omit<SnapshotChunk, 'number'>): Promise<void> {
    this.#checksum = crc32cOfString(data, this.#checksum);
    if (this.#checksum !== checksum)
      throw new LetoError('LETO_DATA_DAMAGED', 'the snapshot fails its checksum; try another node');
    this.#restorer.take(data);
    if (!isLast) return;
    this.#machine = this.#restorer.finish();
    // Remove expired keys now, so that DBSIZE is exact.
    const { keyspace } = this.#machine;
    while ((keyspace.nextDeadlineMs ?? Number.POSITIVE_INFINITY) <= keyspace.logTimeMs)
      keyspace.removeExpired();
  }

  /**
   * Relates the log's timestamps to Unix time. `logStartMs` is the Unix time of timestamp 0. If it is unknown, the last
   * entry is assumed to date from `takenMs`, when the backup was taken.
   */
  setDate(logStartMs: number | null, takenMs: number): void {
    this.#dateAheadMs = logStartMs ?? takenMs - this.#restored.logTimeMs;
  }

  async askAll(commands: readonly (readonly ByteString[])[]): Promise<Reply[]> {
    // Yield to the event loop, so that signal handlers can run.
    await setImmediate();
    return commands.map(([name = '', ...args]) => this.#answer(name, args));
  }

  get #restored(): StateMachine {
    return assertPresent(this.#machine, 'the snapshot is complete');
  }

  #answer(name: ByteString, args: readonly ByteString[]): Reply {
    const machine = this.#restored;
    if (name === 'TIME') return timeReply(machine.logTimeMs + this.#dateAheadMs);
    if (name === 'SELECT') {
      if (Number(args[0]) >= databaseCount) return errorReply('ERR DB index is out of range');
      this.#database = Number(args[0]);
      return okReply;
    }
    const spec = findCommand(name);
    if (!spec) return unknownCommand(name, []);
    if (!hasRightArity(spec.arity, args.length)) return wrongArity(spec.name);
    const command = { spec, args, database: this.#database };
    // Needed for FUNCTION LIST, which only reads although FUNCTION is classed as a write command.
    if (spec.kind !== 'read') return machine.run(command);
    return machine.read(command, machine.logTimeMs, this.#dateAheadMs);
  }
}
