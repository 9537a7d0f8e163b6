/** Formats a node's details for the inspector panel: state, ports, election, log, members and peers. */

import {
  type Capabilities,
  type ElectionTimer,
  isOutdated,
  isSupported,
  type NodeReport,
  type NodeView,
  type PeerReport,
} from '../../../core/control/index.ts';
import { phaseText, pluralize, wrap } from '../../picture/index.ts';
import type { Line } from '../terminal/paint.ts';
import { addressOf, labelled, noValue, oneLine, quiet, stateWord } from '../text/format.ts';
import { bytesText, durationText } from '../text/quantities.ts';

/** The maximum number of lines per fact. A longer one is cut. */
const factLinesMax = 3;
const nameColumns = 9;

type Fact = readonly [name: string, text: string];

/** Renders a node's details as labelled, wrapped lines. `nowMs` uses the same clock as `node.startedAtMs`. */
export function factLines(
  node: NodeView,
  nowMs: number,
  columns: number,
  view: Capabilities = {},
): Line[] {
  const facts = factsOf(node, nowMs, view);
  const width = Math.max(nameColumns, ...facts.map(([name]) => name.length + 1));
  const tone = isOutdated(node) ? 'quiet' : undefined;
  return facts.flatMap(([name, fact]) => {
    const texts = wrap(oneLine(fact), columns - width, factLinesMax);
    return labelled(quiet(name.padEnd(width)), texts, name === errorName ? 'alert' : tone);
  });
}

const errorName = 'error';

function factsOf(node: NodeView, nowMs: number, view: Capabilities): Fact[] {
  const { report, error } = node;
  const hasInternals = isSupported(view, 'internals');
  const sentinel = node.sentinelPort ? `, Sentinel ${node.sentinelPort}` : '';
  return [
    ['state', stateText(node, nowMs, view)],
    ...(error === null ? [] : [[errorName, error] as const]),
    ['ports', hasInternals ? portText(node) : `RESP ${addressOf(node)}${sentinel}`],
    ...(report ? (isSupported(view, 'raft') ? reportFacts : redisFacts)(report, view) : []),
    ...(hasInternals ? [['folder', node.dataDir] as const] : []),
  ];
}

function stateText(
  { state, startedAtMs, report }: NodeView,
  nowMs: number,
  view: Capabilities,
): string {
  const up = startedAtMs === null ? '' : `, up ${durationText(Math.max(0, nowMs - startedAtMs))}`;
  const role = isOutdated({ state }) || !report ? '' : `, ${phaseText(report.role, view)}`;
  const hint = isOutdated({ state }) && report ? '; its last report is below' : '';
  return stateWord(state) + role + up + hint;
}

function portText(node: NodeView): string {
  const { raftPort, httpPort } = node;
  return `RESP ${addressOf(node)}, Raft ${raftPort ?? noValue}, HTTP ${httpPort ?? noValue}`;
}

function redisFacts({ term, leader, lastLogIndex }: NodeReport): Fact[] {
  return [
    ['master', `${leader ?? 'none'}, epoch ${term}`],
    ['offset', `${lastLogIndex} bytes of the replication stream`],
  ];
}

function reportFacts(report: NodeReport, view: Capabilities): Fact[] {
  const hasInternals = isSupported(view, 'internals');
  const snapshot = isSupported(view, 'snapshot') ? `, snapshot ${report.snapshotIndex}` : '';
  const members = `voters ${listOf(report.voters)}; learners ${listOf(report.learners)}`;
  return [
    ['election', electionText(report)],
    ['log', logText(report) + snapshot],
    ...(isSupported(view, 'guarantees') ? [['members', members] as const] : []),
    ...(hasInternals ? [['data', dataText(report)] as const] : []),
    ...(report.electionTimer ? [['timer', timerText(report.electionTimer)] as const] : []),
    ...report.peers.map(
      (peer): Fact => [
        `to ${peer.id}`,
        peerText(peer, report.lastLogIndex) + (hasInternals ? `, ${peer.mode}` : ''),
      ],
    ),
  ];
}

function electionText({ term, votedFor, leader, votes, voters }: NodeReport): string {
  const own = votedFor === null ? 'no vote' : `voted for ${votedFor}`;
  const vote = votes ? `${own}, has ${votes.granted} of ${voters.length} votes` : own;
  return `term ${term}, ${vote}, ${leader === null ? 'no leader' : `leader ${leader}`}`;
}

function timerText({ leftMs, timeoutMs }: ElectionTimer): string {
  return `${Math.round(leftMs)} of ${Math.round(timeoutMs)} ms left on the election timer`;
}

function logText(report: NodeReport): string {
  const { firstLogIndex, lastLogIndex, commitIndex, lastApplied } = report;
  const range = firstLogIndex > lastLogIndex ? 'empty' : `${firstLogIndex} to ${lastLogIndex}`;
  return `${range}; committed ${commitIndex}, applied ${lastApplied}`;
}

function dataText({ keys, usedBytes, clients, sessions, syncMsP99 }: NodeReport): string {
  const stored = `${pluralize(keys, 'key')}, ${bytesText(usedBytes)}`;
  const connected = `${pluralize(clients, 'client')}, ${pluralize(sessions, 'session')}`;
  const sync = syncMsP99 === null ? '' : `; syncs take ${syncMsP99.toFixed(1)} ms (p99)`;
  return `${stored}; ${connected}${sync}`;
}

function peerText({ nextIndex, matchIndex }: PeerReport, lastLogIndex: number): string {
  const behind = Math.max(0, lastLogIndex - matchIndex);
  return `nextIndex ${nextIndex}, matchIndex ${matchIndex}, ${behind} behind`;
}

function listOf(ids: readonly string[]): string {
  return ids.join(' ') || 'none';
}
