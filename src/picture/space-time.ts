/**
 * Draws what happened as a space-time diagram: a line for each node, a mark for each event, and arrows from
 * causes to effects. Events stand in their order and at equal distances, since most of an election happens
 * within a few milliseconds.
 */

import type { ClusterEvent } from '../control/index.js';
import { withoutChatter } from './event-news.js';
import { groupEvents } from './event-runs.js';
import type { Drawing, SvgPart } from './svg-part.js';
import { timeOfDay } from './time-of-day.js';

const columnWidth = 30;
const laneHeight = 34;
const left = 44;
const top = 26;
const markRadius = 5;
const timeWidth = 44;

/** What a node is while its line runs on. */
interface Lane {
  readonly y: number;
  /** Where the present piece of the line began. */
  x: number;
  kind: 'alive' | 'leads' | 'paused' | 'dead';
  term: number;
}

interface Mark {
  readonly x: number;
  readonly y: number;
}

/** Events that say nothing about how nodes depend on each other. */
const leftOut: ReadonlySet<string> = new Set([
  'ready',
  'recordingStarted',
  'recordingStopped',
  'warned',
]);

/** Returns the diagram of the latest events, at most `columnsMax`. */
export function spaceTimeDrawing(
  ids: readonly string[],
  events: readonly ClusterEvent[],
  columnsMax: number,
): Drawing {
  const shown = groupEvents(withoutChatter(events))
    .filter(({ last }) => !leftOut.has(last.event))
    .sort((a, b) => a.last.order - b.last.order);
  const diagram = new Diagram(ids);
  // Those before the first column still say who leads and who is dead.
  const hidden = Math.max(0, shown.length - columnsMax);
  for (const { last } of shown.slice(0, hidden)) diagram.pass(last);
  for (const { last, count } of shown.slice(hidden)) diagram.add(last, count);
  return diagram.finish();
}

class Diagram {
  readonly #lanes: ReadonlyMap<string, Lane>;
  readonly #bottom: number;
  readonly #lines: SvgPart[] = [];
  readonly #arrows: SvgPart[] = [];
  readonly #marks: SvgPart[] = [];
  /** The latest mark of each kind, by what later events refer to. */
  readonly #causes = new Map<string, Mark>();
  #x = left;
  #second = '';
  /** Where the latest time is written. */
  #timeX = 0;

  constructor(ids: readonly string[]) {
    this.#lanes = new Map(
      ids.map((id, at) => [
        id,
        { y: top + (at + 0.5) * laneHeight, x: left, kind: 'alive', term: 0 },
      ]),
    );
    this.#bottom = top + ids.length * laneHeight;
  }

  /** Takes an event into account that has no column. */
  pass(event: ClusterEvent): void {
    const lane = this.#lanes.get(event.node ?? '');
    if (lane) Object.assign(lane, laneAfter(lane, event));
  }

  add(event: ClusterEvent, count: number): void {
    this.#x += columnWidth;
    this.#addTime(event.at);
    const lane = this.#lanes.get(event.node ?? '');
    const title = count > 1 ? `${event.text} (${count} times)` : event.text;
    if (!lane) {
      this.#marks.push({
        tag: 'path',
        kind: 'cluster',
        attributes: { d: `M${this.#x} ${top}V${this.#bottom}` },
        title,
      });
      return;
    }
    this.#addArrows(event, lane);
    const after = laneAfter(lane, event);
    if (after.kind !== lane.kind || after.term !== lane.term) this.#endPiece(lane);
    Object.assign(lane, after);
    this.#marks.push({
      tag: 'circle',
      kind: `mark ${event.event}`,
      term: lane.term,
      attributes: { cx: this.#x, cy: lane.y, r: markRadius },
      title,
    });
  }

  finish(): Drawing {
    this.#x += columnWidth;
    // A long diagram is scrolled, and each end names the lines.
    const names = [...this.#lanes].flatMap(([id, lane]) => {
      this.#endPiece(lane);
      const nameAt = (x: number): SvgPart => {
        return { tag: 'text', kind: 'name', attributes: { x, y: lane.y + 4 }, text: id };
      };
      return [nameAt(4), nameAt(this.#x + 8)];
    });
    const parts = [...this.#lines, ...this.#arrows, ...this.#marks, ...names];
    return { width: this.#x + left, height: this.#bottom + 4, parts };
  }

  #endPiece(lane: Lane): void {
    if (this.#x > lane.x) {
      this.#lines.push({
        tag: 'path',
        kind: `line ${lane.kind}`,
        term: lane.term,
        attributes: { d: `M${lane.x} ${lane.y}H${this.#x}` },
      });
    }
    lane.x = this.#x;
  }

  /** Each second is named once. */
  #addTime(at: string): void {
    const second = timeOfDay(at);
    if (second === this.#second || this.#x - this.#timeX < timeWidth) return;
    this.#second = second;
    this.#timeX = this.#x;
    const attributes = { x: this.#x, y: 14, 'text-anchor': 'middle' };
    this.#marks.push({ tag: 'text', kind: 'time', attributes, text: second.slice(3) });
  }

  /** Draws arrows from the marks that an event follows from, and remembers it as a cause of others. */
  #addArrows({ event, node, term, candidate, leader, reason }: ClusterEvent, { y }: Lane): void {
    const here = { x: this.#x, y };
    const names: Readonly<Partial<Record<ClusterEvent['event'], readonly string[]>>> = {
      votedFor: [`becameCandidate ${candidate} ${term}`],
      voteRefused: [`becameCandidate ${candidate} ${term}`],
      preVoteRefused: [`becamePreCandidate ${candidate} ${term}`],
      becameFollower: [`becameLeader ${leader} ${term}`],
      becameLeader: [...this.#lanes.keys()].map((id) => `votedFor ${id} ${term} ${node}`),
    };
    const isRefusal = event === 'voteRefused' || event === 'preVoteRefused';
    for (const name of names[event] ?? []) {
      const cause = this.#causes.get(name);
      if (cause) this.#addArrow(isRefusal ? 'refusal' : 'arrow', cause, here, term);
    }
    if (reason?.type === 'stored') this.#addStores(reason.storedBy, here, term);
    const choice = event === 'votedFor' ? ` ${candidate}` : '';
    this.#causes.set(`${event} ${node} ${term}${choice}`, here);
  }

  /** Connects a commit with the nodes that store the entry. */
  #addStores(storedBy: readonly string[], here: Mark, term: number | undefined): void {
    const heights = storedBy.flatMap((id) => this.#lanes.get(id)?.y ?? []);
    const [from, to] = [Math.min(here.y, ...heights), Math.max(here.y, ...heights)];
    const d = `M${here.x} ${from}V${to}`;
    this.#arrows.push({ tag: 'path', kind: 'stored', term, attributes: { d } });
  }

  #addArrow(kind: string, from: Mark, to: Mark, term: number | undefined): void {
    const length = Math.hypot(to.x - from.x, to.y - from.y) || 1;
    const [aheadX, aheadY] = [(to.x - from.x) / length, (to.y - from.y) / length];
    const tip = { x: to.x - aheadX * (markRadius + 2), y: to.y - aheadY * (markRadius + 2) };
    const wing = (side: 1 | -1) =>
      `L${round(tip.x - aheadX * 6 + side * aheadY * 3.5)} ${round(tip.y - aheadY * 6 - side * aheadX * 3.5)}`;
    const point = `${round(tip.x)} ${round(tip.y)}`;
    const d = `M${from.x} ${from.y}L${point}M${point}${wing(1)}M${point}${wing(-1)}`;
    this.#arrows.push({ tag: 'path', kind, term, attributes: { d } });
  }
}

/** What a node is after these events of its own. The others leave it as it was. */
const kindsAfter: Partial<Record<ClusterEvent['event'], Lane['kind']>> = {
  killed: 'dead',
  crashed: 'dead',
  stopped: 'dead',
  removed: 'dead',
  paused: 'paused',
  becameLeader: 'leads',
  started: 'alive',
  restarted: 'alive',
  steppedDown: 'alive',
  becameFollower: 'alive',
  becameCandidate: 'alive',
};

/** Returns what a node is after an event of its own. */
function laneAfter({ kind, term }: Lane, event: ClusterEvent): Pick<Lane, 'kind' | 'term'> {
  // A PreVote asks about a term that has not begun.
  const isNewTerm = event.event !== 'becamePreCandidate' && !event.event.endsWith('Refused');
  const isAwake = event.event === 'resumed' && kind === 'paused';
  return {
    kind: isAwake ? 'alive' : (kindsAfter[event.event] ?? kind),
    term: isNewTerm ? Math.max(term, event.term ?? 0) : term,
  };
}

function round(value: number): number {
  return Math.round(value * 10) / 10;
}
