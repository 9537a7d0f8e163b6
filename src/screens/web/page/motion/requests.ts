/** The client requests that the nodes report, as one list. */

import type { ClusterView, RequestNote } from '../../../../core/control/index.ts';

export interface ShownRequest extends RequestNote {
  readonly node: string;
  /** Identifies the request across all nodes: the node id and the request's number, such as `n1 7`. */
  readonly name: string;
  /** True if the node has already answered an earlier request with the same `subject` (command and key). */
  readonly isRepeat: boolean;
  readonly isWrong?: boolean;
}

export function requestsOf({ nodes }: ClusterView): ShownRequest[] {
  return nodes.flatMap(({ id, requests, wrong }) => {
    const notes = requests?.notes ?? [];
    return notes.map((note) => ({
      ...note,
      node: id,
      name: `${id} ${note.number}`,
      isWrong: note.state === 'done' && note.command === wrong?.read,
      isRepeat: notes.some(
        ({ subject, state, number }) =>
          subject === note.subject && state !== 'waiting' && number < note.number,
      ),
    }));
  });
}
