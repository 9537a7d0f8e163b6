/** The panel of links between nodes: message rates and injected faults, by direction. */

import {
  type ClusterView,
  describeLink,
  diffLinks,
  type FaultyLink,
  isSupported,
  type LinkFault,
  type NodeView,
} from '../../../core/control/index.ts';
import { cut, wrap } from '../../picture/index.ts';
import type { Scene } from '../scene.ts';
import type { Line, Span } from '../terminal/paint.ts';
import { alert, noValue, quiet, strong } from '../text/format.ts';
import type { Frame } from '../text/frame.ts';
import { shortNumber } from '../text/quantities.ts';
import { nodeWithGlyph, visibleNodeRows } from './node-rows.ts';
import type { Panel } from './panel.ts';

export const linksPanel: Panel = { draw };

/**
 * Renders the links panel: a matrix with a row per sender and a column per receiver, whose cells show the message rate
 * and any injected fault. Descriptions of the faults follow if there is room.
 */
function draw(scene: Scene, columns: number, rows: number): Frame {
  const faults = diffLinks([], scene.view.links);
  const matrix = matrixLines(scene, columns, rows);
  // Cuts need no description: the matrix shows them in full.
  const descriptions = faults
    .filter(({ cut }) => !cut)
    .flatMap((fault) =>
      wrap(describeLink(fault), columns - descriptionIndent.length, linesPerFaultMax),
    );
  const room = Math.max(0, rows - matrix.length);
  const text = descriptions.slice(0, room).map((line, at): Line => {
    const isCutShort = at === room - 1 && descriptions.length > room;
    return [{ text: cut(descriptionIndent + line + (isCutShort ? ' …' : ''), columns) }];
  });
  return {
    title: [
      strong('Links'),
      quiet(isSupported(scene.view, 'messages') ? ', messages per second' : ''),
    ],
    topRight: [quiet(faultSummary(faults))],
    lines: [...matrix, ...text].slice(0, rows),
  };
}

const descriptionIndent = '  ';
const linesPerFaultMax = 2;

/** Summarizes link faults, as in `3 cut, 1 lossy, 2 slow`. A fault in both directions of a link counts once. */
function faultSummary(faults: readonly LinkFault[]): string {
  const counts = [
    [faults.filter(({ cut }) => cut).length, 'cut'],
    [faults.filter(({ drop }) => drop > 0).length, 'lossy'],
    [faults.filter(({ delayMs, jitterMs }) => delayMs + jitterMs > 0).length, 'slow'],
  ] as const;
  const words = counts.flatMap(([count, word]) => (count > 0 ? `${count} ${word}` : []));
  return words.join(', ') || 'no faults';
}

function matrixLines(scene: Scene, columns: number, rows: number): Line[] {
  const { view } = scene;
  const { nodes } = view;
  const idColumns = Math.max(0, ...nodes.map(({ id }) => id.length));
  const indent = idColumns + 5;
  const width = Math.min(
    cellColumnsMax,
    Math.floor((columns - indent) / Math.max(1, nodes.length)),
  );
  const to = width > idColumns + toWord.length ? toWord : '';
  const titles = nodes.map(({ id }) => cut(to + id, width - 1).padEnd(width)).join('');
  const titleRow: Line = [quiet(' from'.padEnd(indent) + titles)];
  const body = nodes.map((from): Line => {
    const cells = nodes.map((to) => cellOf(view, from, to, width));
    return [...nodeWithGlyph(scene, from), { text: '  ' }, ...cells];
  });
  return [titleRow, ...visibleNodeRows(scene, body, rows - 1)];
}

const toWord = 'to ';
const cellColumnsMax = 24;

/** Renders a link's message rate and fault, abbreviated to fit `width`. */
function cellOf(view: ClusterView, from: NodeView, to: NodeView, width: number): Span {
  const padded = (label = '') => cut(label, width - 1).padEnd(width);
  if (from === to) return quiet(padded('╲'));
  const isSame = (link: { readonly from: string; readonly to: string }) =>
    link.from === from.id && link.to === to.id;
  const isMeasured = from.state === 'running' && view.rates.length > 0;
  const rate = isMeasured ? shortNumber(view.rates.find(isSame)?.perSecond ?? 0) : noValue;
  const fault = view.links.find(isSame);
  const texts = fault ? faultTexts(rate, fault) : [rate];
  const text = padded(texts.find(({ length }) => length < width) ?? texts.at(-1));
  if (from.state !== 'running' || to.state !== 'running') return quiet(text);
  return fault ? alert(text) : { text };
}

/** Returns alternative labels for a faulty link, longest first, such as `20 10% +50ms` and `10%+`. */
function faultTexts(rate: string, { cut, drop, delayMs, jitterMs }: FaultyLink): string[] {
  if (cut) return ['✂ cut', '✂'];
  const maxMs = delayMs + jitterMs;
  const loss = drop > 0 ? `${Math.round(drop * 100)}%` : '';
  const delay = maxMs > 0 ? `+${maxMs}ms` : '';
  const range = jitterMs > 0 ? `+${delayMs}-${maxMs}ms` : delay;
  return [
    joined(rate, loss, range),
    joined(rate, loss, delay),
    joined(loss, delay),
    loss + delay.slice(0, 1),
    loss.slice(-1) + delay.slice(0, 1),
  ];
}

function joined(...words: readonly string[]): string {
  return words.filter((word) => word !== '').join(' ');
}
