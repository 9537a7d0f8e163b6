/** Splits the arrival of entries that replace others, so that the old ones are seen to leave before the new ones land. */

import type { ClusterView } from '../../../../core/control/index.ts';
import { changesOf, matchingIndex, upTo, withReports } from './earlier-state.ts';
import { durationsMs, type Transition } from './transition.ts';

/** `before` is the cluster as it was drawn, without the events that tell of the deletion. */
export function withDeletions(arrival: Transition, before: ClusterView): Transition {
  const { during, after, messages = [] } = arrival;
  const shortened = changesOf(during, after.view).flatMap(({ id, shown, actual }) => {
    const kept = matchingIndex(shown, actual);
    const isReceiver = messages.some(({ note }) => note.to === id && note.fields?.entryCount);
    return isReceiver && kept < shown.lastLogIndex ? [[id, upTo(actual, kept)] as const] : [];
  });
  if (shortened.length === 0) return arrival;
  const { events, dropped } = after.view;
  const held = during.held.filter(
    (event) => event.type === 'timer' || !messages.some(({ number }) => number === event.number),
  );
  const emptied = withReports({ ...during, events, dropped, held }, shortened);
  const landing: Transition = { ...arrival, during: emptied, only: 'logs' };
  return {
    ...{ ...arrival, only: 'network' },
    during: { ...during, events: before.events, dropped: before.dropped },
    next: { durationMs: durationsMs.deletion, during: emptied, after, next: landing },
  };
}
