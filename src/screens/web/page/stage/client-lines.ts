/** Which requests of clients the stage shows, out of those that the nodes report. */

import type { ClusterView, RequestNote } from '../../../../core/control/index.js';

export interface ShownRequest extends RequestNote {
  readonly node: string;
  /** Unique on the stage. */
  readonly name: string;
  /** True when the node has answered an earlier request with this subject. */
  readonly isRepeat: boolean;
}

export function requestsOf({ nodes }: ClusterView): ShownRequest[] {
  return nodes.flatMap(({ id, requests }) => {
    const notes = requests?.notes ?? [];
    return notes.map((note) => ({
      ...note,
      node: id,
      name: `${id} ${note.number}`,
      isRepeat: notes.some(
        ({ subject, state, number }) =>
          subject === note.subject && state !== 'waiting' && number < note.number,
      ),
    }));
  });
}

/**
 * Returns the latest request or reply, then those that wait, then earlier replies, as far as there is
 * room. They are in the order in which they were sent, so that a reply moves no line. Where a write `mayBeLost`, the
 * last one that was acknowledged comes second.
 */
export function chooseLines(
  requests: readonly ShownRequest[],
  linesMax: number,
  mayBeLost = false,
): ShownRequest[] {
  const byAge = [...requests].sort((a, b) => b.order - a.order);
  const waiting = byAge.filter(({ state }) => state === 'waiting');
  const promised = byAge.filter(({ state, isWrite }) => mayBeLost && isWrite && state === 'done');
  const chosen = [
    ...new Set([...byAge.slice(0, 1), ...promised.slice(0, 1), ...waiting, ...byAge]),
  ].slice(0, linesMax);
  return chosen.sort((a, b) => a.number - b.number);
}
