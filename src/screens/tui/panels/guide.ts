/**
 * Renders a guide: a text pane below the panels, such as a lesson, with its own key bindings. The caller supplies the
 * content.
 */

import { keyOf } from '../../../core/control/index.ts';
import { type Direction, widthOf, wrap } from '../../picture/index.ts';
import type { ExternalStore } from '../external-store.ts';
import type { Size } from '../layout/layout.ts';
import { type Line, paintPlain } from '../terminal/paint.ts';
import { headLine, strong, tintTerms } from '../text/format.ts';
import { type Frame, frameColumns, frameRows } from '../text/frame.ts';

export interface GuideText {
  readonly heading: string;
  readonly paragraphs: readonly GuideParagraph[];
  /** Paragraphs that are repeated at the bottom of each page when the main text needs several pages. */
  readonly pinned: readonly GuideParagraph[];
  /** What the lesson observed in the cluster. Shown on separate pages after the main text. */
  readonly evidence: readonly GuideParagraph[];
  /** Why the choices that the student has not made are wrong. Shown on separate pages before the evidence. */
  readonly rebuttals?: readonly GuideParagraph[];
  /** How often the user has paged forward in the lesson text. The page shown is this modulo the page count. */
  readonly page: number;
  /** Key hints, each a key followed by what it does: `H hint`. */
  readonly keys: readonly string[];
  /** Answered client requests up to this sequence number are not shown, because they only set up the lesson. */
  readonly hiddenOrder?: number | undefined;
  /** True while background writes must stop. */
  readonly stopsWrites?: boolean;
  /** What the slide shows. Null while the cluster is prepared, and undefined in a lesson without slides. */
  readonly direction?: Direction | null | undefined;
}

export interface GuideParagraph {
  /** Printed before the first line, such as a bullet. Later lines are indented by its width. */
  readonly prefix?: string;
  readonly spans: Line;
}

/** The content and key handler of the text pane below the panels. The text is null while there is none to show. */
export interface Guide extends ExternalStore<GuideText | null> {
  /** Handles a key press. Returns false if this text pane has no binding for it. Panels keep the arrow keys. */
  press(key: string, wantsPanels: boolean): boolean;
}

/** A lesson pane with no text and no key bindings, used when no lesson is running. */
export const noGuide: Guide = {
  current: () => null,
  subscribe: () => () => {},
  press: () => false,
};

/** Holds the place of a lesson's text while the lesson sets its cluster up. */
export const preparing: GuideText = {
  heading: 'Preparing the lesson …',
  paragraphs: [],
  pinned: [],
  evidence: [],
  page: 0,
  keys: [`${keyOf('leave', 'lesson')} leave`],
};

/** The rows that stay outside the lesson's frame, however long its text is. */
const otherRowsMin = 9;
/** The rows that normally stay outside the lesson's frame. They are enough for three cards and their logs. */
const otherRowsUsual = 13;
/** The usual height of the lesson's frame. Shorter text is padded, so that the panels above do not move. */
const usualRows = 11;
/** The minimum rows of lesson text per page, not counting the paragraphs that repeat on every page. */
const pageRowsMin = 2;
/** Longer lines of prose are hard to follow. */
const textColumnsMax = 120;

interface GuidePage extends Frame {
  readonly keys: readonly string[];
}

/** Renders the lesson pane for the given terminal size. */
export function guidePage(text: GuideText, size: Size): GuidePage {
  const rowsMax = Math.max(1, size.rows - otherRowsMin - frameRows);
  const rowsUsual = Math.max(usualRows, size.rows - otherRowsUsual) - frameRows;
  const { lines, keys, firstRows } = pageOf(text, size.columns - frameColumns, rowsUsual, rowsMax);
  const restingRows = Math.max(1, Math.min(usualRows, size.rows - otherRowsUsual) - frameRows);
  const length = Math.max(restingRows, firstRows, lines.length);
  const title = [strong(text.heading)];
  return { title, lines: Array.from({ length }, (_, row) => lines[row] ?? []), keys };
}

/** Renders the text below a slide. Its heading gives way if that saves the reader a second page. */
export function slideText(text: GuideText, { columns, rows }: Size): Omit<GuidePage, 'title'> {
  const whole = pageOf(text, columns, rows + 1);
  if (whole.firstRows === rows) return whole;
  const { lines, keys } = pageOf(text, columns, rows - 1);
  return { lines: [headLine(text.heading, columns), ...lines], keys };
}

/** Splits text that is too long into pages, and returns the current one. */
function pageOf(text: GuideText, columns: number, rowsUsual: number, rowsMax = rowsUsual) {
  const linesOf = (paragraphs: readonly GuideParagraph[]) =>
    paragraphs.flatMap((one) => paragraphLines(one, Math.min(textColumnsMax, columns)));
  const [body, pinned] = [linesOf(text.paragraphs), linesOf(text.pinned)];
  const rowsNeeded = pinned.length + Math.min(body.length, pageRowsMin);
  const rows = Math.min(rowsMax, Math.max(rowsNeeded, rowsUsual));
  const textPages =
    rowsNeeded > rows || body.length === 0
      ? pagesOf([...body, ...pinned], rows)
      : pagesOf(body, rows - pinned.length).map((page) => [...page, ...pinned]);
  const rebuttalPages = pagesOf(linesOf(text.rebuttals ?? []), rows);
  const pages = [...textPages, ...rebuttalPages, ...pagesOf(linesOf(text.evidence), rows)];
  const at = text.page % Math.max(1, pages.length);
  const hint = turnHint(at + 1, textPages.length, rebuttalPages.length, pages.length);
  const turn = pages.length > 1 ? [hint] : [];
  const keys = text.keys.toSpliced(1, 0, ...turn);
  return { lines: pages[at] ?? [], keys, firstRows: textPages[0]?.length ?? 0 };
}

/** True if the text speaks of nextIndex or matchIndex, which the log panel then shows. */
export function mentionsProgress({ paragraphs, pinned }: GuideText): boolean {
  return [...paragraphs, ...pinned].some(({ spans }) =>
    /(next|match)Index/.test(paintPlain(spans)),
  );
}

function turnHint(next: number, textPages: number, rebuttalPages: number, pages: number): string {
  const words = new Map([
    [textPages, 'why not'],
    [textPages + rebuttalPages, 'evidence'],
    [pages, 'top'],
  ]);
  return `${keyOf('more', 'lesson')} ${words.get(next) ?? 'more…'}`;
}

function pagesOf(lines: readonly Line[], rows: number): Line[][] {
  const length = Math.ceil(lines.length / rows);
  return Array.from({ length }, (_, page) => lines.slice(page * rows, (page + 1) * rows));
}

/** Word-wraps a paragraph, preserving the style of each span. */
function paragraphLines({ prefix = '', spans }: GuideParagraph, columns: number): Line[] {
  const text = paintPlain(spans);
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
