/**
 * Draws a space-time diagram: a line for each node, a labelled mark for each event, and arrows for the messages that
 * caused them. Events are in order but not to scale, because most of an election takes only a few milliseconds.
 */

import type { ClusterEvent } from '../../core/control/index.ts';
import { briefWords, isFaultOrLoss } from './event-marks.ts';
import { type EventRun, groupEvents, placeOfRun, runWords, withoutChatter } from './event-runs.ts';
import { type CausingMessage, MessageCauses } from './message-causes.ts';
import { isSameStanding, nodesNamedIn, type Standing, Standings } from './standing.ts';
import {
  type Figure,
  type LegendItem,
  legendItem,
  linePart,
  namesDrawing,
  roundToTenth,
  type SvgPart,
  sampleSize,
  textPart,
  textWidth,
} from './svg-part.ts';

/** The minimum horizontal distance in the diagram between two events, and between two labels, in pixels. */
const columnWidth = 40;
const labelGap = 10;
/** The distance between two nodes' lines. It fits a row of message names above a row of event labels. */
const laneHeight = 38;
/** The y coordinates of the timestamps, the labels of cluster-wide events, and the first node's line. */
const rows = { times: 10, cluster: 25, firstLane: 50 };
const markRadius = 4.5;

interface Point {
  readonly x: number;
  readonly y: number;
}

interface Lane {
  readonly y: number;
  /** The x coordinate up to which this node's line has been drawn so far. */
  x: number;
  standing: Standing | null;
}

/** Events that the space-time diagram omits, because they involve no interaction between nodes. */
const leftOut: ReadonlySet<string> = new Set(['recordingStarted', 'recordingStopped', 'warned']);

interface SpaceTimeOptions {
  /** The number of events that are drawn: the latest ones, unless `from` is given. */
  readonly columnsMax: number;
  /** The event with which the diagram begins. */
  readonly from?: ClusterEvent;
  /** Formats an event's ISO timestamp. */
  readonly timeText: (at: string) => string;
}

export function spaceTimeFigure(
  ids: readonly string[],
  events: readonly ClusterEvent[],
  { columnsMax, from, timeText }: SpaceTimeOptions,
): Figure {
  const earlier = new Set(from ? events.slice(0, events.indexOf(from)) : []);
  const drawable = withoutChatter(events).filter(
    (one) => !leftOut.has(one.event) && !earlier.has(one),
  );
  const all = groupEvents(drawable).sort((a, b) => placeOfRun(a).order - placeOfRun(b).order);
  const runs = from ? all.slice(0, columnsMax) : all.slice(-columnsMax);
  const columns = new Map(runs.map((run) => [placeOfRun(run), run]));
  const diagram = new Diagram(nodesNamedIn(ids, [...columns.keys()]), timeText);
  // Pass in the undrawn events too, because they still change the nodes' roles, except those after its end.
  const last = from && all.length > columnsMax ? runs.at(-1) : undefined;
  const end = last ? events.indexOf(placeOfRun(last)) + 1 : events.length;
  for (const event of events.slice(0, end)) diagram.take(event, columns.get(event));
  return diagram.finish();
}

class Diagram {
  readonly #lanes: ReadonlyMap<string, Lane>;
  readonly #timeText: SpaceTimeOptions['timeText'];
  readonly #bottom: number;
  readonly #standings = new Standings();
  readonly #causes = new MessageCauses();
  /** The four layers of the drawing, from back to front. */
  readonly #lines: SvgPart[] = [];
  readonly #arrows: SvgPart[] = [];
  readonly #marks: SvgPart[] = [];
  readonly #labels: SvgPart[] = [];
  readonly #places = new Map<ClusterEvent, Point>();
  /** The x at which the last label in each row ends, keyed by the row's y. */
  readonly #rowEnds = new Map<number, number>();
  /** The points from which a labelled message arrow already starts, so that a broadcast is labelled only once. */
  readonly #named = new Set<Point>();
  #x = 0;
  #time = '';

  constructor(ids: readonly string[], timeText: SpaceTimeOptions['timeText']) {
    const yOf = (at: number) => rows.firstLane + at * laneHeight;
    this.#lanes = new Map(ids.map((id, at) => [id, { y: yOf(at), x: 0, standing: null }]));
    this.#timeText = timeText;
    this.#bottom = yOf(ids.length - 1) + 10;
  }

  /** Applies an event to its node's role. If `run` (a group of related events) is given, draws a marker for it. */
  take(event: ClusterEvent, run: EventRun | undefined): void {
    const lane = this.#lanes.get(event.node ?? '');
    this.#standings.take(event);
    const standing = this.#standings.of(event.node ?? '');
    const messages = this.#causes.take(event);
    if (run && lane) this.#addMark(run, lane, standing, messages);
    else if (run) this.#addClusterLine(run);
    if (!lane || (standing && lane.standing && isSameStanding(standing, lane.standing))) return;
    this.#endPiece(lane);
    lane.standing = standing;
  }

  finish(): Figure {
    this.#x = Math.ceil(Math.max(this.#x + columnWidth, ...this.#rowEnds.values()));
    for (const lane of this.#lanes.values()) this.#endPiece(lane);
    const parts = [...this.#lines, ...this.#arrows, ...this.#marks, ...this.#labels];
    const names = [...this.#lanes].map(([name, { y }]) => ({ name, y }));
    return {
      label: 'The events of each node, with arrows for the messages that caused them',
      names: namesDrawing([{ name: 'time', y: rows.times - 4 }, ...names], this.#bottom),
      drawing: { width: this.#x, height: this.#bottom, parts },
      legend: legendOf(parts),
    };
  }

  #addMark(
    run: EventRun,
    lane: Lane,
    standing: Standing | null,
    messages: readonly CausingMessage[],
  ): void {
    const event = placeOfRun(run);
    const term = standing?.term ?? 0;
    const isNewTerm = term > (lane.standing?.term ?? 0) || event.event === 'becameLeader';
    const text = briefWords(run) + (isNewTerm ? `, term ${term}` : '');
    const fault = isFaultOrLoss(event) ? ' is-fault' : '';
    const kind = `event-name${isNewTerm ? ' term-name' : ''}${fault}`;
    this.#addColumn(event, lane.y - 9, text, { kind, term });
    const here = { x: this.#x, y: lane.y };
    this.#places.set(event, here);
    for (const message of messages) this.#addMessage(message, here);
    if (event.reason?.type === 'stored') this.#addStores(event.reason.storedBy, here, term);
    this.#marks.push({ ...markPart(`${event.event}${fault}`, here), term, title: titleOf(run) });
  }

  #addClusterLine(run: EventRun): void {
    const fault = isFaultOrLoss(run.first) ? ' is-fault' : '';
    this.#addColumn(run.first, rows.cluster, briefWords(run), { kind: `event-name${fault}` });
    const line = linePart(`everywhere${fault}`, this.#x, rows.cluster + 4, this.#x, this.#bottom);
    this.#lines.push({ ...line, title: titleOf(run) });
  }

  #addColumn(event: ClusterEvent, y: number, text: string, look: Pick<SvgPart, 'kind' | 'term'>) {
    // Put the label to the right of the event's position, because message arrows arrive from the left.
    this.#x = Math.ceil(Math.max(this.#x + columnWidth, this.#rowEnds.get(y) ?? 0));
    this.#write(this.#x, y, text, look);
    const time = this.#timeText(event.at);
    if (time === this.#time) return;
    if (!this.#write(this.#x - textWidth(time) / 2, rows.times, time, { kind: 'clock' })) return;
    this.#time = time;
    this.#lines.push(linePart('tick', this.#x, rows.times + 4, this.#x, this.#bottom));
  }

  /** Adds a label. Returns false, adding nothing, if it would overlap the previous label in its row. */
  #write(left: number, y: number, text: string, { kind, term }: Pick<SvgPart, 'kind' | 'term'>) {
    if (left < (this.#rowEnds.get(y) ?? 0)) return false;
    const width = textWidth(text);
    this.#rowEnds.set(y, left + width + labelGap);
    this.#labels.push({ ...textPart(kind, left, y, text), term });
    return true;
  }

  #endPiece(lane: Lane): void {
    if (this.#x > lane.x && lane.standing) {
      const { phase, term } = lane.standing;
      this.#lines.push({
        ...linePart(`lifeline as-${phase}`, lane.x, lane.y, this.#x, lane.y),
        term,
      });
    }
    lane.x = this.#x;
  }

  #addMessage({ name, from, sentAt, term, isRefused }: CausingMessage, to: Point): void {
    const y = this.#lanes.get(from)?.y;
    if (y === undefined || y === to.y) return;
    const start = (sentAt && this.#places.get(sentAt)) ?? { x: to.x - 0.7 * columnWidth, y };
    this.#arrows.push({ ...arrowPart(isRefused ? 'refusal' : 'message', start, to), term });
    if (this.#named.has(start)) return;
    // Try the message's name left of its arrow first, where it is clear of the sender's other arrows.
    const rowY = (to.y > y ? y : y - laneHeight) + 15;
    const crossX = start.x + ((to.x - start.x) * (rowY - 4 - y)) / (to.y - y);
    const look = { kind: 'message-name', term };
    const lefts = [crossX - textWidth(name) - 6, crossX + 8];
    if (lefts.some((left) => this.#write(left, rowY, name, look))) this.#named.add(start);
  }

  /** Draws a vertical line from a commit event to the nodes that store the committed entry. */
  #addStores(storedBy: readonly string[], { x, y }: Point, term: number): void {
    const heights = storedBy.flatMap((id) => this.#lanes.get(id)?.y ?? []);
    this.#arrows.push(...storeParts(x, [y, ...heights]).map((part) => ({ ...part, term })));
  }
}

function titleOf(run: EventRun): string {
  const { text, times } = runWords(run);
  return times > 1 ? `${text} (${times} times)` : text;
}

function markPart(kind: string, { x, y }: Point, r = markRadius): SvgPart {
  return { tag: 'circle', kind: `event ${kind}`, attributes: { cx: x, cy: y, r } };
}

function storeParts(x: number, heights: readonly number[]): SvgPart[] {
  const line = linePart('stored', x, Math.min(...heights), x, Math.max(...heights));
  return [line, ...heights.map((y) => markPart('entryCommitted', { x, y }, 2))];
}

function arrowPart(kind: string, from: Point, to: Point): SvgPart {
  const length = Math.hypot(to.x - from.x, to.y - from.y) || 1;
  const [aheadX, aheadY] = [(to.x - from.x) / length, (to.y - from.y) / length];
  const at = (back: number, side: number) =>
    [to.x - aheadX * back + side * aheadY, to.y - aheadY * back - side * aheadX]
      .map(roundToTenth)
      .join(' ');
  const [tip, wing] = [at(markRadius + 2, 0), markRadius + 8];
  const d = `M${roundToTenth(from.x)} ${from.y}L${tip}M${tip}L${at(wing, 3.5)}M${tip}L${at(wing, -3.5)}`;
  return { tag: 'path', kind, attributes: { d } };
}

/** Returns a legend of only the line and arrow styles that occur in the diagram. */
function legendOf(parts: readonly SvgPart[]): LegendItem[] {
  const { width, height } = sampleSize;
  const y = height / 2;
  const lifeline = (phase: string) => [linePart(`lifeline as-${phase}`, 0, y, width, y)];
  const arrow = (kind: string) => [arrowPart(kind, { x: 0, y }, { x: width + markRadius, y })];
  const samples = {
    leader: lifeline('leader'),
    follower: lifeline('follower'),
    candidate: lifeline('candidate'),
    'pre-candidate': lifeline('preCandidate'),
    paused: lifeline('paused'),
    dead: lifeline('dead'),
    message: arrow('message'),
    refused: arrow('refusal'),
    'stored on': storeParts(width / 2, [3, height - 3]),
  };
  const kinds = new Set(parts.map(({ kind }) => kind));
  const items = Object.entries(samples)
    .filter(([, [first]]) => kinds.has(first?.kind ?? ''))
    .map(([text, sample]) => legendItem(text, ...sample));
  return [...items, legendItem('colour = term'), legendItem('time not to scale')];
}
