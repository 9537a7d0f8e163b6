/** The transition of the messages that have waited while time was stopped, and have now been delivered or lost. */

import {
  type ClusterView,
  isCutFrom,
  isSupported,
  type MessageNote,
  verbLineOf,
} from '../../../../core/control/index.ts';
import { withDeletions } from './deletion.ts';
import { deliveriesOf, noteOfDelivery } from './replication.ts';
import { durationsMs, type MovingMessage, type Progress, type Transition } from './transition.ts';

export function arrive(progress: Progress, actual: ClusterView): Transition | null {
  const { view } = progress;
  const released = releasedMessages(view, actual);
  const isCarried = (to: string) =>
    released.some(({ note }) => note.to === to && note.fields?.entryCount);
  // Entries also come by messages that were sent and delivered between two views. Only a correct Raft tells how.
  const unseen = isSupported(actual, 'guarantees') ? deliveriesOf(view, actual) : [];
  const messages = [
    ...released,
    ...unseen
      .filter(({ follower }) => !isCarried(follower.id))
      .map((delivery) => ({ note: noteOfDelivery(delivery) })),
  ];
  if (messages.length === 0) return null;
  // The client gets its reply only afterwards.
  const nodes = actual.nodes.map((node) => {
    const { requests = null } = view.nodes.find(({ id }) => id === node.id) ?? node;
    return { ...node, requests };
  });
  const after = { ...progress, view: { ...actual, nodes }, entry: undefined };
  const arrival = { durationMs: durationsMs.message, during: view, messages, after };
  // A student's node may replace entries that Log Matching says are equal.
  return isSupported(actual, 'guarantees') ? withDeletions(arrival, view) : arrival;
}

function releasedMessages(before: ClusterView, view: ClusterView): MovingMessage[] {
  const still = new Set(view.held.map((event) => event.type === 'message' && event.number));
  const lost = lostCount(view) > lostCount(before) ? view.notes.at(-1) : undefined;
  return before.held.flatMap((event) => {
    if (event.type !== 'message' || still.has(event.number)) return [];
    const { number, message } = event;
    const { from, to } = message;
    if (view.nodes.some(({ id, state }) => id === to && state === 'paused')) return [];
    const isDropped = view.lastAct?.verb === verbLineOf({ type: 'lose', event: String(number) });
    const isCutOff = isCutFrom(view, from, to) && !isCutFrom(before, from, to);
    const isLost = isDropped || isCutOff || isReportOf(lost, message);
    return { note: { ...message, isLost }, number, isDropped };
  });
}

function lostCount({ notes }: ClusterView): number {
  return notes.filter(({ isLost }) => isLost).length;
}

/** True if `lost` is a second report of the message `note`, which the Raft lab emits when it drops the message. */
export function isReportOf(lost: MessageNote | undefined, note: MessageNote): boolean {
  const fields = ['from', 'to', 'type', 'term', 'details'] as const;
  return lost?.isLost === true && fields.every((field) => lost[field] === note[field]);
}
