/** The line above a lesson's text: the latest client request and, if there is room, the messages in flight. */

import { isSupported, type RequestNote } from '../../../core/control/index.ts';
import { cut, messagesInFlight, messageWords, withRequestsAfter } from '../../picture/index.ts';
import type { Scene } from '../scene.ts';
import type { Line, Span } from '../terminal/paint.ts';
import { cutLine, lengthOf, oneLine, quiet, spread, strong } from '../text/format.ts';

export function requestLine(scene: Scene, columns: number): Line {
  const messages = messagesText(scene);
  const client = clientSpans(scene, columns);
  const room = columns - lengthOf(client) - messageGap;
  if (messages === '' || room < messageColumnsMin) return client;
  return spread(client, [strong(cut(messages, room))], columns);
}

const messageGap = 3;
const messageColumnsMin = 12;

/** Messages of one kind are listed together if they share a sender or a receiver: `n1→n2,n3 heartbeat`. */
function messagesText({ view }: Scene): string {
  const groups: { from: Set<string>; to: Set<string>; label: string }[] = [];
  const isOnly = (nodes: Set<string>, id: string) => nodes.size === 1 && nodes.has(id);
  for (const message of messagesInFlight(view)) {
    const { from, to } = message;
    const { label } = messageWords(message);
    const group = groups.find(
      (one) => one.label === label && (isOnly(one.from, from) || isOnly(one.to, to)),
    );
    group?.from.add(from);
    group?.to.add(to);
    if (!group) groups.push({ from: new Set([from]), to: new Set([to]), label });
  }
  const list = (nodes: Set<string>) => [...nodes].sort().join(',');
  return groups.map(({ from, to, label }) => `${list(from)}→${list(to)} ${label}`).join('  ');
}

/** Renders the latest client request, preceded by an older pending request if both fit. */
function clientSpans(scene: Scene, columns: number): Line {
  const requests = requestsIn(scene);
  const last = requests.at(-1);
  const waiting = requests.findLast(({ state }) => state === 'waiting');
  const label: Span = quiet('client');
  if (!isSupported(scene.view, 'messages')) return cutLine(typedSpans(scene, label), columns);
  if (!last) return [];
  const older = waiting && waiting !== last ? requestSpans(waiting) : [];
  const both = [label, ...older, ...requestSpans(last)];
  return cutLine(lengthOf(both) <= columns ? both : [label, ...requestSpans(last)], columns);
}

/** Renders the last command typed in this UI. Used when the nodes do not report their client requests. */
function typedSpans({ ui }: Scene, label: Span): Line {
  const last = ui.transcript.at(-1);
  if (!last) return [];
  const reply = oneLine(last.reply.join(' ')) || 'waiting …';
  return [
    label,
    { text: `  ${oneLine(last.command)} → ` },
    { text: reply, tone: last.isFailure ? 'alert' : 'strong' },
  ];
}

type SentRequest = RequestNote & { readonly node: string };

export function requestsIn({ view, hiddenOrder = 0 }: Scene): SentRequest[] {
  const { nodes } = withRequestsAfter(view, hiddenOrder);
  return nodes
    .flatMap(({ id, requests }) => (requests?.notes ?? []).map((note) => ({ ...note, node: id })))
    .sort((a, b) => a.order - b.order);
}

function requestSpans(note: SentRequest): Line {
  return [{ text: `  ${note.node}> ${oneLine(note.command)} → ` }, outcomeSpan(note)];
}

export function outcomeSpan({ state, reply }: RequestNote): Span {
  if (state === 'waiting') return { text: 'waiting …', tone: 'strong', fill: 'soft' };
  const isBad = state === 'refused' || state === 'uncertain';
  return { text: oneLine(reply), tone: isBad ? 'alert' : 'strong' };
}
