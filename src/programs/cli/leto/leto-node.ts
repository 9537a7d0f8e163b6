/**
 * Runs one node as the `leto` process: starts its disk thread, joins or creates the cluster, and transfers leadership
 * at shutdown. The join protocol is in join.ts, own-membership.ts follows the node's membership from then on, and
 * plan.ts interprets the flags.
 */

import { randomUUID } from 'node:crypto';
import { setTimeout } from 'node:timers/promises';
import { MessageChannel } from 'node:worker_threads';
import { assertPresent, LetoError } from '../../../core/base/index.ts';
import {
  type Address,
  ClusterClock,
  type FromNode,
  formatAddress,
  loginChoiceOf,
  loginKindOf,
  type NodePorts,
  type NodeReport,
} from '../../../core/control/index.ts';
import { checkDescriptors, DiskHandle } from '../../../engines/cluster/index.ts';
import {
  clusterIdIn,
  deleteUnusedData,
  loadHttp,
  loadLevelDb,
  type Node,
  realNowMs,
  recordLoginIn,
  startNode,
  storeIdIn,
  untilAllAreBlank,
  untilConversionIsSafe,
} from '../../../node/runtime/index.ts';
import { diskWorker } from '../own-files.ts';
import type { Closable } from '../shell/process-shutdown.ts';
import { setV8Flags } from '../shell/v8-flags.ts';
import { Founder } from './founder.ts';
import {
  askForAddresses,
  askForCluster,
  askForStatus,
  askToJoin,
  type MemberEndpoint,
  type RetryLimits,
  retryUntilDeadline,
  unreachedAdvice,
  withdrawJoin,
} from './join.ts';
import type { LetoLog } from './log.ts';
import { alreadyMemberError, checkOwnData, NamedCluster } from './named-cluster.ts';
import { OwnMembership } from './own-membership.ts';
import { initialMembers, type LetoPlan, toLetoNodeSettings } from './plan.ts';
import { exposureWarnings, type LetoProtection, memberAt, openEndpoints } from './protection.ts';
import { rehearseStart } from './rehearse-start.ts';
import { isClusterOf, type StaticCluster } from './static-members.ts';

/** How long a node that no leader has reached yet asks to join before it gives up. */
export const joinMsMax = 60_000;
/** How long a leader tries to hand over leadership before it stops. */
const handOverMsMax = 3000;
const findIntervalMs = 1000;

/** Whether the node started without any Raft state, and whether its JOIN was then answered. */
interface FirstJoin {
  readonly isNew: boolean;
  readonly hasJoined: boolean;
}

export class LetoNode implements Closable {
  #plan: LetoPlan;
  readonly #log: LetoLog;
  readonly #signal: AbortSignal;
  readonly #forced = new AbortController();
  /** Aborted when the node begins to close. */
  readonly #closing = new AbortController();
  readonly #joinDeadlineMs = performance.now() + joinMsMax;
  #disk: DiskHandle | null = null;
  #node: Node | null = null;
  #storeId = '';
  #founder: Founder | null = null;
  #ports: NodePorts | null = null;
  #report: NodeReport | null = null;
  #membership: OwnMembership | null = null;
  /** True if the cluster refused this node's join. A timeout does not count, because that join may still succeed. */
  #isRefused = false;
  #started: Promise<void> = Promise.resolve();
  #closed: Promise<void> | null = null;
  readonly #failure = Promise.withResolvers<never>();
  /** Never resolves; rejects with the error that crashed the node. */
  readonly failed: Promise<never> = this.#failure.promise;

  /** Aborting `signal` cancels a pending `start`. The caller must still call `close`. */
  constructor(plan: LetoPlan, log: LetoLog, signal: AbortSignal) {
    this.#plan = plan;
    this.#log = log;
    this.#signal = signal;
    this.failed.catch(() => {});
  }

  /**
   * Resolves when the node serves clients. A new node with -join must also have been reached by the leader.
   * @throws {LetoError} LETO_DATA_..., LETO_PORT_TAKEN, LETO_BAD_OPTION, LETO_TIMED_OUT, or
   * LETO_NODE_STATE
   */
  start(): Promise<void> {
    this.#started = this.#begin();
    return this.#started;
  }

  /** The password, secret and certificates that are in use. */
  get protection(): LetoProtection {
    return this.#plan.protection;
  }

  /** Switches to a new password, -user and certificates. The peer secret, and whether TLS is on, cannot change. */
  protect(reloaded: LetoProtection): void {
    const { secret, tls } = this.#plan.protection;
    const next = { ...reloaded, secret, tls: tls && (reloaded.tls ?? tls) };
    this.#passOnProtection(next);
    this.#plan = { ...this.#plan, protection: next };
  }

  /** Gives the node what protects its own ports, which leaves out the login of -user. */
  #passOnProtection(protection: LetoProtection): void {
    const { password, tls, asksForNoPassword = false } = protection;
    if (this.#node) recordLoginIn(this.#plan.folder, loginKindOf(protection));
    this.#node?.protect({ password, tls, asksForNoPassword });
  }

  /** True if the client ports would be unprotected under these settings. Until the data is read, only the settings count. */
  isUnprotectedWith(protection: LetoProtection): boolean {
    return this.#node?.isUnprotectedWith(protection) ?? protection.password === null;
  }

  /** Handles a fatal error: rejects the `failed` promise with it, and closes the node by force. */
  crash(error: unknown): void {
    this.#failure.reject(error);
    void this.close({ force: true });
  }

  /** Stops the node. A leader hands over leadership first, unless `force` is set. */
  async close({ force }: { readonly force: boolean }): Promise<void> {
    this.#closing.abort();
    if (force) this.#forced.abort();
    this.#closed ??= this.#end();
    await this.#closed;
  }

  async #begin(): Promise<void> {
    checkDescriptors(1, 'tcp');
    const clusterId = await this.#findClusterId();
    await untilConversionIsSafe(toLetoNodeSettings(this.#plan, clusterId), {
      signal: this.#signal,
      notice: (text) => this.#log.notice(text),
    });
    this.#founder = await Founder.beforeStart(this.#plan, clusterId, this.#signal);
    this.#signal.throwIfAborted();
    const node = await this.#serve(clusterId);
    void this.#keepFindingMembers(node, clusterId);
    const isNew = node.isBlank && !this.#report?.voters.length;
    const hasJoined = isNew && (await this.#join(node));
    if (hasJoined) this.#log.notice(`${this.#plan.id} has joined the cluster`);
    this.#followMembership(node, clusterId, { isNew, hasJoined });
  }

  async #end(): Promise<void> {
    await this.#started.catch(() => {});
    if (this.#node) await this.#handOver(this.#node);
    await this.#node?.stop();
    await this.#founder?.written;
    await this.#disk?.close();
    // After a refused join, delete the unused data: it records a node id and a cluster id that may be wrong.
    // A failed disk may mean that other data has replaced it.
    const isUnused = this.#isRefused && this.#node?.isBlank && !this.#disk?.hasFailed;
    if (isUnused) await deleteUnusedData(this.#plan.folder);
  }

  /** Before shutdown, tries for a limited time to transfer leadership and compact the log. */
  async #handOver(node: Node): Promise<void> {
    const { signal } = this.#forced;
    if (signal.aborted) return;
    const timedOut = setTimeout(handOverMsMax, null, { signal }).catch(() => {});
    await Promise.race([Promise.all([node.handOver(), node.shortenLog()]), timedOut]);
    this.#forced.abort();
  }

  /** Returns the cluster id stored in the node's data or, without data, the id of the cluster to join or create. */
  async #findClusterId(): Promise<string> {
    const { folder, id, cluster } = this.#plan;
    const join = this.#joinMember;
    const own = await clusterIdIn(folder);
    if (this.#plan.clusterId) return this.#enterNamedCluster(this.#plan.clusterId, own);
    if (own !== null) {
      if (cluster && !isClusterOf(cluster, own)) throw otherClusterDataError(folder, '--cluster');
      if (join) await this.#checkCluster(own, join);
      return own;
    }
    // Load LevelDB now, so that a broken installation is reported without first waiting for other members.
    if (join || cluster) await loadLevelDb(folder);
    if (!join) return cluster ? this.#waitForMembers(cluster) : randomUUID();
    this.#log.notice(`${id} has no data in ${folder} yet, and contacts ${formatAddress(join)}`);
    const clusterId = await askForCluster(join, this.#retryLimits(join));
    if (cluster && !isClusterOf(cluster, clusterId)) throw otherClusterError(join);
    const askOnce = () => askForStatus(join, this.#signal);
    const { members } = await retryUntilDeadline(join, this.#retryLimits(join), askOnce);
    if (members.includes(id)) throw alreadyMemberError(this.#plan);
    return clusterId;
  }

  /** Prepares to run in the cluster named by -cluster-id. `own` is the cluster id in the node's data, if any. */
  async #enterNamedCluster(clusterId: string, own: string | null): Promise<string> {
    checkOwnData(this.#plan, own);
    if (own !== null) return own;
    await loadLevelDb(this.#plan.folder);
    await this.#namedCluster?.untilNoMember();
    return clusterId;
  }

  /** A helper for joining the cluster named by -cluster-id. Null unless both -cluster-id and -join were given. */
  get #namedCluster(): NamedCluster | null {
    const join = this.#joinMember;
    if (!join || !this.#plan.clusterId) return null;
    return new NamedCluster(this.#plan, join, this.#signal, (text) => this.#log.notice(text));
  }

  /** Throws if the node at -join has a different cluster id than `own`. Passes if that node is unreachable. */
  async #checkCluster(own: string, join: MemberEndpoint): Promise<void> {
    const signal = this.#signal;
    const joined = await askForCluster(join, { retryMsMax: 0, signal }).catch(() => null);
    if (joined === null || joined === own) return;
    throw otherClusterDataError(this.#plan.folder, formatAddress(join));
  }

  /** Waits for all other members, because a static cluster is created by all of them together. */
  async #waitForMembers({ clusterId, members }: StaticCluster): Promise<string> {
    const { id, folder } = this.#plan;
    const others = [...members].filter(([member]) => member !== id);
    if (others.length === 0) return clusterId;
    await rehearseStart(this.#plan);
    const places = others.map(([other, address]) => `${other} at ${formatAddress(address)}`);
    this.#log.notice(
      `${id} has no data in ${folder} yet: it waits until the other members run with the same ` +
        `--cluster (${places.join(', ')})`,
    );
    await untilAllAreBlank(toLetoNodeSettings(this.#plan, clusterId), members, {
      signal: this.#signal,
      onPeerUnreachable: (reason) => this.#log.notice(`${id} ${reason}`),
    });
    return clusterId;
  }

  /**
   * Finds members whose addresses changed while this node was down. While the node knows no leader, it polls the -join
   * member, and every node whose client address it knows, for the members' addresses. src/node/runtime/member-links.ts
   * then decides which addresses to dial.
   */
  async #keepFindingMembers(node: Node, clusterId: string): Promise<void> {
    const { signal } = this.#closing;
    const ask = async (endpoint: MemberEndpoint) => {
      // Ignore a failure, because the next poll asks again.
      const addresses = await askForAddresses(endpoint, clusterId, signal).catch(() => null);
      if (addresses && !signal.aborted) node.lookForMembers(addresses);
    };
    while (!signal.aborted) {
      if (!this.#report?.leader) await Promise.all(this.#knownEndpoints(node).map(ask));
      await setTimeout(findIntervalMs, null, { signal }).catch(() => {});
    }
  }

  /** Returns the -join member, and the client endpoints that this node has learned for the other members. */
  #knownEndpoints({ clientAddresses }: Node): MemberEndpoint[] {
    const { id, protection } = this.#plan;
    const others = [...clientAddresses].filter(([member]) => member !== id);
    const learned = others.map(([, address]) => memberAt(address, protection));
    return this.#joinMember ? [this.#joinMember, ...learned] : learned;
  }

  async #serve(clusterId: string): Promise<Node> {
    const { folder, id, cluster } = this.#plan;
    const hadData = (await clusterIdIn(folder)) !== null;
    const options = { folder, clusterId, nodeId: id, isNew: true, ...initialMembers(this.#plan) };
    const { protection } = this.#plan;
    const disk = new DiskHandle(diskWorker, { ...options, login: loginChoiceOf(protection, '-') });
    this.#disk = disk;
    await disk.opened;
    setV8Flags();
    try {
      this.#storeId = assertPresent(await storeIdIn(folder), 'open data has no identity');
      await this.#founder?.dataOpened();
      this.#node = await this.#startNode(disk, clusterId);
      // A reload during the start found no node to pass its settings to.
      if (protection !== this.#plan.protection) this.#passOnProtection(this.#plan.protection);
    } catch (error) {
      await disk.close();
      // Startup failed, so delete the data that it created. The exception is a static cluster (--cluster), whose other
      // members already rely on this node's data.
      if (!hadData && !cluster) await deleteUnusedData(folder).catch(() => {});
      throw error;
    }
    this.#log.notice(`${id} is running: ${this.#addressesText()}, data in ${folder}`);
    return this.#node;
  }

  async #startNode(disk: DiskHandle, clusterId: string): Promise<Node> {
    const { port1, port2 } = new MessageChannel();
    disk.attach(port1);
    const settings = toLetoNodeSettings(this.#plan, clusterId);
    return startNode(settings, port2, {
      post: (message) => this.#handleNodeMessage(message),
      onDiskFailed: (error) => this.crash(error),
      observer: this.#log,
      storeId: this.#storeId,
      onOldPeer: (error) => this.#stopIfFounder(error),
      onOpen: () => this.#checkOpenPorts(),
      clock: ClusterClock.create(1, realNowMs),
      http: await loadHttp(settings),
    });
  }

  #stopIfFounder(error: LetoError): void {
    if (!this.#founder || this.#closing.signal.aborted) return;
    this.#founder.dispute();
    this.crash(error);
  }

  /** Stops a node that other machines could use without a password. */
  #checkOpenPorts(): void {
    const { isInsecure = false, warnings: logged } = this.#plan;
    const warnings = openEndpoints(this.#plan).flatMap((each) =>
      exposureWarnings(each, isInsecure),
    );
    for (const warning of warnings)
      if (!logged.includes(warning)) this.#log.warn(`WARNING: ${warning}`);
  }

  #addressesText(): string {
    const { listen, http, advertised } = this.#plan;
    const { respPort } = this.#ports ?? { respPort: listen.port };
    return [
      `clients at ${formatAddress({ ...listen, port: respPort })}`,
      ...(http ? [`HTTP at ${formatAddress(http)}`] : []),
      `peers at ${formatAddress(advertised.raft)}`,
    ].join(', ');
  }

  /** Asks the -join member to add this new node. False if there is none, or if the join was only begun. */
  async #join(node: Node): Promise<boolean> {
    const { id, advertised } = this.#plan;
    const join = this.#joinMember;
    if (!join) return false;
    const isReached = () => !node.isBlank;
    const named = this.#namedCluster;
    if (named) return named.askToJoin(isReached);
    this.#log.notice(`${id} asks ${formatAddress(join)} to join its cluster`);
    const joiner = { id, raft: advertised.raft };
    try {
      return await askToJoin(join, joiner, this.#retryLimits(join), isReached);
    } catch (error) {
      this.#isRefused = error instanceof LetoError && error.code === 'LETO_NODE_STATE';
      if (this.#isRefused || isReached()) throw error;
      const isWithdrawn = await withdrawJoin(join, joiner, this.#signal).catch(() => false);
      throw isWithdrawn ? unreachedError(this.#plan) : error;
    }
  }

  #followMembership(node: Node, clusterId: string, { isNew, hasJoined }: FirstJoin): void {
    const { id, advertised, join } = this.#plan;
    // What a new node has received so far may name an earlier member with its id.
    const isVoter = isNew ? hasJoined : this.#report?.voters.includes(id);
    // -join may stay in a start script, so by itself it must not undo a LEAVE.
    const isUnfinished = !isVoter && (isNew || !node.mayHaveLeft);
    this.#membership = new OwnMembership({
      id,
      raft: advertised.raft,
      clusterId,
      storeId: this.#storeId,
      standing: isVoter ? 'voter' : 'joining',
      mayJoin: join !== null && !hasJoined && (isUnfinished || this.#namedCluster !== null),
      members: () => this.#knownEndpoints(node),
      notice: (text) => this.#log.notice(text),
      signal: this.#closing.signal,
    });
    if (this.#report) this.#membership.observe(this.#report);
    void this.#membership.follow();
  }

  get #joinMember(): MemberEndpoint | null {
    const { join, protection } = this.#plan;
    return join && memberAt(join, protection);
  }

  #retryLimits(join: Address): RetryLimits {
    const leftMs = () => this.#joinDeadlineMs - performance.now();
    const onRetry = (reason: string) =>
      this.#log.notice(
        `${this.#plan.id} cannot join through ${formatAddress(join)} yet, and keeps trying for ${Math.ceil(leftMs() / 1000)} s: ${reason}`,
      );
    return { retryMsMax: leftMs(), signal: this.#signal, onRetry };
  }

  #handleNodeMessage(message: FromNode): void {
    if (message.type === 'running') this.#ports = message;
    if (message.type === 'report') {
      this.#report = message.report;
      this.#membership?.observe(message.report);
    }
    if (message.type !== 'events') return;
    for (const event of message.events) this.#log.event(event);
  }
}

function otherClusterDataError(folder: string, flag: string): LetoError {
  const message =
    `${folder} holds data of another cluster than ${flag}; choose another -raftdir, or ` +
    'start with the flags that it was created with';
  return new LetoError('LETO_DATA_FOREIGN', message);
}

function unreachedError({ id, advertised }: LetoPlan): LetoError {
  const message = `the leader did not reach ${id} at ${formatAddress(advertised.raft)}, so ${id} has not joined; ${unreachedAdvice}`;
  return new LetoError('LETO_TIMED_OUT', message);
}

function otherClusterError(join: Address): LetoError {
  const message = `${formatAddress(join)} belongs to another cluster than --cluster; correct one of them`;
  return new LetoError('LETO_DATA_FOREIGN', message);
}
