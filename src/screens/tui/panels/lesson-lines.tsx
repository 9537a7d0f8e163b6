/** The terminal UI's fixed-height title, request and status lines for lessons. They hide that time is stopped. */

import {
  armedFaultTexts,
  describeLeader,
  isSupported,
  type RequestNote,
  serviceOf,
  toStatus,
} from '../../../core/control/index.js';
import { cut, messageWords, withRequestsAfter } from '../../picture/index.js';
import type { Scene } from '../scene.js';
import type { Line, Span } from '../terminal/paint.js';
import { cutLine, lengthOf, oneLine, tintTerms } from '../text/format.js';
import { Lines } from '../text/lines.js';
import { hintsOf } from './hint-line.js';
import type { Panel } from './panel.js';
import { statusLines } from './status-line.js';

function linePanel(name: Panel['name'], lines: NonNullable<Panel['lines']>): Panel {
  return {
    name,
    title: name,
    priority: 5,
    heights: () => [1],
    Show: ({ scene, columns, rows }) => (
      <Lines lines={lines(scene, columns, rows)} columns={columns} rows={rows} />
    ),
  };
}

/** The title line: the leader, the active faults and, if there is room, whether the cluster is serving clients. */
export const lessonTitle = linePanel('title', ({ view, nowMs }, columns) => {
  const status = toStatus(view, nowMs);
  const faults = armedFaultTexts(view, nowMs).map((text) => `  ${text}`);
  const facts: Line = [
    ...tintTerms(describeLeader(status, view)),
    { text: faults.join(''), tone: 'alert' },
  ];
  const { isServing, text } = serviceOf({ ...status, speed: 1 }, view);
  const service: Span = { text: `  ${text}`, tone: isServing ? 'quiet' : 'alert' };
  const all = [...facts, service];
  return [lengthOf(all) <= columns ? all : cutLine(facts, columns)];
});

/** The bottom lines: the open prompt or the last status message, then the key hints if a row is left. */
export const footLines = linePanel('status', (scene, columns, rows) => {
  const status = statusLines(scene, columns, rows);
  const blanks = Array.from({ length: Math.max(0, rows - 1 - status.length) }, () => []);
  return [...status, ...blanks, hintsOf(scene, columns)].slice(0, rows);
});

/** One line with the latest client request and, if there is room, the messages in flight. */
export const requestLine = linePanel('request', (scene, columns) => {
  const messages = messagesText(scene);
  const client = clientSpans(scene, columns);
  const room = columns - lengthOf(client) - messageGap;
  if (messages === '' || room < messageColumnsMin) return [client];
  const shown = cut(messages, room);
  const gap = ' '.repeat(columns - lengthOf(client) - shown.length);
  return [[...client, { text: gap }, { text: shown, tone: 'strong' }]];
});

const messageGap = 3;
const messageColumnsMin = 12;

/** Messages of one kind are listed together if they share a sender or a receiver: `n1→n2,n3 heartbeat`. */
function messagesText({ view }: Scene): string {
  const groups: { from: Set<string>; to: Set<string>; label: string }[] = [];
  const isOnly = (nodes: Set<string>, id: string) => nodes.size === 1 && nodes.has(id);
  for (const event of view.held) {
    if (event.type !== 'message') continue;
    const { from, to } = event.message;
    const { label } = messageWords(event.message);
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
  const waiting = requests.findLast(({ note }) => note.state === 'waiting');
  const label: Span = { text: '  client', tone: 'strong' };
  if (!isSupported(scene.view, 'messages')) return cutLine(typedSpans(scene, label), columns);
  if (!last) return cutLine([label, { text: '  no request yet', tone: 'quiet' }], columns);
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

interface SentRequest {
  readonly node: string;
  readonly note: RequestNote;
}

function requestsIn({ view, hiddenOrder = 0 }: Scene): SentRequest[] {
  const { nodes } = withRequestsAfter(view, hiddenOrder);
  return nodes
    .flatMap(({ id, requests }) => (requests?.notes ?? []).map((note) => ({ node: id, note })))
    .sort((a, b) => a.note.order - b.note.order);
}

function requestSpans({ node, note: { command, state, reply } }: SentRequest): Line {
  const isBad = state === 'refused' || state === 'uncertain';
  const outcome: Span =
    state === 'waiting'
      ? { text: 'waiting …', isHighlighted: true }
      : { text: oneLine(reply), tone: isBad ? 'alert' : 'strong' };
  return [{ text: `  ${node}> ${oneLine(command)} → ` }, outcome];
}
