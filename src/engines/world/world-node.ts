/** A node of a world through all its lives: what it keeps, and what a user has done to it. */

import type { Prng } from '../../core/base/index.js';
import { type DiskFault, Ledger, type LifeState } from '../../core/control/index.js';
import type { Configuration, MemoryDisk } from '../../core/raft/index.js';
import type { LifeTelemetry } from './life-telemetry.js';
import { diskPrng } from './seeds.js';
import { VirtualNode } from './virtual-node.js';
import type { OpenRequest, WorldConnection } from './world-request.js';

export class WorldNode extends VirtualNode {
  readonly ledger = new Ledger();
  readonly diskPrng: Prng;
  /** What the present life tells. Null while the node is dead. */
  telemetry: LifeTelemetry | null = null;
  isPaused = false;
  /** The connection of clients to the present life. */
  connection: WorldConnection | null = null;
  readonly openRequests = new Set<OpenRequest>();
  #diskFault: DiskFault = { type: 'ok' };
  /** What a lying disk has really written. */
  #written: MemoryDisk | null = null;

  constructor(index: number, configuration: Configuration, seed: number) {
    super(index, configuration);
    this.diskPrng = diskPrng(seed, this);
  }

  get state(): LifeState {
    if (this.replica === null) return 'dead';
    return this.isPaused ? 'paused' : 'running';
  }

  get diskFault(): DiskFault {
    return this.#diskFault;
  }

  /** A disk that stops lying writes what it holds back. */
  set diskFault(fault: DiskFault) {
    this.#diskFault = fault;
    if (fault.type === 'lying') this.#written ??= this.disk.copy();
    else this.#written = null;
  }

  /** The disk completes its write, since it does not die with the node. */
  override die(): void {
    if (this.disk.writing) this.disk.finish();
    super.die();
    this.telemetry = null;
    this.isPaused = false;
    this.connection = null;
  }

  /** Loses what a lying disk has not written. */
  losePower(): void {
    if (!this.#written) return;
    // Writes that were in progress must not be taken for those of the next life.
    const { writeNumber } = this.disk;
    this.disk = this.#written.copy();
    this.disk.writeNumber = writeNumber;
  }
}
