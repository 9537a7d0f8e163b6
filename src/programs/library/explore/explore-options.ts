/** The options of `explore`, with their checks and defaults. */

import * as v from 'valibot';
import { badOption } from '../../../core/base/index.ts';
import { optionComplaint, optionsObject } from '../option-checks.ts';
import { type FaultName, faultNames, parseTarget } from './plan.ts';

/** The options of `cluster.explore`. */
export interface ExploreOptions {
  /** The faults to try at each command. The default is all five. */
  readonly faults?: readonly FaultName[];
  /** The shortest time for which an outage lasts, in milliseconds. The default is 250. */
  readonly outageMs?: number;
  /** How long a hang lasts, in milliseconds. The default is 100. Raise it above your application's timeouts to test them. */
  readonly hangMs?: number;
  /** How long the operation may take after its fault has ended, in milliseconds. The default is 10,000. */
  readonly timeoutMs?: number;
  /** The most runs that the exploration may plan. The default is 500. */
  readonly maxRuns?: number;
  /** Repeats only one run. Copy the value from the failure. */
  readonly only?: string;
}

export type ExploreSettings = ReturnType<typeof toExploreSettings>;

/** The outage is just long enough to refuse the first reconnect of ioredis and of node-redis. */
const exploreDefaults = { outageMs: 250, hangMs: 100, timeoutMs: 10_000, maxRuns: 500 };
const durationMsMax = 3_600_000;

const duration = `a number of milliseconds up to ${durationMsMax}`;
const milliseconds = v.pipe(
  v.number(duration),
  v.minValue(0, duration),
  v.maxValue(durationMsMax, duration),
);
const faults = `a list of some of ${faultNames.join(', ')}`;
const count = 'a whole number from 1';
const checks = {
  faults: v.optional(v.pipe(v.array(v.picklist(faultNames, faults), faults), v.nonEmpty(faults)), [
    ...faultNames,
  ]),
  outageMs: v.optional(milliseconds, exploreDefaults.outageMs),
  hangMs: v.optional(milliseconds, exploreDefaults.hangMs),
  timeoutMs: v.optional(milliseconds, exploreDefaults.timeoutMs),
  maxRuns: v.optional(
    v.pipe(v.number(count), v.integer(count), v.minValue(1, count)),
    exploreDefaults.maxRuns,
  ),
  only: v.optional(v.string('a string')),
};
const schema = v.pipe(optionsObject, v.strictObject(checks));

/** @throws {LetoError} LETO_BAD_OPTION */
export function toExploreSettings(options: ExploreOptions) {
  const result = v.safeParse(schema, options);
  if (!result.success) throw badOption(optionComplaint(result.issues[0], Object.keys(checks)));
  const { only, ...settings } = result.output;
  const target = only === undefined ? null : parseTarget(only);
  return {
    ...settings,
    faults: target ? [target.fault] : [...new Set(settings.faults)],
    only: target,
  };
}
