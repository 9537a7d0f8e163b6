/** How the sweep judges replies and times. */

import type { RespReply } from '../../src/node/client/index.ts';

export const ratioMax = 25;
/** A call grows faster than in Redis if its time grows by this many times Redis's factor. Less may be noise. */
const growthMax = 2;

/** Returns whether a reply shows that its command found nothing to work on. */
export function showsNoWork(reply: RespReply): boolean {
  if (reply.type === 'array') return reply.items.every(showsNoWork);
  if (reply.type === 'integer') return Number(reply.value) <= 0;
  if (reply.type === 'bulk') return ['', '0', '0-0'].includes(reply.bytes);
  return reply.type !== 'simple' || reply.text === 'none';
}

export function errorIn(reply: RespReply): string | undefined {
  if (reply.type === 'array') return reply.items.map(errorIn).find(Boolean);
  return reply.type === 'error' ? reply.text : undefined;
}

export type Times = readonly [small: number, large: number];

/** Compares a build's times with those of Redis. `gap` is above 1 if the row misses a goal. */
export function judge([small, large]: Times, [redisSmall, redisLarge]: Times) {
  const ratios = [small / redisSmall, large / redisLarge];
  // Redis searches a small collection linearly, so it may be faster on the large one. That is not our growth.
  const growth = large / small / Math.max(1, redisLarge / redisSmall);
  const growsFaster = growth > growthMax;
  return { ratios, growsFaster, gap: Math.max(Math.max(...ratios) / ratioMax, growth / growthMax) };
}
