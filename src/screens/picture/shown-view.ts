/** Hides the parts of a view that would mislead: in a replay, after a lesson's setup, and among background writes. */

import type { ClusterView, RequestNote } from '../../core/control/index.ts';
import { isBackgroundWrite } from './log-labels.ts';

/** Hides the "recording" indicator in a replayed view, where it would suggest that a recording is in progress. */
export function asReplayed(view: ClusterView): ClusterView {
  return { ...view, faults: { ...view.faults, recording: null } };
}

/** Hides the answered client requests whose sequence number is at most `order`. */
export function withRequestsAfter(view: ClusterView, order: number): ClusterView {
  if (order === 0) return view;
  const nodes = view.nodes.map(({ requests, ...node }) => {
    const notes = requests?.notes.filter((note) => note.state === 'waiting' || note.order > order);
    return requests && notes ? { ...node, requests: { ...requests, notes } } : node;
  });
  return { ...view, nodes };
}

const backgroundKey = /\btrickle:[\da-f]{8}\b/;

/** True for a background write, and for a read that checks one. */
export function isBackgroundCommand(command: string): boolean {
  return backgroundKey.test(command);
}

export const backgroundWriteName = 'write';

/** Gives each background write a plain name and the reply OK. Hides its key, and the reads that check it. */
export function withBackgroundWritesNamed(view: ClusterView): ClusterView {
  const named = (note: RequestNote): RequestNote[] => {
    if (!isBackgroundWrite(note.command)) return isBackgroundCommand(note.command) ? [] : [note];
    const command = backgroundWriteName;
    return [{ ...note, command, reply: note.state === 'done' ? 'OK' : note.reply }];
  };
  const nodes = view.nodes.map((node) => {
    const { requests, store } = node;
    const pairs = store?.pairs.filter(({ key }) => !backgroundKey.test(key)) ?? [];
    return {
      ...node,
      ...(requests && { requests: { ...requests, notes: requests.notes.flatMap(named) } }),
      ...(store && {
        store: { ...store, pairs, count: store.count - store.pairs.length + pairs.length },
      }),
    };
  });
  return { ...view, nodes };
}
