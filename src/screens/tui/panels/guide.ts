/**
 * Renders a guide: a text pane below the panels, such as a lesson, with its own key bindings. The caller supplies the
 * content.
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
  /** Paragraphs that are repeated at the bottom of each page when the main text needs several pages. */
  readonly pinned: readonly GuideParagraph[];
  /** What the lesson observed in the cluster. Shown on separate pages after the main text. */
  readonly evidence: readonly GuideParagraph[];
  /** How often the user has paged forward in the lesson text. The page shown is this modulo the page count. */
  readonly page: number;
  /** Key hints, each a key followed by what it does: `H hint`. */
  readonly keys: readonly string[];
  /** Answered client requests up to this sequence number are not shown, because they only set up the lesson. */
  readonly hiddenOrder?: number | undefined;
}

export interface GuideParagraph {
  /** Printed before the first line, such as a bullet. Later lines are indented by its width. */
  readonly prefix?: string;
  readonly spans: Line;
}

/** The content and key handler of the text pane below the panels. The text is null while there is none to show. */
export interface Guide extends ExternalStore<GuideText | null> {
  /** Handles a key press. Returns false if this text pane has no binding for it. */
  press(key: string): boolean;
}

/** A lesson pane with no text and no key bindings, used when no lesson is running. */
export const noGuide: Guide = {
  current: () => null,
  subscribe: () => () => {},
  press: () => false,
};

/** The minimum number of rows left for the panels, however long the lesson text is. */
const panelRowsMin = 7;
/** The height normally reserved for the panels above the lesson text. It is enough to show five nodes' logs. */
const panelRowsUsual = 12;
/** The usual height of the lesson pane. Shorter text is padded, so that the panels above do not move. */
const usualRows = 11;
/** The rows taken by the heading and the line of key hints. */
const frameRows = 2;
/** The minimum rows of lesson text per page, not counting the paragraphs that repeat on every page. */
const pageRowsMin = 2;

/** Renders the lesson pane for the given terminal size. Text that is too long is split into pages. */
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

/** Word-wraps a paragraph, preserving the style of each span. */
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

/** Renders the key hints. If they do not fit, the longest hint, which may contain a step title, is truncated. */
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
