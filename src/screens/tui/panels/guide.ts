/**
 * A guide: a text below the panels that goes with what happens above, such as a lesson. It has keys
 * of its own. What it says is the business of whoever passes it in.
 */

import { keyOf } from '../../../core/control/index.js';
import { cut, widthOf, wrap } from '../../picture/index.js';
import type { ExternalStore } from '../external-store.js';
import { rowsFor, type Size } from '../layout/layout.js';
import type { Line } from '../terminal/paint.js';
import { headLine, tintTerms } from '../text/format.js';

export interface GuideText {
  readonly heading: string;
  readonly paragraphs: readonly GuideParagraph[];
  /** What stays in view below each page of the paragraphs. */
  readonly pinned: readonly GuideParagraph[];
  /** What follows on pages of its own. */
  readonly evidence: readonly GuideParagraph[];
  /** How often the page was turned. The first one follows the last. */
  readonly page: number;
  /** The keys of the guide, each followed by what it does: `H hint`. */
  readonly keys: readonly string[];
  /** The answered requests up to this `order` only prepared the cluster, and are not shown. */
  readonly hiddenOrder?: number | undefined;
}

export interface GuideParagraph {
  /** Stands before the first line, and indents the others. */
  readonly prefix?: string;
  readonly spans: Line;
}

/** The current text is null while there is nothing to say. */
export interface Guide extends ExternalStore<GuideText | null> {
  /** Handles a key; returns false when the key means nothing to the guide. */
  press(key: string): boolean;
}

/** Stands in where there is no guide. */
export const noGuide: Guide = {
  current: () => null,
  subscribe: () => () => {},
  press: () => false,
};

/** The rows that the panels above keep, whatever the guide has to say. */
const panelRowsMin = 7;
/** The rows that they keep unless what is pinned needs more: the logs of five nodes fit in them. */
const panelRowsUsual = 12;
/** The height below which the guide does not shrink, so that the panels above stay in place. */
const usualRows = 11;
/** The heading and the keys. */
const frameRows = 2;
/** The rows of a page above what is pinned. */
const pageRowsMin = 2;

/** Returns the lines of a guide on a screen of that size. A text that is too long is shown in pages. */
export function guideLines(text: GuideText | null, size: Size): readonly Line[] {
  if (text === null) return [];
  const linesOf = (paragraphs: readonly GuideParagraph[]) =>
    paragraphs.flatMap((one) => paragraphLines(one, size.columns));
  const [body, pinned] = [linesOf(text.paragraphs), linesOf(text.pinned)];
  const rowsMax = Math.max(1, rowsFor(size) - panelRowsMin - frameRows);
  const rowsNeeded = pinned.length + Math.min(body.length, pageRowsMin);
  const rowsUsual = Math.max(usualRows, rowsFor(size) - panelRowsUsual) - frameRows;
  const rows = Math.min(rowsMax, Math.max(rowsNeeded, rowsUsual));
  const textPages =
    rowsNeeded > rows || body.length === 0
      ? pagesOf([...body, ...pinned], rows)
      : pagesOf(body, rows - pinned.length).map((page) => [...page, ...pinned]);
  const pages = [...textPages, ...pagesOf(linesOf(text.evidence), rows)];
  const at = text.page % Math.max(1, pages.length);
  const shown = pages[at] ?? [];
  const restingRows = Math.min(usualRows, Math.floor((rowsMax + frameRows) / 2)) - frameRows;
  const height = Math.max(restingRows, textPages[0]?.length ?? 0, shown.length);
  const turn = pages.length > 1 ? [turnHint(at + 1, textPages.length, pages.length)] : [];
  return [
    headLine(text.heading, size.columns),
    ...Array.from({ length: height }, (_, row) => shown[row] ?? []),
    keyLine(text.keys.toSpliced(1, 0, ...turn), size.columns),
  ];
}

function turnHint(next: number, textPages: number, pages: number): string {
  const words = next === pages ? 'top' : next === textPages ? 'evidence' : 'more…';
  return `${keyOf('more', 'lesson')} ${words}`;
}

function pagesOf(lines: readonly Line[], rows: number): Line[][] {
  const length = Math.ceil(lines.length / rows);
  return Array.from({ length }, (_, page) => lines.slice(page * rows, (page + 1) * rows));
}

/** Wraps the text of the spans, and gives each piece the style that it had. */
function paragraphLines({ prefix = '', spans }: GuideParagraph, columns: number): Line[] {
  const text = spans.map((span) => span.text).join('');
  const indent = widthOf(prefix);
  let end = 0;
  return wrap(text, columns - indent, Number.POSITIVE_INFINITY).map((line, row) => {
    const start = text.indexOf(line, end);
    end = start + line.length;
    return [{ text: row === 0 ? prefix : ' '.repeat(indent) }, ...spansBetween(spans, start, end)];
  });
}

function spansBetween(spans: Line, start: number, end: number): Line {
  let offset = 0;
  return spans.flatMap((span) => {
    const text = span.text.slice(Math.max(0, start - offset), Math.max(0, end - offset));
    offset += span.text.length;
    return span.tone === undefined ? tintTerms(text) : [{ ...span, text }];
  });
}

const keyGap = '  ';
const hintColumnsMin = 12;

/** The longest hint, which may hold the title of a step, gives way to the others. */
function keyLine(keys: readonly string[], columns: number): Line {
  const excess = widthOf(keys.join(keyGap)) - columns;
  const longest = Math.max(...keys.map(widthOf));
  const hintColumns = Math.max(hintColumnsMin, longest - Math.max(0, excess));
  return keys.flatMap((hint, at): Line => {
    const [key = '', ...words] = cut(hint, hintColumns).split(' ');
    return [
      { text: `${at === 0 ? '' : keyGap}${key}`, tone: 'strong' },
      { text: ` ${words.join(' ')}` },
    ];
  });
}
