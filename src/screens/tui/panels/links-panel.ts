/** The panel of links between nodes: message rates and injected faults, by direction. */

import {
  type ClusterView,
  describeLink,
  diffLinks,
  type FaultyLink,
  isSupported,
  type LinkFault,
  type NodeView,
} from '../../../core/control/index.js';
import { cut, wrap } from '../../picture/index.js';
import type { Scene } from '../scene.js';
import type { Line, Span } from '../terminal/paint.js';
import { alert, noValue, quiet, strong } from '../text/format.js';
import type { Frame } from '../text/frame.js';
import { shortNumber } from '../text/quantities.js';
import { nodeWithGlyph, pickNode, visibleNodeRows } from './node-rows.js';
import type { Panel } from './panel.js';

export const linksPanel: Panel = {
  draw,
  pick: (scene, { columns, rows, row }) =>
    pickNode(scene.view, draw(scene, columns, rows).lines[row]),
};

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

interface LinkCell {
  readonly from: NodeView;
  readonly to: NodeView;
  readonly fault: FaultyLink | null;
  readonly perSecond: number | null;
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
    const cells = nodes.map((to) => cellOf(linkBetween(view, from, to), width));
    return [...nodeWithGlyph(scene, from), { text: '  ' }, ...cells];
  });
  return [titleRow, ...visibleNodeRows(scene, body, rows - 1)];
}

const toWord = 'to ';
const cellColumnsMax = 24;

function linkBetween(view: ClusterView, from: NodeView, to: NodeView): LinkCell {
  const isSame = (link: { readonly from: string; readonly to: string }) =>
    link.from === from.id && link.to === to.id;
  const rate = view.rates.find(isSame)?.perSecond ?? (view.rates.length > 0 ? 0 : null);
  return {
    from,
    to,
    fault: view.links.find(isSame) ?? null,
    perSecond: from.state === 'running' ? rate : null,
  };
}

function cellOf(link: LinkCell, width: number): Span {
  const text = cut(textThatFits(link, width - 1), width - 1).padEnd(width);
  const isAlive = link.from.state === 'running' && link.to.state === 'running';
  if (!isAlive || link.from === link.to) return quiet(text);
  return link.fault ? alert(text) : { text };
}

/** Returns a label for a link's message rate and fault, abbreviated to fit `columns` if possible. */
function textThatFits({ from, to, fault, perSecond }: LinkCell, columns: number): string {
  if (from === to) return '╲';
  const rate = perSecond === null ? noValue : shortNumber(perSecond);
  if (!fault) return rate;
  const texts = fault.cut ? cutTexts : faultTexts(rate, fault);
  return texts.find(({ length }) => length <= columns) ?? texts.at(-1) ?? '';
}

const cutTexts = ['✂ cut', '✂'];

/** Returns alternative labels for a lossy or slow link, longest first, such as `20 10% +50ms` and `10%+`. */
function faultTexts(rate: string, { drop, delayMs, jitterMs }: FaultyLink): string[] {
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
