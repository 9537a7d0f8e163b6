/** What a node's card, and its row in a table, say about it. */

import {
  type ClusterView,
  type ElectionTimer,
  isOutdated,
  isSupported,
  isTimerFull,
  keyOf,
  keyRefusal,
  leaderOf,
  type NodeReport,
  type NodeView,
  nodeToRestart,
} from '../../../core/control/index.ts';
import { cut, phaseGlyphs, phaseName, phaseOf, pluralize } from '../../picture/index.ts';
import { type Scene, selectedNode } from '../scene.ts';
import type { Line, Span } from '../terminal/paint.ts';
import { bar } from '../text/bar.ts';
import { alert, firstThatFits, noValue, quiet, strong } from '../text/format.ts';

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
  const name = phase === 'dead' && node.error !== null ? 'crashed' : phaseName(phase, view);
  const loud = labelOf(name.toUpperCase());
  if (isLeading(view, node))
    return { ...termSpan(node), text: loud.padEnd(columns), tone: 'strong', fill: 'solid' };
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
  if (report.votes)
    return firstThatFits(voteTexts(report.votes, report.role !== 'candidate'), columns);
  if (awaitsResult(view, report)) return [{ text: `voted for ${report.votedFor}` }];
  if (!report.electionTimer) return report.leader ? [quiet(`follows ${report.leader}`)] : [];
  const timer = report.electionTimer;
  const label = 'timer ';
  const width = Math.max(0, columns - label.length);
  return [quiet(label), ...bar(timerShare(view, timer), 1, width)];
}

/** Returns how much of an election timer's bar is filled, from 0 to 1. */
export function timerShare({ speed }: ClusterView, timer: ElectionTimer): number {
  return speed >= 1 && isTimerFull(timer) ? 1 : timer.leftMs / Math.max(1, timer.timeoutMs);
}

/** True if a node's activity matters more than its faults, where there is room for only one of them. */
export function isUrgent(node: NodeView): boolean {
  return isDown(node) || node.report?.role === 'candidate';
}

/** True for a node that an injected disk fault has crashed, and would crash again after a restart. */
export function needsDiskRepair({ faults }: ClusterView, { id, error }: NodeView): boolean {
  return error !== null && faults.disks.some(({ node }) => node === id);
}

const recoveries = {
  restart: ['restarts it', 'restarts'],
  pauseOrResume: ['resumes it', 'resumes'],
  disk: ['repairs its disk', 'repairs'],
};

function recoveryHints({ view, ui, isReadOnly, isGuided }: Scene, node: NodeView): Line[] {
  const whenDead = needsDiskRepair(view, node) ? 'disk' : 'restart';
  const action = node.state === 'paused' ? 'pauseOrResume' : whenDead;
  // A lesson's next step may need the node to stay down.
  if (isReadOnly || isGuided || keyRefusal(action, view) !== null) return [];
  const key = strong(keyOf(action, 'cluster'));
  const target =
    action === 'restart' ? nodeToRestart(view, selectedNode(view, ui)) : selectedNode(view, ui);
  if (node === target) return recoveries[action].map((effect) => [key, quiet(` ${effect}`)]);
  return ['select it, then ', 'select, '].map((text) => [quiet(text), key]);
}

function voteTexts(
  { granted, needed }: NonNullable<NodeReport['votes']>,
  isPreVote: boolean,
): Line[] {
  const dots = [
    quiet(isPreVote ? 'PreVotes ' : 'votes '),
    strong('●'.repeat(granted).padEnd(needed, '○')),
  ];
  return [[...dots, quiet(` needs ${needed}`)], dots];
}

/** True for a follower that has voted for a node that still campaigns, or whose victory it has yet to hear of. */
function awaitsResult({ nodes }: ClusterView, { leader, votedFor, term }: NodeReport): boolean {
  const chosen = nodes.find(({ id }) => id === votedFor);
  return (
    leader === null &&
    chosen?.report?.term === term &&
    ['candidate', 'leader'].includes(phaseOf(chosen))
  );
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
