/**
 * Draws the seeds in which work takes time: entries have weight, values are large, and the limits
 * have the proportions of the shipped ones. For all other settings see settings.ts.
 */

import type { Prng } from '../../../src/core/base/prng.js';
import { nodesMax, type Settings } from './settings.js';
import { sharesTime } from './time-faults.js';

/** The share of the seeds in which work takes time. */
const loadShare = 0.15;

/** The share of the seeds with more than 5 voters at the start. */
const manyVotersShare = 0.08;

/** The share of the seeds in which sessions are forgotten because there are too many. */
const fewSessionsShare = 0.1;

/** The share of the seeds with packed keys. Such a seed takes many times as long. */
const packedKeysShare = 0.01;

/** The share of the seeds in which replies come late. */
const lateRepliesShare = 0.15;

/** The share of the seeds in which disks lose entries that they have synced. */
const lostTailsShare = 0.15;

/**
 * The most bytes that a leader handles in one turn with the limits below: what it writes, sends and
 * applies.
 */
const turnBytesMax = 1500;

/** The limits of the shipped options, all smaller by about the same factor. */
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

/** Begins with 6 to 9 voters in a share of the seeds. */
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

/** Sends all commands of the table in most seeds. */
export function withRareCommands(settings: Settings, prng: Prng): Settings {
  const rareShare = prng.pick([0, 0.2, 0.6]);
  const rareSeed = prng.below(2 ** 32);
  return { ...settings, workload: { ...settings.workload, rareShare, rareSeed } };
}

/** Adds replies that come late, in another term or another life of their receiver. */
export function withLateReplies(settings: Settings, prng: Prng): Settings {
  if (!prng.chance(lateRepliesShare)) return settings;
  const { faults } = settings;
  return { ...settings, faults: { ...faults, kinds: [...faults.kinds, 'lateReplies'] } };
}

/** Lets followers return with less than they had acknowledged. */
export function withLostTails(settings: Settings, prng: Prng): Settings {
  if (!prng.chance(lostTailsShare)) return settings;
  const { faults } = settings;
  return { ...settings, faults: { ...faults, kinds: [...faults.kinds, 'loseTail'] } };
}

/** The snapshot of such a store has a field for each of its 1,024 maps, so it needs larger chunks. */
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
 * Gives entries weight in a share of the seeds. A turn within its limits takes at most a quarter of
 * the smallest election timeout; a large value that is handled at once takes longer than all of it.
 */
export function withLoad(settings: Settings, prng: Prng): Settings {
  // At a high speed of time a node cannot do its work between two heartbeats.
  if (!prng.chance(loadShare) || sharesTime(settings.faults.kinds)) return settings;
  const { replica, driver, workload } = settings;
  const { electionTimeoutMsMin } = replica;
  const heartbeatIntervalMs = electionTimeoutMsMin / 8;
  // A command that looks at one member may take a third of an election timeout here.
  const longTurns = { foreseenUsMax: 0, slownessMax: (1000 * electionTimeoutMsMin) / 3 };
  return {
    ...settings,
    replica: { ...replica, ...limits, ...longTurns, heartbeatIntervalMs },
    driver: {
      ...driver,
      msPerByte: electionTimeoutMsMin / 4 / turnBytesMax,
      // The shipped driver looks at its other inputs between two turns.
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
