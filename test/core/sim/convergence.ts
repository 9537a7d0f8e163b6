/**
 * The second half of a simulation: all faults end, and the cluster must recover. A leader is
 * elected, all members reach the same state, every request is answered, and writes work again.
 */

import { assertPresent } from '../../../src/core/base/assert.ts';
import { findCommand, type StateMachine } from '../../../src/core/kv/index.ts';
import { textOf } from '../../../src/core/kv/values/chunked-string.ts';
import { isMember } from '../../../src/core/raft/configuration.ts';
import {
  type LogIndex,
  ownHealthProblem,
  peerHealthProblem,
  type RaftState,
} from '../../../src/core/raft/index.ts';
import { majority } from '../../../src/core/raft/quorum.ts';
import { noMembers } from '../../../src/engines/world/virtual-node.ts';
import { entriesOf } from '../kv/content.ts';
import { isSameConfiguration } from './checkers/memberships.ts';
import { isSameState } from './checkers/state-machine.ts';
import type { DisturbedCluster } from './disturbed-cluster.ts';
import type { SimNode } from './node.ts';
import type { Operation } from './operation.ts';
import { longTurnMsMaxOf, type Settings, timerLateMsMax } from './settings.ts';
import { Violation, violate } from './violation.ts';
import { leaderOf } from './workload.ts';

/**
 * The number of election timeouts after the last fault within which a leader must be elected and all members must catch
 * up.
 */
const electionsMax = 20;
/**
 * The simulated time allowed for replicating each entry that a node lacks. It is per entry because some seeds have
 * limits so small that entries are sent one at a time. `pieceMsOf` allows more in runs with a slow leader.
 */
const catchUpMs = 20;
/** The share of runs that pass through a partial partition before the network finally heals. */
const partialShare = 0.2;
/** The share of runs in which clients keep sending for a while after the last fault. */
const underLoadShare = 0.2;
/**
 * In runs where clients keep writing during recovery, how many times in a row all members must catch up with the commit
 * index.
 */
const targetsUnderLoad = 3;
/**
 * A run counts as stuck after this many events. Even sending a log entry by entry to slow disks
 * takes far fewer.
 */
const eventsMax = 2_000_000;

/** FLUSHALL is sent first, so that the final test write is not rejected for lack of memory. */
export const flush = { spec: assertPresent(findCommand('flushall'), 'FLUSHALL'), args: [] };
export const set = { spec: assertPresent(findCommand('set'), 'SET'), args: ['last', 'word'] };
const expire = { spec: assertPresent(findCommand('pexpire'), 'PEXPIRE'), args: ['last', '10'] };
const get = { spec: assertPresent(findCommand('get'), 'GET'), args: ['last'] };

/** @throws {Violation} of `convergence`, when the cluster does not recover in time */
export function converge(world: DisturbedCluster): void {
  world.calm();
  if (world.prng.chance(underLoadShare)) followUnderLoad(world);
  world.stopClients();
  const limitMs = limitOf(world);
  if (world.prng.chance(partialShare)) serveInPartialPartition(world, limitMs);
  const { requestTimeoutMs, adminTimeoutMs } = world.settings.replica;
  runUntil(world, limitMs, 'all members are at the same state', () => isConverged(world));
  runUntil(world, requestTimeoutMs * 2 + limitMs, 'every request is answered', () =>
    world.nodes.every((node) => node.openOperations.size === 0),
  );
  runUntil(world, adminTimeoutMs + limitMs, 'every admin command is answered', () =>
    world.nodes.every((node) => node.openAdminRequests.size === 0),
  );
  sendUntilDone(world, limitMs, () => leaderOf(world.nodes), flush, 'FLUSHALL at the leader');
  const write = sendUntilDone(
    world,
    limitMs,
    () => leaderOf(world.nodes),
    set,
    'SET at the leader',
  );
  for (const node of membersOf(world)) {
    const read = sendUntilDone(world, limitMs, () => node, get, `GET at ${node.id}`);
    const isRight = read.outcome?.type === 'bulk' && read.outcome.bytes === set.args[1];
    if (!isRight) violate('convergence', `${node.id} does not return the last write`);
  }
  runUntil(world, limitMs, 'all members have the last write', () => isConverged(world));
  sendUntilDone(world, limitMs, () => leaderOf(world.nodes), expire, 'PEXPIRE at the leader');
  runUntil(world, limitMs, 'the key expires at all members without further writes', () =>
    membersOf(world).every(({ replica }) => replica?.machine.store.has('last') === false),
  );
  runUntil(world, limitMs, 'all members are healthy', () => areHealthy(world));
  if (world.checkers.committed.at(write.index)?.entry.term !== write.term) {
    violate('convergence', 'the last write is not at its index');
  }
  world.checkers.checkWhole(world.nodes);
}

/**
 * Checks that a leader is elected while clients keep sending, and that every member keeps up.
 * Several times in a row, all members must apply the currently committed entries within the time
 * limit.
 */
function followUnderLoad(world: DisturbedCluster): void {
  const { committed } = world.checkers;
  const { electionTimeoutMsMax, preVote } = world.settings.replica;
  const allUsePreVote = preVote && !world.settings.mixesPreVote;
  for (let target = 0; target < targetsUnderLoad; target += 1) {
    // The time limit is recomputed on each pass, because clients may write faster than a node applies slow commands,
    // which grows the backlog.
    const limitMs = limitOf(world);
    const { lastIndex } = committed;
    const isCaughtUp = () =>
      leaderOf(world.nodes) !== null &&
      membersOf(world).every(({ replica }) => hasApplied(replica, lastIndex));
    // Clients may meanwhile grow the data and the backlog far beyond what `limitMs` allowed for. The backlog counts
    // only without PreVote, because then nodes that are busy with slow commands may be unable to elect a leader.
    runUntil(
      world,
      limitMs,
      `all members apply ${lastIndex} under load`,
      isCaughtUp,
      () => snapshotMsMax(world) + (allUsePreVote ? 0 : applyMsMax(world)),
    );
    const nextAtMs = world.nowMs + electionTimeoutMsMax;
    runUntil(world, limitMs, 'clients go on', () => world.nowMs >= nextAtMs);
  }
}

/** Returns whether every member counts itself as healthy, and the leader agrees. */
function areHealthy(world: DisturbedCluster): boolean {
  const leader = leaderOf(world.nodes)?.replica?.raftState;
  return membersOf(world).every(({ id, replica }) => {
    if (!leader || !replica || ownHealthProblem(replica.raftState) !== null) return false;
    return id === leader.id || peerHealthProblem(leader, id) === null;
  });
}

function hasApplied(replica: SimNode['replica'], index: number): boolean {
  return replica !== null && replica.raftState.lastApplied >= index;
}

/** Returns how long recovery may take: the time for elections, and for catching up. */
export function limitOf(world: DisturbedCluster): number {
  return world.settings.replica.electionTimeoutMsMax * electionsMax + catchUpMsOf(world);
}

/**
 * Returns how long it may take to send the longest log and the snapshot in the smallest pieces. It adds time for large
 * writes that are not logged yet, for pending operations of slow disks, and for each unapplied entry and each
 * queued write to be a slow command.
 */
export function catchUpMsOf(world: DisturbedCluster): number {
  const { nowMs, nodes, settings } = world;
  const { commandBytesPerEntryMax } = settings.replica;
  const pieces = lastIndexMax(nodes) + waitingBytes(nodes) / commandBytesPerEntryMax;
  const sendMs = pieces * pieceMsOf(settings) + snapshotMsMax(world);
  const diskMs = Math.max(0, ...nodes.map(({ diskBusyUntilMs }) => diskBusyUntilMs - nowMs));
  return sendMs + diskMs + applyMsMax(world);
}

function applyMsMax(world: DisturbedCluster): number {
  const { nodes, settings } = world;
  const unapplied = Math.max(0, lastIndexMax(nodes) - lastAppliedMin(world));
  return (unapplied + queuedWriteCount(nodes)) * longTurnMsMaxOf(settings.replica);
}

function lastIndexMax(nodes: readonly SimNode[]): number {
  return Math.max(
    ...nodes.map(({ replica, disk }) => replica?.raftState.log.lastIndex ?? disk.lastIndex),
  );
}

/** Returns how long it may take to send the largest snapshot that a node has or may begin. */
function snapshotMsMax(world: DisturbedCluster): number {
  const { nodes, settings } = world;
  const { committed } = world.checkers;
  // A snapshot that is being written or sent may be larger than the current state.
  const covered = nodes.flatMap(({ replica, disk }) => [
    disk.snapshot.index,
    replica?.raftState.staging?.snapshot.index ?? 0,
  ]);
  // A new snapshot may begin at any index that a node has yet to apply.
  const indexes = new Set(covered);
  for (let at = lastAppliedMin(world); at <= committed.lastIndex; at += 1)
    indexes.add(at as LogIndex);
  const sizes = [...indexes].map((index) => snapshotBytesMax(committed.machineAt(index)));
  return (Math.max(...sizes) / settings.replica.snapshotChunkBytesMax) * pieceMsOf(settings);
}

function lastAppliedMin({ nodes, checkers: { committed } }: DisturbedCluster): number {
  const applied = nodes.flatMap(({ replica }) => replica?.raftState.lastApplied ?? []);
  return Math.min(...applied, committed.lastIndex);
}

function pieceMsOf(settings: Settings): number {
  return Math.max(catchUpMs, timerLateMsMax(settings));
}

/**
 * Returns an upper bound for the size of a snapshot. A long string of zeros takes little memory,
 * but is sent in full.
 */
function snapshotBytesMax(machine: StateMachine | undefined): number {
  if (!machine) return 0;
  let bytes = machine.keyspace.usedBytes;
  for (const store of machine.keyspace.filled())
    for (const [, value] of entriesOf(store)) bytes += textOf(value)?.length ?? 0;
  return bytes;
}

function queuedWriteCount(nodes: readonly SimNode[]): number {
  const open = nodes.flatMap(({ openOperations }) => [...openOperations]);
  return open.filter(({ command, index }) => command.spec.kind === 'write' && index === 0).length;
}

function waitingBytes(nodes: readonly SimNode[]): number {
  let bytes = 0;
  for (const { openOperations } of nodes) {
    for (const { command } of openOperations) for (const arg of command.args) bytes += arg.length;
  }
  return bytes;
}

/** Returns the nodes of the latest committed configuration. */
function membersOf({ nodes, checkers: { committed } }: DisturbedCluster): SimNode[] {
  const { voters, learners } = committed.configuration;
  return nodes.filter(({ id }) => voters.includes(id) || learners.includes(id));
}

/**
 * Cuts random links in one or both directions, but leaves a majority fully connected. With PreVote
 * (9.6) and CheckQuorum (6.2), the other nodes must not keep that majority from serving clients.
 */
function serveInPartialPartition(world: DisturbedCluster, limitMs: number): void {
  const { prng, nodes, network, settings } = world;
  const { preVote, checkQuorum } = settings.replica;
  if (!preVote || !checkQuorum || settings.mixesPreVote || areMembersUnsettled(world)) return;
  const { voters } = world.checkers.committed.configuration;
  const shuffled = prng.shuffle(nodes.filter(({ id }) => voters.includes(id)));
  const connected = shuffled.slice(0, majority(voters.length));
  const core = new Set(connected.map((node) => node.index));
  network.cutWhere((from, to) => !(core.has(from) && core.has(to)) && prng.chance(0.5));
  try {
    sendUntilDone(world, limitMs, () => leaderOf(nodes), flush, 'FLUSHALL in a partial partition');
  } catch (error) {
    // A timeout is acceptable if a membership change took effect after the links were cut, and left the connected nodes
    // without a majority.
    const isLate = error instanceof Violation && error.invariant === 'convergence';
    if (!isLate || areStillMajority(connected)) throw error;
  }
  network.heal();
}

/** Returns whether these nodes form a majority in the configuration of each of them. */
function areStillMajority(nodes: readonly SimNode[]): boolean {
  return nodes.every(({ replica }) => {
    const { voters } = replica?.raftState.configuration ?? noMembers;
    const present = nodes.filter(({ id }) => voters.includes(id));
    return voters.length === 0 || present.length >= majority(voters.length);
  });
}

/** Returns whether some node lacks the committed configuration, or a change may still happen. */
function areMembersUnsettled({ nodes, checkers: { committed } }: DisturbedCluster): boolean {
  return nodes.some(({ replica, openAdminRequests: openOrders }) => {
    const configuration = replica?.raftState.configuration ?? noMembers;
    const isSettled =
      configuration.voters.length === 0 ||
      isSameConfiguration(configuration, committed.configuration);
    return !isSettled || openOrders.size > 0;
  });
}

/**
 * Retries a command until it succeeds, because delayed messages may still depose a leader. The
 * command may take effect twice.
 */
function sendUntilDone(
  world: DisturbedCluster,
  limitMs: number,
  nodeOf: () => SimNode | null,
  command: Operation['command'],
  what: string,
): Operation {
  const deadlineMs = world.nowMs + limitMs;
  for (;;) {
    const node = nodeOf() ?? (world.nodes[0] as SimNode);
    const operation = world.send(node, command, 'linearizable');
    const untilMs = deadlineMs - world.nowMs;
    runUntil(world, untilMs, `${what} is answered`, () => operation.status !== 'open');
    if (operation.status === 'done') return operation;
    const waitMs = world.settings.replica.heartbeatIntervalMs;
    const againAtMs = world.nowMs + waitMs;
    runUntil(world, untilMs, `${what} is repeated`, () => world.nowMs >= againAtMs);
  }
}

/**
 * Runs the simulation until `isDone` returns true, and reports a violation if that takes longer than `limitMs`.
 * `extensionMsOf` may extend the limit once.
 */
function runUntil(
  world: DisturbedCluster,
  limitMs: number,
  what: string,
  isDone: () => boolean,
  extensionMsOf: () => number = () => 0,
): void {
  const deadlineMs = world.nowMs + limitMs;
  let extensionMs: number | null = null;
  for (let events = 0; !isDone(); events += 1) {
    if (world.nowMs > deadlineMs) extensionMs ??= extensionMsOf();
    if (world.nowMs > deadlineMs + (extensionMs ?? 0) || events > eventsMax) {
      const allowedMs = Math.round(limitMs + (extensionMs ?? 0));
      violate('convergence', `not within ${allowedMs} ms after the last fault: ${what}`);
    }
    if (events % 100 === 0) stopRemovedNodes(world);
    world.advance();
  }
}

/**
 * Runs the simulation for at most `timeouts` election timeouts, and returns whether `isDone` became
 * true.
 */
export function happensWithin(
  world: DisturbedCluster,
  timeouts: number,
  isDone: () => boolean,
): boolean {
  const deadlineMs = world.nowMs + timeouts * world.settings.replica.electionTimeoutMsMax;
  while (!isDone() && world.nowMs < deadlineMs) world.advance();
  return isDone();
}

/**
 * Lets the cluster converge, and stops the nodes that are not members. Returns null if there are
 * fewer than three voters.
 */
export function settle(world: DisturbedCluster): { leader: SimNode; voters: SimNode[] } | null {
  awaitLateTransfers(world);
  runUntil(world, limitOf(world), 'all members are at the same state', () => isConverged(world));
  const leader = leaderOf(world.nodes);
  const members = membersOf(world);
  const ids = world.checkers.committed.configuration.voters;
  const voters = members.filter(({ id }) => ids.includes(id));
  if (!leader || !voters.includes(leader) || voters.length < 3) return null;
  for (const node of world.nodes) if (!members.includes(node)) world.stop(node);
  return { leader, voters };
}

/**
 * Waits until every delayed TimeoutNow has arrived and taken effect. It starts an election even in a healthy cluster, which
 * a later check would blame on the leader.
 */
function awaitLateTransfers(world: DisturbedCluster): void {
  const { electionTimeoutMsMax } = world.settings.replica;
  const arrivalMs = Math.max(...world.nodes.map((node) => node.lastTimeoutNowMs));
  const endMs = arrivalMs + electionTimeoutMsMax;
  runUntil(world, endMs - world.nowMs, 'every TimeoutNow arrives', () => world.nowMs >= endMs);
}

/**
 * Stops the nodes that are removed or being removed, because they may not know it and may campaign.
 * Without PreVote and CheckQuorum, nothing else keeps them from disrupting the cluster (4.2.3).
 * Such a node restarts if it is added again, or if another leader undoes its removal.
 */
function stopRemovedNodes(world: DisturbedCluster): void {
  const { preVote, checkQuorum } = world.settings.replica;
  if (checkQuorum || (preVote && !world.settings.mixesPreVote)) return;
  const leader = newestLeader(world.nodes);
  for (const node of world.nodes) {
    // A leader that removes itself leads until that is committed (4.2.2).
    const isLeaving =
      leader !== null && node.id !== leader.id && !isMember(leader.configuration, node.id);
    if (isLeaving || world.checkers.committed.isOutside(node)) world.stop(node);
    else world.revive(node);
  }
}

/** Returns the state of the leader. Null when another node is in a higher term already. */
function newestLeader(nodes: readonly SimNode[]): Readonly<RaftState> | null {
  const leader = leaderOf(nodes)?.replica?.raftState;
  if (!leader) return null;
  const isOld = nodes.some(
    ({ replica }) => replica !== null && replica.raftState.currentTerm > leader.currentTerm,
  );
  return isOld ? null : leader;
}

function isConverged(world: DisturbedCluster): boolean {
  const leader = leaderOf(world.nodes)?.replica;
  if (!leader) return false;
  const { commitIndex, log, leadership } = leader.raftState;
  if (commitIndex !== log.lastIndex || commitIndex < (leadership?.noopIndex ?? 0)) return false;
  for (const { replica } of membersOf(world)) {
    if (!replica || replica.raftState.commitIndex !== commitIndex) return false;
    if (replica.raftState.log.lastIndex !== commitIndex) return false;
    if (replica.raftState.lastApplied !== commitIndex) return false;
    if (!isSameState(replica.machine, leader.machine)) return false;
  }
  return true;
}
