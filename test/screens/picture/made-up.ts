/** Builds made-up events and nodes, so that a test can state exactly what a picture of them shows. */

import type {
  ClusterEvent,
  ClusterView,
  MessageNote,
  NodeView,
  RequestNote,
} from '../../../src/core/control/index.ts';
import { exampleClusterEvent } from '../../core/control/example-events.ts';
import { healthy, makeNode, makeReport } from '../tui/fixtures.ts';
import { logOf } from '../tui/panel-fixtures.ts';

export type Happening = Parameters<typeof exampleClusterEvent>;

export function eventsOf(happenings: readonly Happening[]): ClusterEvent[] {
  return happenings.map((one, at) => ({ ...exampleClusterEvent(...one), order: at + 1 }));
}

/** Returns a follower of n1 in term 2. `log` has the term of each entry, and a `|` after the committed ones. */
export function nodeWith(
  number: number,
  log: string,
  report: object = {},
  rest: Partial<NodeView> = {},
): NodeView {
  const terms = [...log.replace('|', '')].map(Number);
  const runs = terms.flatMap((term, at) =>
    term === terms[at - 1] ? [] : [[at + 1, term] as const],
  );
  return makeNode(number, {
    report: makeReport({ ...logOf(runs, terms.length, log.indexOf('|')), ...report }),
    ...rest,
  });
}

export function viewOf(nodes: readonly NodeView[], rest: Partial<ClusterView> = {}): ClusterView {
  return { ...healthy(), events: [], nodes, ...rest };
}

export function requestOf(
  number: number,
  command: string,
  state: RequestNote['state'],
  reply = '',
): RequestNote {
  const subject = command.split(' ', 2).join(' ');
  return {
    number,
    order: number,
    command,
    subject,
    isWrite: /^(SET|SADD)/.test(command),
    state,
    reply,
  };
}

export function askedWith(...notes: RequestNote[]): Partial<NodeView> {
  return {
    requests: { notes, waitingCount: notes.filter(({ state }) => state === 'waiting').length },
  };
}

export function storeOf(
  values: Record<string, string>,
  count = Object.keys(values).length,
): Partial<NodeView> {
  return {
    store: { pairs: Object.entries(values).map(([key, value]) => ({ key, value })), count },
  };
}

export function heldOf(number: number, message: MessageNote) {
  return { type: 'message', node: message.to, number, message } as const;
}
