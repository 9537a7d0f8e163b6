/** What a node's card, and its row in a table, say about it. */

import {
  type ClusterView,
  type FaultyLink,
  inEngineWords,
  isIsolated,
  isOutdated,
  isSupported,
  keyOf,
  keyRefusal,
  leaderOf,
  type NodeView,
} from '../../../core/control/index.js';
import { cut, partitionOf, phaseGlyphs, phaseOf, pluralize } from '../../picture/index.js';
import { nodeToRestart, type Scene, selectedNode } from '../scene.js';
import type { Line, Span } from '../terminal/paint.js';
import { bar } from '../text/bar.js';
import { alert, firstThatFits, noValue, quiet, strong } from '../text/format.js';

/** True for a node that does nothing until someone brings it back. */
export function isDown(node: NodeView): boolean {
  return isOutdated(node) || node.state === 'paused';
}

/** True for a leader of the latest term. A deposed leader may still believe that it leads. */
export function isLeading(view: ClusterView, node: NodeView): boolean {
  return phaseOf(node) === 'leader' && node.report?.term === leaderOf(view)?.report?.term;
}

/** Renders a node's role or state within `columns`. The leader's is a badge that fills them. */
export function roleSpan(view: ClusterView, node: NodeView, columns: number): Span {
  const phase = phaseOf(node);
  const labelOf = (name: string) => {
    const whole = `${phaseGlyphs[phase]} ${name}`;
    return whole.length <= columns ? whole : cut(name, columns);
  };
  const name = phase === 'dead' && node.error !== null ? 'crashed' : inEngineWords(view, phase);
  const loud = labelOf(name.toUpperCase());
  if (isLeading(view, node))
    return { ...termSpan(node), text: loud.padEnd(columns), fill: 'solid' };
  if (isDown(node)) return alert(loud);
  const text = labelOf(phase === 'leader' ? `old ${name}` : name);
  return phase === 'candidate' ? strong(text) : { text };
}

export function termSpan(node: NodeView, prefix = ''): Span {
  const text = prefix + (node.report?.term ?? noValue);
  return node.report && !isDown(node) ? { text, term: node.report.term } : quiet(text);
}

/** Returns the labels and values of a node's log indexes. Real Redis has a replication offset instead. */
export function indexesOf(view: ClusterView, node: NodeView): [label: string, value: Span][] {
  const value = (index: number | undefined): Span => {
    const text = String(index ?? noValue);
    return isDown(node) ? quiet(text) : { text };
  };
  const last = value(node.report?.lastLogIndex);
  if (!isSupported(view, 'raft'))
    return [
      ['offset', last],
      ['keys', value(node.report?.keys)],
    ];
  return [
    ['last', last],
    ['commit', value(node.report?.commitIndex)],
  ];
}

/** Renders what matters most in a node's state: how to bring it back, its votes, or its election timer. */
export function activityLine(scene: Scene, node: NodeView, columns: number): Line {
  const { view } = scene;
  const { report } = node;
  if (isDown(node)) return firstThatFits(recoveryHints(scene, node), columns);
  if (!report) return [];
  if (report.role === 'leader') return firstThatFits(electionTexts(view, node), columns);
  if (report.votes) {
    const { granted, needed } = report.votes;
    const dots = '●'.repeat(granted).padEnd(needed, '○');
    const label = quiet(report.role === 'candidate' ? 'votes ' : 'PreVotes ');
    const count = { text: `${granted} of ${needed}` };
    return firstThatFits(
      [
        [label, strong(`${dots} `), count],
        [label, count],
        [label, strong(dots)],
      ],
      columns,
    );
  }
  if (!report.electionTimer) return report.leader ? [quiet(`follows ${report.leader}`)] : [];
  const { leftMs, timeoutMs } = report.electionTimer;
  // At full speed, heartbeats refill the timer many times between two frames, and its top third would only flicker.
  const shownMs = view.speed >= 1 && leftMs > (timeoutMs * 2) / 3 ? timeoutMs : leftMs;
  const label = 'timer ';
  return [quiet(label), ...bar(shownMs, timeoutMs, Math.max(0, columns - label.length))];
}

/** True if a node's activity matters more than its faults, where there is room for only one of them. */
export function isUrgent(node: NodeView): boolean {
  return isDown(node) || node.report?.role === 'candidate';
}

function recoveryHints({ view, ui, isReadOnly }: Scene, node: NodeView): Line[] {
  const isPaused = node.state === 'paused';
  const action = isPaused ? 'pauseOrResume' : 'restart';
  if (isReadOnly || keyRefusal(action, view) !== null) return [];
  const key = strong(keyOf(action, 'cluster'));
  const effect = isPaused ? ' resumes' : ' restarts';
  const target = isPaused ? selectedNode(view, ui) : nodeToRestart(view, ui);
  if (node === target)
    return [
      [key, quiet(`${effect} it`)],
      [key, quiet(effect)],
    ];
  return [
    [quiet('select it, then '), key],
    [quiet('select, '), key],
  ];
}

function electionTexts(view: ClusterView, node: NodeView): Line[] {
  if (!isLeading(view, node))
    return [[quiet(`replaced by ${leaderOf(view)?.id}`)], [quiet('replaced')]];
  const won = view.events.findLast((one) => one.event === 'becameLeader' && one.node === node.id);
  if (!won?.reason || !('granted' in won.reason) || won.term !== node.report?.term) return [];
  const { granted } = won.reason;
  return [
    [quiet('elected by '), { text: granted.join(' ') }],
    [quiet(`won ${pluralize(granted.length, 'vote')}`)],
  ];
}

/** Names the faults of a node's disk and links, as fully as `columns` allows. */
export function faultLine(view: ClusterView, { id }: NodeView, columns: number): Line {
  const peersWith = (hasFault: (link: FaultyLink) => boolean) => {
    const links = view.links.filter((link) => hasFault(link) && [link.from, link.to].includes(id));
    return [...new Set(links.map(({ from, to }) => (from === id ? to : from)))].sort();
  };
  const wordings = (peers: readonly string[], fault: string, to: string) =>
    peers.length === 0
      ? []
      : [
          [
            `${fault} ${to} ${peers.join(' ')}`,
            `${fault.replace(' cut', '')} ${peers.join(' ')}`,
            fault,
          ],
        ];
  const faults = [
    ...view.faults.disks.filter(({ node }) => node === id).map(({ type }) => [`${type} disk`]),
    ...(isIsolated(view, id)
      ? [['✂ isolated']]
      : wordings(
          peersWith(({ cut }) => cut),
          '✂ cut',
          'from',
        )),
    ...wordings(
      peersWith(({ cut, drop }) => !cut && drop > 0),
      'lossy',
      'to',
    ),
    ...wordings(
      peersWith((link) => !link.cut && link.delayMs + link.jitterMs > 0),
      'slow',
      'to',
    ),
  ];
  if (faults.length === 0) return [];
  // Red on both sides of a partition would hide which side is in trouble.
  const side = partitionOf(view)?.find((group) => group.includes(id)) ?? [];
  const style = faults.length === 1 && side.length > view.nodes.length / 2 ? quiet : alert;
  const lineOf = (brevity: number) => [
    style(faults.map((texts) => texts[brevity] ?? texts[0]).join(', ')),
  ];
  return firstThatFits([0, 1, 2].map(lineOf), columns);
}
