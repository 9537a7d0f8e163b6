/** Plays a run of random commands and pauses on the state machine and on a Redis with the same clock. */

import { fc } from '../../helpers/fast-check.ts';
import type { Call } from './calls.ts';
import type { FrozenRedis } from './frozen-redis.ts';
import { treeOf } from './peers.ts';
import { type Line, runEnd, runStart, type Step, stepsOf, transcriptOf } from './runs.ts';
import { startDateMs, TimedMachine } from './timed-machine.ts';

/** Steps that follow a pause, and then happen in one millisecond. */
interface Moment {
  readonly pauseMs: number;
  readonly steps: readonly Step[];
}

export interface TimedRun {
  readonly protocol: 2 | 3;
  readonly moments: readonly Moment[];
}

/**
 * No sum of these pauses equals a TTL. In the very millisecond of its deadline, a key is gone on a node but not yet on
 * Redis, as docs/reference/compatibility.md says.
 */
const pauseMs = fc.constantFrom(7, 107, 407, 1507, 60_007);

export function timedRunsOf(calls: fc.Arbitrary<Call>): fc.Arbitrary<TimedRun> {
  const steps = fc.array(stepsOf(calls), { minLength: 1, maxLength: 20, size: 'max' });
  return fc.record({
    protocol: fc.constantFrom(2, 3),
    moments: fc.array(fc.record({ pauseMs, steps }), { minLength: 1, maxLength: 6 }),
  });
}

/** Returns the transcripts of both sides. `given` prepares the data. */
export async function play(redis: FrozenRedis, given: readonly Call[], run: TimedRun) {
  const { protocol, moments } = run;
  const machine = new TimedMachine();
  let dateMs = startDateMs;
  redis.setDate(dateMs);
  await redis.peer.ask([['hello', String(protocol)], ...runStart, ...given]);
  for (const words of [...runStart, ...given]) machine.run(words);
  const [ours, theirs] = [[] as string[], [] as string[]];
  for (const [at, { pauseMs, steps }] of moments.entries()) {
    dateMs += pauseMs;
    redis.setDate(dateMs);
    machine.pass(pauseMs);
    const lines: Line[] = steps.flatMap((step) => step.lines);
    if (at === moments.length - 1) lines.push(runEnd(true));
    const asked = redis.peer.ask(lines.map(({ words }) => words));
    const replies = lines.map(({ words }) => treeOf(machine.run(words), protocol));
    ours.push(`+ ${pauseMs} ms`, ...transcriptOf(lines, replies));
    theirs.push(`+ ${pauseMs} ms`, ...transcriptOf(lines, await asked));
  }
  return { ours, theirs, steps: moments.flatMap(({ steps }) => steps) };
}
