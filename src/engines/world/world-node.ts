/** A simulated node across restarts: its disk, its open client requests and its injected faults. */

import type { Prng } from '../../core/base/index.ts';
import { type DiskFault, Ledger, type RunState } from '../../core/control/index.ts';
import type { Configuration, MemoryDisk } from '../../core/raft/index.ts';
import type { IncarnationTelemetry } from './incarnation-telemetry.ts';
import { diskPrng } from './seeds.ts';
import { VirtualNode } from './virtual-node.ts';
import type { OpenRequest, WorldConnection } from './world-request.ts';

export class WorldNode extends VirtualNode {
  readonly ledger = new Ledger();
  readonly diskPrng: Prng;
  /** Collects what the UIs show about this node since its last start. Null while the node is dead. */
  telemetry: IncarnationTelemetry | null = null;
  isPaused = false;
  /** The connection that all clients share. It is dropped when the node dies. */
  connection: WorldConnection | null = null;
  readonly openRequests = new Set<OpenRequest>();
  #diskFault: DiskFault = { type: 'ok' };
  /** What would survive a power loss while the disk fakes fsync (the `lying` fault). Null without that fault. */
  #written: MemoryDisk | null = null;

  constructor(index: number, configuration: Configuration, seed: number) {
    super(index, configuration);
    this.diskPrng = diskPrng(seed, this);
  }

  get state(): RunState {
    if (this.replica === null) return 'dead';
    return this.isPaused ? 'paused' : 'running';
  }

  get diskFault(): DiskFault {
    return this.#diskFault;
  }

  /** Sets the injected disk fault. Ending `lying`, in which fsync is faked, makes all writes so far durable. */
  set diskFault(fault: DiskFault) {
    this.#diskFault = fault;
    if (fault.type === 'lying') this.#written ??= this.disk.copy();
    else this.#written = null;
  }

  /** Kills the node. A disk write in progress still completes, because the disk outlives the node. */
  override die(): void {
    if (this.disk.writing) this.disk.finish();
    super.die();
    this.telemetry = null;
    this.isPaused = false;
    this.connection = null;
  }

  /** Discards the writes that a `lying` disk reported as synced without storing them. */
  losePower(): void {
    if (!this.#written) return;
    // Keep the write counter, so that completions of old writes are not mistaken for writes after the restart.
    const { writeNumber } = this.disk;
    this.disk = this.#written.copy();
    this.disk.writeNumber = writeNumber;
  }
}
