/** Withholds from the timeline the leaders and the writes that the picture has yet to show. */

import { type LeaderHistory, leaderChangesIn } from '../../../picture/index.ts';
import type { Moment } from '../motion/moment.ts';

export interface ShownHistory extends LeaderHistory {
  /** Where the last bar ends, if that is before the end of the run. */
  readonly endMs?: number;
}

/** How many changes of leader each list of events has. */
const counts = /* @__PURE__ */ new WeakMap<object, number>();

export function historyUntil(
  { changes, rates }: LeaderHistory,
  { view, dateMs }: Moment,
): ShownHistory {
  // Times alone cannot tell which changes are shown, because a whole election may happen within a millisecond.
  const count = counts.get(view.events) ?? leaderChangesIn(view).length;
  counts.set(view.events, count);
  const shown = changes.filter(({ t }, at) => (count > 0 ? at < count : t < dateMs));
  // The bar of a leader that is still in office reaches the end, or a new leader's would have no room for its name.
  const isInOffice = shown.length === changes.length && shown.at(-1)?.leader;
  return {
    ...(!isInOffice && { endMs: dateMs }),
    changes: shown,
    nowMs: dateMs,
    rates: { during: (fromMs, ...rest) => (fromMs > dateMs ? 0 : rates.during(fromMs, ...rest)) },
  };
}
