/** The transitions of a client's request on its way to a node, and of the reply on its way back. */

import type { ClusterView, RequestNote } from '../../../../core/control/index.ts';
import { requestsOf, type ShownRequest } from './requests.ts';
import { durationsMs, type Progress, type Transition } from './transition.ts';

/**
 * Chooses one of the requests that are not drawn yet. Of several writes it takes the latest, or the latest that has
 * succeeded, because only of those is it known which entry is theirs. Later reads follow afterwards.
 */
export function requestToFollow(view: ClusterView, actual: ClusterView): ShownRequest | undefined {
  const latest = Math.max(0, ...requestsOf(view).map(({ number }) => number));
  const fresh = requestsOf(actual)
    .filter(({ number }) => number > latest)
    .sort((a, b) => a.number - b.number);
  const writes = fresh.filter(({ isWrite }) => isWrite);
  return (
    writes.findLast(({ state }) => state === 'done') ??
    writes.findLast(({ state }) => state === 'waiting' || state === 'uncertain') ??
    fresh.at(-1)
  );
}

/** `progress.view` has the logs as they were before the request arrived. */
export function send(progress: Progress, actual: ClusterView, request: ShownRequest): Transition {
  const waiting = { ...request, state: 'waiting', reply: '', order: request.number } as const;
  const isEarlier = ({ number, subject, state }: RequestNote) =>
    number < request.number && (state === 'waiting' || subject !== request.subject);
  const nodes = progress.view.nodes.map((node) => {
    const sample = actual.nodes.find(({ id }) => id === node.id)?.requests;
    if (!sample) return node;
    const notes = [
      ...sample.notes.filter(isEarlier),
      ...(node.id === request.node ? [waiting] : []),
    ];
    return { ...node, requests: { ...sample, notes } };
  });
  const view = { ...progress.view, nodes };
  const after = { ...progress, view, request };
  return { durationMs: durationsMs.request, during: view, request: waiting, after };
}

/** Returns the answer to a request that is still drawn as waiting. */
export function answerToShow(progress: Progress, actual: ClusterView): ShownRequest | undefined {
  const waiting = requestsOf(progress.view).filter(({ state }) => state === 'waiting');
  // A node reports only its latest answers, so that of the followed request may be gone.
  return [...(progress.request ? [progress.request] : []), ...requestsOf(actual)].find(
    ({ name, state }) => state !== 'waiting' && waiting.some((one) => one.name === name),
  );
}

/** Shows `answer` on its way, and after it `progress`. */
export function reply(during: ClusterView, progress: Progress, answer: ShownRequest): Transition {
  const nodes = progress.view.nodes.map(({ requests, ...node }) => {
    if (!requests) return node;
    const isAnswered = ({ number }: RequestNote) =>
      node.id === answer.node && number <= answer.number;
    const others = requests.notes.filter((note) => note.state !== 'waiting' || !isAnswered(note));
    const notes = node.id === answer.node ? [...others, answer] : others;
    return { ...node, requests: { ...requests, notes } };
  });
  const after = { ...progress, view: { ...progress.view, nodes }, request: undefined };
  const rest = { durationMs: durationsMs.answered, during: after.view, after };
  return { durationMs: durationsMs.reply, during, request: answer, after, next: rest };
}
