/** The single lines around the panels of a lesson. Each keeps its height, and says nothing of stopped time. */

import {
  armedFaultTexts,
  describeLeader,
  type RequestNote,
  serviceOf,
  toStatus,
} from '../../control/index.js';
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

/** Who leads and what is broken, and whether clients are served if there is room. */
export const lessonTitle = linePanel('title', ({ view, nowMs }, columns) => {
  const status = toStatus(view, nowMs);
  const faults = armedFaultTexts(view, nowMs).map((text) => `  ${text}`);
  const facts: Line = [
    ...tintTerms(describeLeader(status)),
    { text: faults.join(''), tone: 'alert' },
  ];
  const { isServing, text } = serviceOf({ ...status, speed: 1 });
  const service: Span = { text: `  ${text}`, tone: isServing ? 'quiet' : 'alert' };
  const all = [...facts, service];
  return [lengthOf(all) <= columns ? all : cutLine(facts, columns)];
});

/** The prompt or the last note, and the hints in a row that those leave free. */
export const footLines = linePanel('status', (scene, columns, rows) => {
  const status = statusLines(scene, columns, rows);
  const blanks = Array.from({ length: Math.max(0, rows - 1 - status.length) }, () => []);
  return [...status, ...blanks, hintsOf(scene, columns)].slice(0, rows);
});

/** The latest request of a client, and before it an older one that still waits. */
export const requestLine = linePanel('request', (scene, columns) => {
  const requests = requestsIn(scene);
  const last = requests.at(-1);
  const waiting = requests.findLast(({ note }) => note.state === 'waiting');
  const label: Span = { text: '  client', tone: 'strong' };
  if (!last) return [[label, { text: '  no request yet', tone: 'quiet' }]];
  const older = waiting && waiting !== last ? requestSpans(waiting) : [];
  const both = [label, ...older, ...requestSpans(last)];
  return [cutLine(lengthOf(both) <= columns ? both : [label, ...requestSpans(last)], columns)];
});

interface SentRequest {
  readonly node: string;
  readonly note: RequestNote;
}

function requestsIn({ view }: Scene): SentRequest[] {
  return view.nodes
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
