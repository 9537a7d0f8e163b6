/** Cluster states and golden file checks for tests that draw a single panel. */

import assert from 'node:assert/strict';
import {
  type ClusterView,
  type FaultyLink,
  type HeldEvent,
  type LinkRate,
  type MessageNote,
  type NodeReport,
  noArmedFaults,
  type PeerReport,
} from '../../../src/core/control/index.ts';
import { type LogIndex, nodeId, type Term } from '../../../src/core/raft/index.ts';
import { noteWithFacts } from '../../../src/engines/recording/old-sentences.ts';
import type { Panel } from '../../../src/screens/tui/panels/panel.ts';
import { initialUi, type Scene, type UiState } from '../../../src/screens/tui/scene.ts';
import { type Line, paintPlain } from '../../../src/screens/tui/terminal/paint.ts';
import { cutLine, lengthOf } from '../../../src/screens/tui/text/format.ts';
import type { Frame } from '../../../src/screens/tui/text/frame.ts';
import { makeNode, makeReport } from './fixtures.ts';
import { checkGolden } from './golden.ts';

/** Nine seconds after the cluster of these fixtures started. */
export const nowMs = Date.UTC(2026, 0, 2, 3, 4, 10);

export function sceneOf(view: ClusterView, ui: Partial<UiState> = {}): Scene {
  return {
    view,
    ui: { ...initialUi, ...ui },
    version: '1.2.3',
    nowMs,
    timeline: { spanMs: 10_000, runs: [], rates: [], perSecond: 0 },
    shown: ['nodes'],
  };
}

/** Returns the labels of a panel's top edge as one line, and then its content. `rows` includes that line. */
export function linesOf(panel: Panel, scene: Scene, columns: number, rows: number): Line[] {
  const { title, topRight = [], lines } = panel.draw(scene, columns, rows - 1);
  return [
    cutLine([...title, ...(lengthOf(topRight) > 0 ? [{ text: ' ─ ' }, ...topRight] : [])], columns),
    ...lines,
  ];
}

/** Returns all the text of a drawn panel: the labels on its top border, its content, and the labels on its bottom border. */
export function frameText({
  title,
  topRight = [],
  lines,
  bottomLeft = [],
  bottomRight = [],
}: Frame): string {
  const edge = (...labels: Line[]) => labels.map(paintPlain).filter(Boolean).join(' ─ ');
  return [edge(title, topRight), textOf(lines), edge(bottomLeft, bottomRight)].join('\n').trimEnd();
}

export const textOf = (lines: readonly Line[]) =>
  lines.map((line) => paintPlain(line).trimEnd()).join('\n');

/** Compares the panel with its golden file at three widths. `rows` includes the top border. */
export function checkPanelGolden(name: string, panel: Panel, scene: Scene, rows: number): void {
  const pictures = [60, 80, 120].map((columns) => {
    const frame = panel.draw(scene, columns, rows - 1);
    checkFits(frame.lines, columns, rows - 1);
    return `${columns}x${rows}\n${frameText(frame)}`;
  });
  checkGolden(name, pictures.join('\n\n'));
}

export function checkFits(lines: readonly Line[], columns: number, rows: number): void {
  assert.ok(lines.length <= rows, `${lines.length} lines in ${rows} rows`);
  for (const line of lines) {
    assert.ok(lengthOf(line) <= columns, `wider than ${columns}: ${paintPlain(line)}`);
    assert.doesNotMatch(paintPlain(line), /\p{Cc}/u);
  }
}

const index = (value: number) => value as LogIndex;

/**
 * Builds a log from runs of terms: `[[1, 1], [5, 2]]` has term 1 from index 1 and term 2 from index
 * 5.
 */
export function logOf(
  runs: readonly (readonly [from: number, term: number])[],
  last: number,
  commit: number,
): Partial<NodeReport> {
  const logTerms = runs.map(([from, term]) => ({ from: index(from), term: term as Term }));
  return {
    logTerms,
    firstLogIndex: index(logTerms[0]?.from ?? 1),
    snapshotIndex: index((logTerms[0]?.from ?? 1) - 1),
    lastLogIndex: index(last),
    lastLogTerm: (logTerms.at(-1)?.term ?? 0) as Term,
    commitIndex: index(commit),
    lastApplied: index(commit),
  };
}

const third = { term: 3 as Term, votedFor: nodeId('n2'), leader: nodeId('n2') };

function peerOf(id: string, nextIndex: number, matchIndex: number, mode: PeerReport['mode']) {
  return { id: nodeId(id), nextIndex: index(nextIndex), matchIndex: index(matchIndex), mode };
}

/** Returns the state that n2 reports as the leader of term 3 in the `partitioned()` cluster. */
function secondLeader(log: Partial<NodeReport>): NodeReport {
  const peers = [
    peerOf('n1', 12, 0, 'probe'),
    peerOf('n3', 17, 15, 'replicate'),
    peerOf('n4', 8, 7, 'probe'),
    peerOf('n5', 17, 16, 'replicate'),
  ];
  return makeReport({
    ...log,
    ...third,
    role: 'leader',
    termStartIndex: index(12),
    peers,
    electionTimer: null,
  });
}

/**
 * n1, leader of term 2, is cut off with entries that no other node has; n2 leads in term 3; n4 is
 * dead.
 */
export function partitioned(): ClusterView {
  // biome-ignore format: keep the logs aligned
  const [alone, both, behind, old] = [
    logOf([[1, 1], [8, 2]], 14, 11),
    logOf([[1, 1], [8, 2], [12, 3]], 16, 15),
    logOf([[6, 1], [8, 2], [12, 3]], 15, 14),
    logOf([[1, 1]], 7, 7),
  ];
  return {
    cluster: 'default',
    speed: 1,
    nodes: [
      makeNode(1, {
        startedAtMs: nowMs - 125_000,
        report: makeReport({ ...alone, role: 'leader' }),
      }),
      makeNode(2, { startedAtMs: nowMs - 125_000, report: secondLeader(both) }),
      makeNode(3, { startedAtMs: nowMs - 125_000, report: makeReport({ ...behind, ...third }) }),
      makeNode(4, { startedAtMs: null, state: 'dead', report: makeReport(old) }),
      makeNode(5, { startedAtMs: nowMs - 125_000, report: makeReport({ ...both, ...third }) }),
    ],
    links: ['n2', 'n3', 'n4', 'n5'].flatMap((id) => [cutLink('n1', id), cutLink(id, 'n1')]),
    faults: noArmedFaults,
    lastAct: null,
    events: [],
    notes: [],
    rates: [],
    held: [],
    dropped: [],
  };
}

export function cutLink(from: string, to: string): FaultyLink {
  return { ...linkOf(from, to, {}), cut: true };
}

export function linkOf(from: string, to: string, fault: Partial<FaultyLink>): FaultyLink {
  const none = { cut: false, drop: 0, delayMs: 0, jitterMs: 0 };
  return { from: nodeId(from), to: nodeId(to), ...none, ...fault };
}

/** Returns a message without `fields`, as it is read from an old recording. */
export function noteOf(
  from: string,
  to: string,
  type: MessageNote['type'],
  details: string,
  isLost = false,
): MessageNote {
  return noteWithFacts({
    from: nodeId(from),
    to: nodeId(to),
    type,
    term: 4 as Term,
    details,
    isLost,
  });
}

export function timerOf(node: string, inMs: number): HeldEvent {
  return { type: 'timer', node: nodeId(node), inMs };
}

export function rateOf(from: string, to: string, perSecond: number): LinkRate {
  return { from: nodeId(from), to: nodeId(to), perSecond };
}
