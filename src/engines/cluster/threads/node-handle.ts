/**
 * A node across restarts: its settings, its disk, and which actions each state allows. Each incarnation, from start to
 * death, is an `Incarnation`.
 */

import { MessageChannel, type MessagePort } from 'node:worker_threads';
import { fromErrorData, type LetoError } from '../../../core/base/index.ts';
import {
  type AdminCommand,
  type AdminOutcome,
  type DiskFault,
  type FaultyLink,
  type FromNode,
  type Ledger,
  type NodeAnswer,
  type NodeId,
  type NodeIntent,
  type NodePorts,
  type NodeQuestion,
  type NodeSettings,
  type RunState,
  runStateError,
  stateError,
  type ToNode,
} from '../../../core/control/index.ts';
import { sharedNowMs } from '../watch/board.ts';
import type { DiskHandle } from './disk-handle.ts';
import { type Death, Incarnation, type IncarnationResources } from './incarnation.ts';

export interface NodeLifecycleHandlers {
  /** Called when the node starts or restarts, before its first message. */
  onIncarnationStart(node: NodeHandle, isFirst: boolean): void;
  onMessage(node: NodeHandle, message: FromNode): void;
  onDeath(node: NodeHandle, death: Death): void;
}

/** The resources that all incarnations of a node share, and how to open its disk. */
interface NodeResources extends IncarnationResources {
  openDisk(): DiskHandle;
}

/** Controls one node across restarts. At most one thread runs the node at a time, always on the same disk. */
export class NodeHandle {
  #settings: NodeSettings;
  readonly #resources: NodeResources;
  readonly #handlers: NodeLifecycleHandlers;
  #disk: DiskHandle;
  #diskFault: DiskFault = { type: 'ok' };
  #diskFaultApplied: Promise<void> | undefined;
  #linkFaultsApplied: Promise<void> | undefined;
  /** Resolves when the disk has finished the work of the latest incarnation that died. */
  #diskQuiet: Promise<void> | undefined;
  #incarnation: Incarnation | null = null;
  /** True if a disk failure caused the node's latest death, even if `#disk` has not reported the failure yet. */
  #wasEndedByDisk = false;
  #repairing: Promise<void> | null = null;
  #isClosed = false;
  #incarnationCount = 0;
  /** True once the node has reported that the cluster has ACL users. */
  hasUsers = false;
  #running: Promise<void> = Promise.resolve();

  constructor(settings: NodeSettings, resources: NodeResources, handlers: NodeLifecycleHandlers) {
    this.#settings = settings;
    this.#resources = resources;
    this.#disk = resources.openDisk();
    this.#handlers = handlers;
  }

  get id(): NodeId {
    return this.#settings.id;
  }

  /** The shared-memory history of this node's recent log entries. It survives restarts. */
  get ledger(): Ledger {
    return this.#resources.ledger;
  }

  get isAlive(): boolean {
    return this.#incarnation !== null;
  }

  get state(): RunState {
    if (this.isPaused) return 'paused';
    return this.#incarnation ? 'running' : 'dead';
  }

  /** Throws unless the node's state allows the action `type`. Returns the live node, or null if it is dead. */
  #checked(type: NodeIntent['type']): Incarnation | null {
    const error = runStateError(type, this.id, this.state);
    if (error) throw error;
    return this.#incarnation;
  }

  post(message: ToNode<MessagePort>): void {
    this.#incarnation?.post(message);
  }

  /**
   * Resolves once the node's data folder has been opened.
   * @throws {LetoError} if the data is damaged, foreign, locked or unwritable, or the disk fails
   */
  get diskOpened(): Promise<void> {
    return this.#disk.opened;
  }

  /**
   * Starts the node, on the same ports as before; resolves when it serves clients and has reported its state.
   * @throws {LetoError} LETO_NODE_STATE when the node is alive, or the error that made the start fail
   */
  async start(): Promise<void> {
    const error = runStateError('restart', this.id, this.#repairing ? 'running' : this.state);
    if (error) throw error;
    if (this.#disk.hasFailed || this.#wasEndedByDisk) await this.#repairDisk();
    if (this.#isClosed) throw stateError(`${this.id} can't start: it is being stopped`);
    this.#beginIncarnation();
    await this.#running;
  }

  /** Opens a failed disk again: the user may have freed space or restored data. */
  async #repairDisk(): Promise<void> {
    this.#repairing = this.#reopenDisk().finally(() => {
      this.#repairing = null;
    });
    await this.#repairing;
  }

  async #reopenDisk(): Promise<void> {
    await this.#disk.close();
    this.#disk = this.#resources.openDisk();
    void this.#disk.setFault(this.#diskFault);
    await this.#disk.opened;
  }

  #beginIncarnation(): void {
    const { port1, port2 } = new MessageChannel();
    // The last write of a killed node may still fail, or its failure may not have been reported yet.
    this.#disk.attach(port1, { clearsFailure: true });
    const settings = {
      ...this.#settings,
      prngSeed: this.#settings.prngSeed + this.#incarnationCount,
      ...(this.hasUsers && { joinsClusterWithUsers: false }),
    };
    this.#incarnationCount += 1;
    this.#running = new Promise((resolve, reject) => {
      const awaited = new Set<FromNode['type']>(['running', 'report']);
      const incarnation = new Incarnation(this.#resources, settings, port2, (message) => {
        if (message.type === 'running') this.#keepPorts(message);
        if (message.type === 'hasUsers') this.hasUsers = true;
        if (awaited.delete(message.type) && awaited.size === 0) resolve();
        this.#handlers.onMessage(this, message);
      });
      this.#incarnation = incarnation;
      void incarnation.death.then((death) => {
        this.#incarnation = null;
        this.#diskQuiet = this.#disk.nodeEnded();
        this.#wasEndedByDisk = death.type === 'crashed' && death.error.code === 'LETO_DISK_FAILED';
        this.ledger.mark('ended', 0, 0, sharedNowMs());
        this.#handlers.onDeath(this, death);
        reject(deathError(this.id, death));
      });
    });
    this.#handlers.onIncarnationStart(this, this.#incarnationCount === 1);
  }

  /**
   * Has the node carry out an admin command.
   * @throws {LetoError} LETO_NODE_STATE when it is dead or paused, also before it answers
   */
  async admin(command: AdminCommand): Promise<AdminOutcome> {
    this.checkAnswers();
    const outcome = await this.#incarnation?.admin(command);
    return outcome ?? this.#failToAnswer();
  }

  /** @throws {LetoError} LETO_NODE_STATE if the node is dead or paused, LETO_TIMED_OUT if it answers too slowly */
  async ask(question: NodeQuestion): Promise<NodeAnswer> {
    this.checkAnswers();
    const answer = await this.#incarnation?.ask(question);
    return answer ?? this.#failToAnswer();
  }

  /** Resolves with false unless the node leads and has restored the default user. */
  async restoreDefaultUser(): Promise<boolean> {
    return !this.isPaused && ((await this.#incarnation?.restoreDefaultUser()) ?? false);
  }

  /** @throws {LetoError} LETO_NODE_STATE if the node is dead or paused, or no longer leads although it should */
  async clear(isLeader: boolean): Promise<void> {
    this.checkAnswers();
    if (await this.#incarnation?.clear(isLeader)) return;
    this.checkAnswers();
    throw stateError(`${this.id} no longer leads`);
  }

  /** Resolves once the node has run the commands that it holds, or cannot, because it is paused or dead. */
  async drainClients(): Promise<void> {
    if (!this.isPaused) await this.#incarnation?.drainClients();
  }

  /** Throws the error for a request that went unanswered because the node was paused or died, even briefly. */
  #failToAnswer(): never {
    this.checkAnswers();
    throw stateError(`${this.id} was paused or died before it answered; try again`);
  }

  /** @throws {LetoError} LETO_NODE_STATE if the node cannot answer requests because it is dead or paused */
  checkAnswers(): void {
    if (this.isPaused) throw stateError(`${this.id} is paused; resume it`);
    if (!this.isAlive) throw stateError(`${this.id} is dead; restart it`);
  }

  get isPaused(): boolean {
    return this.#incarnation?.isPaused ?? false;
  }

  /**
   * Pauses the node; resolves once its thread is about to block. A busy thread takes a moment.
   * @throws {LetoError} LETO_NODE_STATE when the node is dead or paused, or dies meanwhile
   */
  async pause(): Promise<void> {
    const incarnation = this.#checked('pause');
    await incarnation?.pause();
    if (this.#incarnation !== incarnation)
      throw stateError(`${this.id} died before it could be paused`);
  }

  /** @throws {LetoError} LETO_NODE_STATE when the node is not paused, or dies meanwhile */
  async resume(): Promise<void> {
    const incarnation = this.#checked('resume');
    await incarnation?.resume();
    if (this.#incarnation !== incarnation)
      throw stateError(`${this.id} died before it could resume`);
  }

  /** Sets the disk fault, which survives kills, restarts and the reopening of the disk. */
  setDiskFault(fault: DiskFault): void {
    this.#diskFault = fault;
    this.#diskFaultApplied = this.#disk.setFault(fault);
  }

  /** Sends the node the faults of its outgoing links. It needs them again after each restart. */
  setLinkFaults(links: readonly FaultyLink[]): void {
    this.#linkFaultsApplied = this.#incarnation?.setLinkFaults(
      links.filter(({ from }) => from === this.id),
    );
  }

  /**
   * Resolves once the node and its disk have applied all faults set so far. Until then, a client's request could reach
   * the node's thread ahead of the fault.
   */
  async faultsApplied(): Promise<void> {
    await Promise.all([this.#linkFaultsApplied, this.#diskFaultApplied]);
  }

  /**
   * Resolves once the thread is gone and its last write has ended, so that the caller may copy or change the folder.
   * @throws {LetoError} LETO_NODE_STATE when the node is dead already
   */
  async kill(): Promise<void> {
    await this.#checked('kill')?.kill();
    await this.#diskQuiet;
  }

  /**
   * Stops the node gracefully. A leader transfers its leadership first, and no client gets an
   * UNCERTAIN answer.
   * @throws {LetoError} LETO_NODE_STATE when the node is dead already
   */
  async stop(): Promise<void> {
    await this.#checked('stop')?.stop({ handsOver: true, keepsData: this.#isDiskHealthy });
    await this.#diskQuiet;
  }

  /** False during an injected disk fault. A stopping node then skips its last snapshot, which would fail or stall. */
  get #isDiskHealthy(): boolean {
    return this.#diskFault.type === 'ok';
  }

  /** Stops the node, or kills it if `isForced`, and closes its disk. It cannot be restarted afterwards. */
  async close(isForced: boolean, keepsData = false): Promise<void> {
    this.#isClosed = true;
    await this.#repairing?.catch(() => {});
    if (isForced) await this.#incarnation?.kill();
    else
      await this.#incarnation?.stop({
        handsOver: false,
        keepsData: keepsData && this.#isDiskHealthy,
      });
    await this.#disk.close();
  }

  /** Pins the ports chosen at the first start, so that restarts reuse them. */
  #keepPorts({ respPort, raftPort, httpPort }: NodePorts): void {
    this.#settings = { ...this.#settings, respPort, raftPort: raftPort ?? 0, httpPort };
  }
}

function deathError(id: NodeId, death: Death): LetoError {
  if (death.type === 'crashed') return fromErrorData(death.error);
  return stateError(`${id} was ${death.type} before it served clients`);
}
