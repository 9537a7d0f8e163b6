/** Chooses which of the client requests reported by the nodes appear in the cluster drawing. */

import { type ClusterView, isSupported } from '../../../../core/control/index.ts';
import { backgroundWriteName, numberedCommand, type Slide } from '../../../picture/index.ts';
import { requestsOf, type ShownRequest } from '../motion/requests.ts';
import { isDead } from './is-dead.ts';
import { shownKeys } from './shown-keys.ts';

const linesShownMax = 2;

/**
 * Picks up to `linesMax` client requests to show. It prefers the latest, then the last acknowledged write if this
 * cluster can lose such writes (`mayBeLost`), then pending requests, then answered ones. Returns them in send order, so
 * that a request keeps its place on screen when its reply arrives.
 */
export function chooseLines(
  requests: readonly ShownRequest[],
  linesMax: number,
  mayBeLost = false,
): ShownRequest[] {
  const byAge = [...requests].sort((a, b) => b.order - a.order);
  const waiting = byAge.filter(({ state }) => state === 'waiting');
  const promised = byAge.filter(({ state, isWrite }) => mayBeLost && isWrite && state === 'done');
  const wrong = byAge.filter(({ isWrong }) => isWrong);
  const chosen = [
    ...new Set([...wrong, ...byAge.slice(0, 1), ...promised.slice(0, 1), ...waiting, ...byAge]),
  ].slice(0, linesMax);
  return chosen.sort((a, b) => a.number - b.number);
}

/**
 * Outside lessons, the client shows its latest request, and one more if that has a different outcome or subject.
 * `hasRestarted` tells whether a request's node has started again since it answered.
 */
export function latestLines(
  view: ClusterView,
  requests: readonly ShownRequest[],
  hasRestarted: (request: ShownRequest) => boolean = () => false,
): ShownRequest[] {
  const lines = chooseLines(requests, linesShownMax, !isSupported(view, 'guarantees'));
  if (!isSupported(view, 'guarantees')) return lines;
  const isSuperseded = ({ node, subject, state, number, command }: ShownRequest) => {
    const isRoutine = state === 'done' || (state !== 'waiting' && command === backgroundWriteName);
    return lines.some(
      (one) =>
        one.number > number && (isDead(view, node) || (isRoutine && one.subject === subject)),
    );
  };
  // The last OK of a node that has died would seem to say that writes succeed.
  const isWithdrawn = (line: ShownRequest) =>
    line.state === 'done' && (isDead(view, line.node) || hasRestarted(line));
  // It takes all earlier replies with it, because one of them would pass for the latest.
  const withdrawnOrder = Math.max(0, ...requests.filter(isWithdrawn).map(({ order }) => order));
  return lines.filter(
    (line) => !isSuperseded(line) && (line.state === 'waiting' || line.order > withdrawnOrder),
  );
}

/** Earlier steps' replies would be taken for this step's. A write's OK returns only beside a read of its key. */
export function slideLines(view: ClusterView, slide: Slide): ShownRequest[] {
  if (!slide.shows('client') && !slide.isClientPointed) return [];
  const requests = requestsOf(view).map((one) => ({
    ...one,
    command: numberedCommand(one, slide),
    isWrong: one.isWrong || isStaleRead(view, one),
  }));
  const lines = chooseLines(requests, linesShownMax, !isSupported(view, 'guarantees'));
  const current = lines.filter(slide.isCurrent);
  if (current.some(({ isWrite }) => isWrite)) return current;
  if (current.length === 0 && slide.isClientPointed) return lines.slice(-1);
  const keyOf = ({ subject }: ShownRequest) => subject.replace(/^\S+/, '');
  const written = lines
    .filter((one) => one.isWrite && one.state === 'done' && !isDead(view, one.node))
    .filter((one) => current.some((read) => keyOf(read) === keyOf(one)));
  return lines.filter((line) => current.includes(line) || written.includes(line));
}

/** True for the latest request if it has read its node's value, while a node that has applied more has another. */
function isStaleRead(view: ClusterView, request: ShownRequest): boolean {
  const { node, command, state, reply, order } = request;
  if (state !== 'done' || requestsOf(view).some((other) => other.order > order)) return false;
  const asked = view.nodes.find(({ id }) => id === node);
  const keys = (asked && shownKeys(view, asked, Infinity)?.keys) ?? [];
  return keys.some(
    ({ key, value, isStale }) => isStale && command === `GET ${key}` && reply === `"${value}"`,
  );
}
