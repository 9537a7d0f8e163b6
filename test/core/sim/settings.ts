/** Derives from a seed all the random settings that are fixed before a simulation starts. */

import type { Prng } from '../../../src/core/base/prng.ts';
import type { StateMachine } from '../../../src/core/kv/index.ts';
import { sessionsMax, sessionTtlMs } from '../../../src/core/kv/machine/sessions.ts';
import type { RaftOptions } from '../../../src/core/raft/index.ts';
import type { ReplicaOptions } from '../../../src/core/replica/index.ts';
import { newMachine } from '../../helpers/machines.ts';

/** The settings of a simulation. Times are in virtual milliseconds. */
export interface Settings {
  /** The number of voters at the start. */
  readonly voterCount: number;
  /** The number of nodes including those that start outside the cluster. */
  readonly nodeCount: number;
  /**
   * True when every second node has the opposite `preVote` setting, as during a rolling
   * configuration change.
   */
  readonly mixesPreVote: boolean;
  readonly replica: Omit<ReplicaOptions, 'id' | 'prngSeed'>;
  readonly driver: DriverSettings;
  readonly network: NetworkSettings;
  readonly disk: DiskSettings;
  readonly workload: WorkloadSettings;
  readonly operators: OperatorSettings;
  readonly faults: FaultSettings;
}

/** Controls how inputs queue up before a simulated node handles them, as they do in a real node's event loop. */
interface DriverSettings {
  /** The probability that a node stays busy for a while after a step, so that inputs queue up. */
  readonly busyChance: number;
  readonly busyMsMax: number;
  /**
   * True when a node finishes all its pending work before it handles new inputs. False when inputs may arrive in
   * between.
   */
  readonly drainsEffects: boolean;
  readonly tickMsMax: number;
  /**
   * The virtual time that a node needs per byte of an entry or snapshot. 0 when work takes no time.
   */
  readonly msPerByte: number;
  /** Clocks are fast or slow by up to this share. */
  readonly clockDriftMax: number;
  /** True when every clock drifts by the maximum, in one direction or the other. */
  readonly driftsMost: boolean;
}

export interface NetworkSettings {
  readonly delayMsMin: number;
  readonly delayMsMean: number;
  readonly dropChance: number;
  readonly duplicateChance: number;
  /** True when messages on a link keep their order, as on a connection. */
  readonly keepsOrder: boolean;
  /** The probability that a message arrives long after the others. */
  readonly lateChance: number;
  readonly lateMsMax: number;
}

export interface DiskSettings {
  readonly writeMsMin: number;
  readonly writeMsMean: number;
}

export interface WorkloadSettings {
  readonly clientCount: number;
  readonly keyCount: number;
  readonly thinkMsMean: number;
  readonly pipelineMax: number;
  readonly readShare: number;
  /** The probability that a client connects to a leader. */
  readonly findsLeaderChance: number;
  readonly leaseShare: number;
  readonly localShare: number;
  readonly largeValueChance: number;
  readonly largeValueBytesMax: number;
  /**
   * The probability that a command is replaced with a rarely used one. Half of this value is the probability that a
   * command runs on a random database.
   */
  readonly rareShare: number;
  /** The seed of the generator that draws the rare commands. */
  readonly rareSeed: number;
  /**
   * The probability that another client immediately reads an acknowledged write at another node.
   */
  readonly echoChance: number;
  /** The number of clients with a session, which repeat a write until they know the outcome. */
  readonly sessionCount: number;
  /** The number of sessions that the state machine keeps. */
  readonly sessionsKeptMax: number;
  /** True when databases pack short keys into byte arrays from the start. Normally only large databases do so. */
  readonly packsKeys: boolean;
}

type AdminKind = 'snapshot' | 'transfer' | 'membership';

export interface OperatorSettings {
  readonly kinds: readonly AdminKind[];
  readonly everyMsMean: number;
}

export type FaultKind =
  | 'crash'
  | 'crashInStep'
  | 'crashAtInstall'
  | 'leaveBehind'
  | 'wipe'
  | 'loseTail'
  | 'crashAll'
  | 'pause'
  | 'partition'
  | 'isolate'
  | 'depose'
  | 'oneWay'
  | 'bridge'
  | 'clog'
  | 'electDuringLease'
  | 'transferAndCut'
  | 'electAtLeaseEnd'
  | 'lateTimeoutNow'
  | 'lateReplies'
  | 'heal'
  | 'slowDisk'
  | 'clockJump'
  | 'changeSpeed'
  | 'stopTime'
  | 'alignTimers'
  | 'peerLost';

export interface FaultSettings {
  readonly kinds: readonly FaultKind[];
  readonly everyMsMean: number;
  /** The longest time that a node stays dead or paused, or that a link holds back its messages. */
  readonly lastsMsMax: number;
  readonly electionMsMax: number;
  /** The longest jump of a clock. */
  readonly jumpMsMax: number;
}

const faultKinds: readonly FaultKind[] = [
  'crash',
  'crashInStep',
  'crashAtInstall',
  'leaveBehind',
  'crashAll',
  'pause',
  'partition',
  'isolate',
  'depose',
  'oneWay',
  'bridge',
  'clog',
  'electDuringLease',
  'transferAndCut',
  'slowDisk',
  'peerLost',
];

const adminKinds: readonly AdminKind[] = ['snapshot', 'transfer', 'membership'];

/** The most nodes in a run, including those that are not members. */
export const nodesMax = 10;

/** The most nodes in the usual seeds. See load-settings.ts for larger clusters. */
const usualNodesMax = 7;

/** How hostile a run is. Calm seeds exercise a busy cluster, and brutal seeds a failing one. */
type Severity = 'calm' | 'rough' | 'brutal';

export function drawSettings(prng: Prng): Settings {
  const severity = prng.pick<Severity>(['calm', 'rough', 'rough', 'rough', 'brutal']);
  const electionMsMin = prng.pick([40, 80, 150]);
  const heartbeatMs = Math.round(electionMsMin / prng.pick([3, 5, 8]));
  const replica = drawReplica(prng, electionMsMin, heartbeatMs);
  const operators = drawOperators(prng, replica.electionTimeoutMsMax);
  const changesMembers = operators.kinds.includes('membership');
  const voterCount = prng.pick([1, 2, 3, 3, 3, 3, 3, 4, 5, 5, 5]);
  const nodeCount = changesMembers
    ? Math.min(voterCount + prng.below(4), usualNodesMax)
    : voterCount;
  const faults = drawFaults(prng, severity, changesMembers, replica.electionTimeoutMsMax);
  return {
    voterCount,
    nodeCount,
    mixesPreVote: prng.chance(0.1),
    replica,
    driver: {
      busyChance: prng.pick([0, 0.1, 0.4]),
      busyMsMax: heartbeatMs * prng.pick([0.1, 0.5, 1]),
      drainsEffects: prng.chance(0.5),
      tickMsMax: heartbeatMs * prng.pick([0.1, 0.4, 1]),
      msPerByte: 0,
      clockDriftMax: prng.pick([0, 0.01, 0.03]),
      driftsMost: false,
    },
    network: drawNetwork(prng, severity, heartbeatMs, replica.electionTimeoutMsMax),
    disk: {
      writeMsMin: heartbeatMs * 0.01,
      writeMsMean: heartbeatMs * prng.pick([0.02, 0.1, 0.3, 0.8]),
    },
    workload: drawWorkload(prng, heartbeatMs, faults),
    operators,
    faults,
  };
}

/**
 * Chooses random limits for the size of a log entry, and for how much a leader sends at a time. It uses a separate
 * random generator, so that a seed's other settings do not depend on these choices.
 */
export function withParts(settings: Settings, prng: Prng): Settings {
  const rarely = rareDraw(prng, 0.25);
  const commandBytesPerEntryMax = rarely(settings.replica.commandBytesPerEntryMax, [4, 20, 100]);
  const sendBytesPerTurnMax = rarely(settings.replica.sendBytesPerTurnMax, [1, 300]);
  const snapshotChunksInflightMax = rarely(settings.replica.snapshotChunksInflightMax, [1, 3]);
  const perWriteMax = rarely(settings.replica.snapshotChunksPerWriteMax, [1, 2]);
  const drawn = {
    commandBytesPerEntryMax,
    sendBytesPerTurnMax,
    snapshotChunksInflightMax,
    snapshotChunksPerWriteMax: Math.min(perWriteMax, snapshotChunksInflightMax),
  };
  return { ...settings, replica: { ...settings.replica, ...drawn } };
}

/**
 * Makes nodes evict entries from memory between snapshots. In most seeds they do so every few
 * entries.
 */
export function withEviction(settings: Settings, prng: Prng): Settings {
  const evictLogBytesMin = prng.pick([0, 100, 2000, settings.replica.evictLogBytesMin]);
  const shownBytesMin = Math.floor(evictLogBytesMin / 8);
  return { ...settings, replica: { ...settings.replica, evictLogBytesMin, shownBytesMin } };
}

/**
 * Adds faults that target leases and leadership transfers. It uses a separate random generator, so that a seed's other
 * settings do not depend on these choices.
 */
export function withAimedFaults(settings: Settings, prng: Prng): Settings {
  const aimed: FaultKind[] = ['electAtLeaseEnd', 'lateTimeoutNow'];
  const kinds = [...settings.faults.kinds, ...aimed.filter(() => prng.chance(0.2))];
  return { ...settings, faults: { ...settings.faults, kinds } };
}

/** This much clock drift nearly uses up the safety margin of a lease. */
const leaseDrift = { clockDriftMax: 0.09, driftsMost: true };

/** In runs whose faults target the end of a lease, lets clocks drift as far as leases allow. */
export function withDrift(settings: Settings): Settings {
  if (!settings.faults.kinds.includes('electAtLeaseEnd')) return settings;
  return { ...settings, driver: { ...settings.driver, ...leaseDrift } };
}

/** Returns a function that draws the usual value, or sometimes one of the others. */
function rareDraw(prng: Prng, otherChance: number): <T>(usual: T, others: readonly T[]) => T {
  return (usual, others) => (prng.chance(1 - otherChance) ? usual : prng.pick(others));
}

/**
 * Draws the replica's options. Many limits are sometimes tiny, because that makes rare events
 * common.
 */
function drawReplica(
  prng: Prng,
  electionTimeoutMsMin: number,
  heartbeatIntervalMs: number,
): Settings['replica'] {
  const rarely = rareDraw(prng, 0.4);
  const electionTimeoutMsMax = Math.round(electionTimeoutMsMin * prng.pick([1.5, 2, 3]));
  const limits: Omit<RaftOptions, 'id' | 'prngSeed' | keyof Timing> = {
    longTurnMsMax: 10 * electionTimeoutMsMin,
    preVote: prng.chance(0.8),
    checkQuorum: prng.chance(0.7),
    fastFailover: prng.chance(0.25),
    campaignsFirst: false,
    appendBytesMax: rarely(256 * 1024, [1, 100, 300]),
    commandBytesPerEntryMax: 256 * 1024,
    sendBytesPerTurnMax: 2 * 1024 * 1024,
    inflightMessagesMax: rarely(64, [1, 2, 3]),
    inflightBytesMax: rarely(8 * 1024 * 1024, [1, 200]),
    persistBytesMax: rarely(4 * 1024 * 1024, [1, 100]),
    applyEntriesMax: rarely(1024, [1, 2]),
    applyBytesMax: 512 * 1024,
    shownBytesMin: 256 * 1024,
    evictLogBytesMin: 8 * 1024 * 1024,
    trailingBytesMax: prng.pick([0, 0, 100, 1000]),
    snapshotChunkBytesMax: prng.pick([16, 100, 1000]),
    snapshotChunksPerWriteMax: 4,
    snapshotChunksInflightMax: 32,
    logBytesMax: 1024 * 1024,
    promotionLagEntriesMax: prng.pick([0, 3, 100]),
    uncommittedBytesMax: rarely(128 * 1024 * 1024, [60, 300, 1000]),
    readsWaitingMax: rarely(4096, [1, 3]),
    outboxMessagesMax: rarely(4096, [24, 64]),
  };
  return {
    ...limits,
    electionTimeoutMsMin,
    electionTimeoutMsMax,
    heartbeatIntervalMs,
    requestTimeoutMs: electionTimeoutMsMax * prng.pick([1, 2, 4]),
    adminTimeoutMs: electionTimeoutMsMax * prng.pick([1, 4, 12]),
    snapshotLogBytesMin: prng.pick([1, 200, 2000, 64 * 1024 * 1024]),
    snapshotLogEntriesMin: prng.pick([3, 8, 20, 50, 500_000]),
    snapshotLogEntriesPerKey: 5,
    estimatedUsMax: Number.POSITIVE_INFINITY,
    slownessMax: 1,
    maxMemoryBytes: rarely(512 * 1024 * 1024, [150, 400]),
  };
}

interface Timing {
  electionTimeoutMsMin: unknown;
  electionTimeoutMsMax: unknown;
  heartbeatIntervalMs: unknown;
}

function drawNetwork(
  prng: Prng,
  severity: Severity,
  heartbeatMs: number,
  electionMsMax: number,
): NetworkSettings {
  const isCalm = severity === 'calm';
  const isBrutal = severity === 'brutal';
  return {
    delayMsMin: heartbeatMs * 0.01,
    delayMsMean: heartbeatMs * prng.pick(isBrutal ? [0.05, 0.2, 0.6] : [0.02, 0.1, 0.3]),
    dropChance: isCalm ? 0 : prng.pick(isBrutal ? [0.05, 0.15, 0.3] : [0, 0.01, 0.05]),
    duplicateChance: isCalm ? 0 : prng.pick(isBrutal ? [0, 0.1, 0.3] : [0, 0.02, 0.1]),
    keepsOrder: prng.chance(isBrutal ? 0.2 : 0.5),
    lateChance: isCalm ? 0 : prng.pick([0, 0.005, 0.03]),
    lateMsMax: electionMsMax * prng.pick([0.3, 1, 4]),
  };
}

function drawWorkload(prng: Prng, heartbeatMs: number, { kinds }: FaultSettings): WorkloadSettings {
  const clientCount = prng.between(1, 6);
  return {
    clientCount,
    keyCount: prng.between(1, 5),
    thinkMsMean: heartbeatMs * prng.pick([0.7, 2, 5]),
    pipelineMax: prng.pick([1, 2, 5]),
    readShare: prng.pick([0.2, 0.4, 0.6]),
    findsLeaderChance: prng.pick([0.3, 0.6, 0.9]),
    // Runs with clock jumps make no lease reads, because leases rely on clocks that run at about the same speed
    // (6.4.1).
    leaseShare: kinds.includes('clockJump') ? 0 : prng.pick([0.1, 0.4, 0.8]),
    localShare: prng.pick([0, 0.1]),
    largeValueChance: prng.pick([0, 0.1]),
    largeValueBytesMax: 500,
    echoChance: prng.pick([0.1, 0.3, 0.6]),
    sessionCount: prng.pick([0, 0, Math.ceil(clientCount / 2), clientCount]),
    sessionsKeptMax: sessionsMax,
    packsKeys: false,
    rareShare: 0,
    rareSeed: 0,
  };
}

function drawOperators(prng: Prng, electionMsMax: number): OperatorSettings {
  const kinds = adminKinds.filter(() => prng.chance(0.6));
  return { kinds, everyMsMean: electionMsMax * prng.pick([0.3, 1, 3]) };
}

function drawFaults(
  prng: Prng,
  severity: Severity,
  changesMembers: boolean,
  electionMsMax: number,
): FaultSettings {
  return {
    kinds: drawFaultKinds(prng, severity, changesMembers),
    everyMsMean: electionMsMax * prng.pick([0.15, 0.5, 1.5]),
    electionMsMax,
    lastsMsMax: electionMsMax * prng.pick([0.1, 0.5, 1.5, 4]),
    jumpMsMax: prng.pick([electionMsMax, electionMsMax * 10, sessionTtlMs * 1.5]),
  };
}

/**
 * Chooses a random subset of the fault kinds for a seed (swarm testing), so that each kind also occurs without the
 * others masking it.
 */
function drawFaultKinds(prng: Prng, severity: Severity, changesMembers: boolean): FaultKind[] {
  const share = { calm: 0.2, rough: 0.4, brutal: 0.7 }[severity];
  if (prng.chance(0.25)) return [prng.pick(faultKinds), 'heal'];
  const kinds = faultKinds.filter(() => prng.chance(share));
  if (kinds.length === 0) kinds.push(prng.pick(faultKinds));
  if (changesMembers && prng.chance(0.7)) kinds.push('wipe');
  if (prng.chance(0.2)) kinds.push('clockJump');
  return [...kinds, 'heal'];
}

/** Returns the state machine of a new node. As in a real cluster, the first write switches it to the latest rule set. */
export function firstMachine({ workload }: Settings): StateMachine {
  const keysInOneMapMax = workload.packsKeys ? 0 : undefined;
  return newMachine({ ruleSet: 1, keysInOneMapMax, sessionsMax: workload.sessionsKeptMax });
}

/**
 * Returns the longest time for which a slow command may block a node. Returns 0 for a run that does not simulate slow
 * commands.
 */
export function longTurnMsMaxOf({ estimatedUsMax, longTurnMsMax }: Settings['replica']): number {
  return estimatedUsMax === Number.POSITIVE_INFINITY ? 0 : longTurnMsMax;
}

/**
 * Returns how late a node may handle a timer that is due. The timer itself may fire late, and the node may be busy or
 * in the middle of a batch of work.
 */
export function timerLateMsMax({ replica, driver }: Pick<Settings, 'replica' | 'driver'>): number {
  const turnMsMax = driver.msPerByte > 0 ? replica.electionTimeoutMsMin / 4 : 0;
  return driver.tickMsMax + driver.busyMsMax + turnMsMax;
}
