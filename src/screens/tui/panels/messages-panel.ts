/** The panel of messages between nodes. While time is stopped, it also lists pending messages and timers. */

import {
  type ClusterView,
  type HeldEvent,
  heldName,
  isHeartbeat,
  type MessageNote,
} from '../../../core/control/index.ts';
import { cut, leaderTimerName, wrap } from '../../picture/index.ts';
import { hasHeldCursor, heldCursor } from '../input/decide-held.ts';
import type { Scene, UiState } from '../scene.ts';
import type { Line } from '../terminal/paint.ts';
import { headLine, labelled, oneLine, quiet, strong, tintTerms } from '../text/format.ts';
import type { Frame } from '../text/frame.ts';
import { shortNumber } from '../text/quantities.ts';
import { selectionMark } from './node-rows.ts';
import { type NoteRun, noteRuns } from './note-runs.ts';
import type { Panel, PanelCell } from './panel.ts';
import { scrollLabel, visibleWholeItems } from './visible-items.ts';

export const messagesPanel: Panel = { draw, pick: pickHeld };

/** The fraction of rows for pending messages and timers while time is stopped. Past messages get the rest. */
const heldShare = 0.6;
const heldRowsPreferred = 9;

function heldRows(rows: number): number {
  return Math.max(Math.ceil(rows * heldShare), Math.min(rows, heldRowsPreferred));
}

/** Above this many messages per second, repeats are grouped, because single lines would scroll by too fast. */
const perSecondReadableMax = 20;

/**
 * Renders the messages panel, newest at the bottom. Under heavy traffic, repeats collapse into a count. While the
 * cluster's clock is stopped, the pending messages and timers are listed on top, the next one first.
 */
function draw(scene: Scene, columns: number, rows: number): Frame {
  const { view, ui } = scene;
  const back = ui.scroll.messages ?? 0;
  const perSecond = view.rates.reduce((sum, rate) => sum + rate.perSecond, 0);
  // Lessons stop and step the cluster's clock on their own. During a lesson, therefore, hide the message rate and the
  // pending messages unless the user has focused this panel.
  const isPlain = scene.isGuided === true && ui.focus !== 'messages';
  const isCounted = isPlain || perSecond > perSecondReadableMax;
  const held = view.speed === 0 && !isPlain ? heldLines(scene, columns, heldRows(rows)) : [];
  const hasRule = held.length > 0 && rows - held.length > 1;
  const rule = hasRule ? [headLine('already sent', columns)] : [];
  const rowsLeft = Math.max(0, rows - held.length - rule.length);
  const linesMax = Math.min(linesPerMessageMax, rowsLeft);
  const feed = isCounted
    ? noteRuns(view.notes).map((run) => runLines(run, columns, linesMax))
    : view.notes.map((note) => noteLines(note, '', columns, linesMax));
  return {
    title: [strong(`Messages${scrollLabel(back, 'messages')}`)],
    topRight: isPlain ? [] : [quiet(headText(perSecond, view.notes.length, isCounted))],
    lines: [...held, ...rule, ...visibleWholeItems(feed, rowsLeft, back)].slice(0, rows),
  };
}

function headText(perSecond: number, notes: number, isCounted: boolean): string {
  const sample = perSecond > notes ? 'sample of ' : '';
  const repeats = isCounted ? ', repeats counted' : '';
  return `${sample}${shortNumber(perSecond)} per second${repeats}`;
}

/** Renders a message with its repeat count. Repeated messages and heartbeats are cut to one line. */
function runLines({ note, count }: NoteRun, columns: number, linesMax: number): Line[] {
  const isUsual = count > 1 || isHeartbeat(note);
  const countText = (count > 1 ? `×${count}` : '').padEnd(countColumns);
  return noteLines(note, countText, columns, isUsual ? 1 : linesMax);
}

const countColumns = '×200 '.length;

const linesPerMessageMax = 2;
/** The minimum panel width at which message types are padded so that the fields after them line up. */
const columnsAligned = 100;
const typeColumns = 'InstallSnapshotReply'.length;

function noteLines(note: MessageNote, count: string, columns: number, linesMax: number): Line[] {
  const prefix = `${note.from} → ${note.to}  ${count}`;
  const texts = wrap(textOf(note, columns), columns - prefix.length, linesMax);
  return labelled({ text: prefix }, texts, note.isLost ? 'alert' : undefined);
}

function textOf({ type, term, details, isCustom, isLost }: MessageNote, columns: number): string {
  const typeText = columns < columnsAligned ? type : type.padEnd(typeColumns);
  const lost = isLost ? '✂ lost  ' : '';
  return `${lost}${typeText}  ${isCustom ? '' : `term ${term}  `}${oneLine(details)}`.trimEnd();
}

/** Renders the messages and timers that wait while time is stopped, in the order in which stepping runs them. */
function heldLines({ view, ui, isReadOnly }: Scene, columns: number, rows: number): Line[] {
  const { held } = view;
  if (rows < 1) return [];
  // With room for only one pending message or timer, show it instead of an "and N more" line.
  const isTight = rows < 3 && held.length > 1;
  const these = isTight ? held.length : 'these';
  const some = isReadOnly ? `${these} are held` : `n runs the first of ${these}`;
  const hint = held.length === 0 ? 'nothing is held' : some;
  const title: Line = [strong(cut(`time is stopped: ${hint}`, columns))];
  const cursor = hasHeldCursor(ui, view) ? heldCursor(ui, view) : null;
  const { from, count } = heldRange(held.length, cursor ?? 0, rows);
  const shown = held.slice(from, from + count);
  const lines = shown.map((event, at): Line => {
    const mark = from + at === cursor ? selectionMark : { text: ' ' };
    const label = from + at === 0 ? ' next  ' : '       ';
    return [mark, strong(label), ...heldLine(view, event, columns - 1 - label.length)];
  });
  const hidden = held.length - shown.length;
  const more: Line[] = hidden > 0 && !isTight ? [[{ text: `        and ${hidden} more` }]] : [];
  return [title, ...lines, ...more].slice(0, rows);
}

/** Returns the range of pending messages and timers to show so that the cursor is visible. `held` is their count. */
function heldRange(held: number, cursor: number, rows: number): { from: number; count: number } {
  const room = rows - 1;
  const count = held > room ? Math.max(1, room - 1) : room;
  return { from: Math.max(0, cursor - count + 1), count };
}

/** The panel row of the first pending message or timer, below the "time is stopped" line. */
const firstHeldRow = 1;

function pickHeld({ view, ui, isGuided }: Scene, { row, rows }: PanelCell): Partial<UiState> {
  if (isGuided && ui.focus !== 'messages') return {};
  const cursor = hasHeldCursor(ui, view) ? heldCursor(ui, view) : 0;
  const { from, count } = heldRange(view.held.length, cursor, heldRows(rows));
  const at = row - firstHeldRow;
  const event = at >= 0 && at < count ? view.held[from + at] : undefined;
  return event ? { heldEvent: heldName(event) } : {};
}

function heldLine(view: ClusterView, event: HeldEvent, columns: number): Line {
  if (event.type === 'timer') {
    const name = leaderTimerName(view, event.node);
    const what = name ? `${name} is due` : 'timer expires';
    return [{ text: cut(`${event.node}  ${what} in ${event.inMs} ms`, columns) }];
  }
  const { from, to } = event.message;
  const prefix = `${from} → ${to}  `;
  const text = cut(textOf(event.message, 0), columns - prefix.length);
  return [{ text: prefix }, ...tintTerms(text)];
}
