/**
 * Adds special settings to some seeds. The main one simulates a heavy load: work takes simulated time, values are
 * large, and the limits on message and write sizes are scaled-down versions of the production defaults. The basic
 * settings are in settings.ts.
 */

import type { Prng } from '../../../src/core/base/prng.ts';
import { nodesMax, type Settings } from './settings.ts';
import { sharesTime } from './time-faults.ts';

/** The share of the seeds in which nodes need simulated time to process entries and snapshots. */
const loadShare = 0.15;

/** The share of the seeds with more than 5 voters at the start. */
const manyVotersShare = 0.08;

/** The share of the seeds in which sessions are forgotten because there are too many. */
const fewSessionsShare = 0.1;

/**
 * The share of the seeds that store short keys packed into byte arrays, which normally only large databases do. The
 * share is small because such a seed takes many times longer to run.
 */
const packedKeysShare = 0.01;

/** The share of the seeds in which replies come late. */
const lateRepliesShare = 0.15;

/** The share of the seeds in which disks lose entries that they have synced. */
const lostTailsShare = 0.15;

/** The most bytes that a leader writes, sends and applies for one batch of inputs, given the `limits` below. */
const turnBytesMax = 1500;

/** The production limits on the sizes of entries, messages and disk writes, all scaled down by about the same factor. */
const limits = {
  commandBytesPerEntryMax: 50,
  appendBytesMax: 100,
  sendBytesPerTurnMax: 400,
  persistBytesMax: 400,
  inflightMessagesMax: 64,
  inflightBytesMax: 1600,
  applyEntriesMax: 8,
  trailingBytesMax: 1600,
  snapshotChunkBytesMax: 50,
  snapshotChunksPerWriteMax: 4,
  snapshotChunksInflightMax: 8,
  outboxMessagesMax: 4096,
  readsWaitingMax: 4096,
  snapshotLogBytesMin: 10_000,
  snapshotLogEntriesMin: 500_000,
};

/** Starts some seeds with 6 to 9 voters. */
export function withManyVoters(settings: Settings, prng: Prng): Settings {
  if (!prng.chance(manyVotersShare)) return settings;
  const voterCount = 6 + prng.below(4);
  const outsideCount = settings.nodeCount - settings.voterCount;
  return { ...settings, voterCount, nodeCount: Math.min(voterCount + outsideCount, nodesMax) };
}

/** Gives every client a session, and keeps fewer sessions than there are clients. */
export function withFewSessions(settings: Settings, prng: Prng): Settings {
  if (!prng.chance(fewSessionsShare)) return settings;
  const clientCount = 4;
  const sessionsKeptMax = 1 + prng.below(clientCount - 1);
  const sessions = { clientCount, sessionCount: clientCount, sessionsKeptMax };
  return { ...settings, workload: { ...settings.workload, ...sessions } };
}

/** Adds the rarely used commands to the workload in most seeds. */
export function withRareCommands(settings: Settings, prng: Prng): Settings {
  const rareShare = prng.pick([0, 0.2, 0.6]);
  const rareSeed = prng.below(2 ** 32);
  return { ...settings, workload: { ...settings.workload, rareShare, rareSeed } };
}

/** Adds replies that arrive late, when their receiver is in another term or has restarted. */
export function withLateReplies(settings: Settings, prng: Prng): Settings {
  if (!prng.chance(lateRepliesShare)) return settings;
  const { faults } = settings;
  return { ...settings, faults: { ...faults, kinds: [...faults.kinds, 'lateReplies'] } };
}

/** Lets followers restart without some entries that they had acknowledged. */
export function withLostTails(settings: Settings, prng: Prng): Settings {
  if (!prng.chance(lostTailsShare)) return settings;
  const { faults } = settings;
  return { ...settings, faults: { ...faults, kinds: [...faults.kinds, 'loseTail'] } };
}

/**
 * In some seeds, stores short keys packed into byte arrays, which normally only large databases do. A snapshot then has
 * a field for each of 1,024 shards, so these seeds also get larger snapshot chunks.
 */
export function withPackedKeys(settings: Settings, prng: Prng): Settings {
  const { replica, workload, driver } = settings;
  if (!prng.chance(packedKeysShare) || driver.msPerByte > 0) return settings;
  return {
    ...settings,
    replica: { ...replica, snapshotChunkBytesMax: 4096 },
    workload: { ...workload, packsKeys: true },
  };
}

/**
 * In some seeds, makes nodes need simulated time for each byte that they handle. A batch of work within the size limits
 * takes at most a quarter of the minimum election timeout. A node that handled a large value in one batch would stall
 * for longer than the whole timeout.
 */
export function withLoad(settings: Settings, prng: Prng): Settings {
  // Seeds with a shared clock are left unchanged, because when that clock is sped up, a node could not finish its work
  // between two heartbeats.
  if (!prng.chance(loadShare) || sharesTime(settings.faults.kinds)) return settings;
  const { replica, driver, workload } = settings;
  const { electionTimeoutMsMin } = replica;
  const heartbeatIntervalMs = electionTimeoutMsMin / 8;
  // These options make a node treat even a command that visits a single element as slow. Such a command may take a
  // third of an election timeout.
  const longTurns = { estimatedUsMax: 0, slownessMax: (1000 * electionTimeoutMsMin) / 3 };
  return {
    ...settings,
    replica: { ...replica, ...limits, ...longTurns, heartbeatIntervalMs },
    driver: {
      ...driver,
      msPerByte: electionTimeoutMsMin / 4 / turnBytesMax,
      // Lets new inputs arrive between two batches of work, as they do in a real node.
      drainsEffects: false,
      tickMsMax: heartbeatIntervalMs * 0.1,
      busyMsMax: heartbeatIntervalMs * 0.1,
    },
    workload: {
      ...workload,
      thinkMsMean: heartbeatIntervalMs,
      readShare: 0.2,
      largeValueChance: 0.05,
      largeValueBytesMax: 3000,
    },
  };
}
