/** The rules for snapshots: section 7 of the Raft paper, and its Figure 13. */

import { asksForSnapshot, type LabSnapshot } from '../../cluster/protocol.ts';
import {
  bringsSnapshot,
  installsSnapshot,
  snapshotIn,
  snapshotIndexOf,
} from '../../cluster/snapshots.ts';
import type { LabNodeState, LabTurn } from '../../cluster/state.ts';
import { isSameLabEntry } from '../../judge/entries.ts';
import { keyText, wrongKeyIn } from '../../judge/snapshot-judge.ts';
import { refusalsMax } from './leader-rules.ts';
import { acceptsEntries, onInput, type PaperRule, type Trace, termInLog } from './rule.ts';
import type { RunMemory } from './run-memory.ts';

/** A leader counts as stuck after it has sent this many snapshots to a follower that has all of their entries. */
const needlessSendsMax = 20;

function hasLastEntry(
  node: LabNodeState,
  { lastIncludedIndex, lastIncludedTerm }: LabSnapshot,
): boolean {
  return termInLog(node, lastIncludedIndex) === lastIncludedTerm;
}

function sendsSnapshotTo({ sent }: LabTurn, peer: string): boolean {
  return sent.some(({ dest, body }) => dest === peer && bringsSnapshot(body));
}

/** Returns the first running peer of a leader with a snapshot that passes `test`. */
function peerOf(
  { after }: LabTurn,
  memory: RunMemory,
  test: (peer: LabNodeState, snapshot: LabSnapshot) => boolean,
): LabNodeState | undefined {
  const { id, role, snapshot } = after;
  if (role !== 'leader' || !snapshot) return undefined;
  return memory.end.find((peer) => peer.id !== id && peer.isRunning && test(peer, snapshot));
}

/** Returns a peer that keeps getting the leader's snapshot from this turn on, although it has all of its entries. */
function needlessReceiver(turn: LabTurn, memory: RunMemory): string | undefined {
  const isStuck = (id: string) =>
    sendsSnapshotTo(turn, id) &&
    memory.turnsFrom(turn).filter((next) => sendsSnapshotTo(next, id)).length >= needlessSendsMax;
  return peerOf(turn, memory, (one, snapshot) => hasLastEntry(one, snapshot) && isStuck(one.id))
    ?.id;
}

/** Follows a needless snapshot to the follower and its reply back, and finds the first of these turns that goes wrong. */
function whyResent(turn: LabTurn, memory: RunMemory): Trace | false {
  const [peer, { id }, index] = [
    needlessReceiver(turn, memory),
    turn.after,
    snapshotIndexOf(turn.after),
  ];
  const later = memory.turns.slice(turn.number);
  const got = later.find((one) => memory.senderOf(one) === turn && one.after.id === peer);
  if (!peer || !got) return false;
  const reply = got.sent.find(({ dest }) => dest === id)?.body;
  const has = `has all of ${id}'s snapshot up to index ${index}`;
  if (!reply) return { turn: got, violation: `${has}, and does not reply to it` };
  if ('matchIndex' in reply && Number(reply.matchIndex) < index)
    return { turn: got, violation: `${has}, but replied with matchIndex ${reply.matchIndex}` };
  const heard = later.find(({ input }) => input.body === reply);
  if (!heard || (heard.after.nextIndex[peer] ?? 0) > index) return false;
  return {
    turn: heard,
    violation: `got ${peer}'s reply to its snapshot up to index ${index}, but keeps sending that snapshot`,
  };
}

export const lateSnapshotRule =
  'A snapshot may come late or twice. A node ignores one that covers no more than it has applied. §7';
export const sendSnapshotRule =
  'When a follower needs entries that the leader has discarded, which is when nextIndex is at most lastIncludedIndex, the leader sends it InstallSnapshot. §7';
export const coveredEntriesRule =
  "An AppendEntries may begin inside the follower's snapshot. Those entries are committed, so they match: the follower skips them, and accepts the rest. §7";

export const snapshotRules: readonly PaperRule[] = [
  {
    rule: 'A snapshot holds the state after the last entry that was applied. Its lastIncludedIndex is lastApplied, and its lastIncludedTerm is the term of that entry. §7',
    leadsTo: ['failingNode'],
    needsHarm: true,
    check: ({ input, before, after }) => {
      if (!asksForSnapshot(input) || !after.snapshot || after.snapshot === before.snapshot)
        return null;
      const { lastIncludedIndex: index, lastIncludedTerm: term } = after.snapshot;
      if (index !== after.lastApplied)
        return `took a snapshot up to index ${index}, while its lastApplied is ${after.lastApplied}`;
      return !hasLastEntry(after, after.snapshot) && `gave its snapshot lastIncludedTerm ${term}`;
    },
  },
  {
    rule: 'A snapshot replaces only the entries that it covers. A node keeps the later ones, unless it installs a snapshot whose last entry is not in its log (Figure 13, step 6). §7',
    leadsTo: ['wrongEntry', 'stall'],
    check: (turn) => {
      const { input, before, after } = turn;
      const index = snapshotIndexOf(after);
      if (!after.snapshot || !(asksForSnapshot(input) || installsSnapshot(turn))) return null;
      if (!hasLastEntry(before, after.snapshot) || after.log.length >= before.log.length)
        return null;
      return `removed its entries from index ${after.log.length + 1} on, although the snapshot covers the log only up to index ${index}`;
    },
  },
  {
    rule: "If its log lacks a snapshot's last entry, with that index and that term, a follower discards its whole log (Figure 13, step 7). §7",
    leadsTo: ['failingNode'],
    needsHarm: true,
    check: (turn) => {
      const { before, after } = turn;
      const index = snapshotIndexOf(after);
      if (!after.snapshot || !installsSnapshot(turn) || hasLastEntry(before, after.snapshot))
        return null;
      if (!after.log[index] || !isSameLabEntry(before.log[index], after.log[index])) return null;
      return `kept its entries after index ${index}, although its entry there had another term than the snapshot`;
    },
  },
  {
    rule: lateSnapshotRule,
    leadsTo: ['failingNode', 'wrongEntry'],
    needsHarm: true,
    check: ({ input: { body }, before, after }) => {
      const index = bringsSnapshot(body) && snapshotIn(body)?.lastIncludedIndex;
      if (!index || index >= before.lastApplied) return null;
      const goesBack =
        snapshotIndexOf(after) < snapshotIndexOf(before) ||
        after.lastApplied < before.lastApplied ||
        after.log.length < before.log.length;
      return (
        goesBack &&
        `installed a snapshot up to index ${index}, although it had applied index ${before.lastApplied}`
      );
    },
  },
  {
    rule: 'The entries in a snapshot are committed and applied. A node that starts from one, or installs one, raises commitIndex and lastApplied to its lastIncludedIndex. §7',
    leadsTo: ['failingNode', 'stall'],
    needsHarm: true,
    check: (turn) => {
      const { input, after } = turn;
      const index = snapshotIndexOf(after);
      if (input.body.type !== 'Init' && !installsSnapshot(turn)) return null;
      const name = (['lastApplied', 'commitIndex'] as const).find((field) => after[field] < index);
      return !!name && `has a snapshot up to index ${index}, but its ${name} is ${after[name]}`;
    },
  },
  {
    rule: 'A follower saves a snapshot, together with its log, before it replies. The leader does not send those entries again. §7',
    leadsTo: ['wrongEntry', 'stall'],
    check: (turn, memory) => {
      const index = snapshotIndexOf(turn.after);
      if (!installsSnapshot(turn) || turn.sent.length === 0 || !turn.after.snapshot) return null;
      const restarted = memory.nextTurn(turn, 'Init')?.before;
      if (!restarted || hasLastEntry(restarted, turn.after.snapshot)) return null;
      return `installed a snapshot up to index ${index} without persisting its log, and is restarted later`;
    },
  },
  {
    rule: 'A leader sends its snapshot as it took it, with the index and the term of the last entry that it covers. §7',
    leadsTo: ['wrongState', 'wrongEntry', 'crash', 'stall'],
    needsHarm: true,
    misleads: true,
    check: ({ sent, after }) => {
      for (const { dest, body } of sent) {
        const snapshot = snapshotIn(body);
        if (snapshot && !hasLastEntry(after, snapshot))
          return `sent ${dest} a snapshot with lastIncludedIndex ${snapshot.lastIncludedIndex} and lastIncludedTerm ${snapshot.lastIncludedTerm}, but has no such entry in its own log`;
      }
      return null;
    },
  },
  {
    rule: "InstallSnapshot and its reply carry their sender's currentTerm. §7",
    leadsTo: ['noService', 'noLeader'],
    needsHarm: true,
    misleads: true,
    check: ({ input, sent, after }) => {
      for (const { dest, body } of sent) {
        const isReply = bringsSnapshot(input.body) && dest === input.src;
        const term = (isReply || bringsSnapshot(body)) && 'term' in body && body.term;
        if (typeof term === 'number' && term !== after.currentTerm)
          return `is in term ${after.currentTerm}, and sent ${body.type} with term ${term}`;
      }
      return null;
    },
  },
  {
    rule: 'A snapshot is a copy. It must not change when the node applies later entries. §7',
    leadsTo: ['wrongState'],
    needsHarm: true,
    misleads: true,
    check: ({ sent, after }) => {
      for (const { dest, body } of sent) {
        const snapshot = snapshotIn(body);
        const wrong = snapshot && wrongKeyIn(snapshot, after.log);
        if (wrong)
          return `sent ${dest} a snapshot up to index ${snapshot.lastIncludedIndex} with ${keyText(wrong.key, wrong.value)}, but at that index it had ${keyText(wrong.key, wrong.rightValue)}`;
      }
      return null;
    },
  },
  {
    rule: 'InstallSnapshot and its reply follow the rules for all requests: a node that sees a higher term takes it, and becomes a follower. §7',
    leadsTo: ['stall', 'twoLeaders', 'oldLeader'],
    check: (turn) => {
      const { input, before, after } = turn;
      const term = installsSnapshot(turn) && 'term' in input.body && input.body.term;
      if (typeof term !== 'number' || term < before.currentTerm) return null;
      if (after.currentTerm < term)
        return `installed a snapshot from the leader of term ${term}, and stayed in term ${after.currentTerm}`;
      return after.role !== 'follower' && `installed a snapshot, and is still a ${after.role}`;
    },
  },
  {
    rule: "A follower installs its leader's snapshot if that covers entries which it lacks, however long its own log is. §7",
    leadsTo: ['stall'],
    needsHarm: true,
    misleads: true,
    check: ({ input: { src, body }, after }, { end }) => {
      const snapshot = bringsSnapshot(body) && snapshotIn(body);
      const last = end.find(({ id }) => id === after.id);
      if (!snapshot || !last || hasLastEntry(last, snapshot) || hasLastEntry(after, snapshot))
        return null;
      if ('term' in body && Number(body.term) < after.currentTerm) return null;
      return `got ${src}'s snapshot up to index ${snapshot.lastIncludedIndex}, and did not install it`;
    },
  },
  {
    rule: "The reply to a snapshot confirms only what that snapshot covers, and nothing if the request's term was stale. §7",
    leadsTo: ['wrongCount', 'stall', 'crash'],
    needsHarm: true,
    misleads: true,
    check: ({ input: { body }, sent, after }) => {
      const snapshot = bringsSnapshot(body) && snapshotIn(body);
      const reply = sent[0]?.body;
      if (!snapshot || !reply || !('matchIndex' in reply)) return null;
      const isStale = 'term' in body && Number(body.term) < after.currentTerm;
      const known = Math.max(after.commitIndex, isStale ? 0 : snapshot.lastIncludedIndex);
      return (
        Number(reply.matchIndex) > known &&
        `replied with matchIndex ${reply.matchIndex} to a snapshot ${isStale ? 'from an earlier term' : `up to index ${snapshot.lastIncludedIndex}`}`
      );
    },
  },
  {
    rule: coveredEntriesRule,
    leadsTo: ['stall'],
    needsHarm: true,
    check: onInput('AppendEntries', ({ prevLogIndex }, { number, before }, { turns }) => {
      const index = snapshotIndexOf(before);
      if (prevLogIndex >= index) return null;
      const repeats = turns
        .slice(number - 1)
        .filter(
          ({ input: { dest, body } }) =>
            dest === before.id &&
            body.type === 'AppendEntries' &&
            body.prevLogIndex === prevLogIndex,
        );
      return (
        repeats.length >= refusalsMax &&
        !repeats.some(acceptsEntries) &&
        `never accepts AppendEntries with prevLogIndex ${prevLogIndex}, which its snapshot up to index ${index} covers`
      );
    }),
  },
  {
    rule: sendSnapshotRule,
    leadsTo: ['noService'],
    needsHarm: true,
    check: onInput('HeartbeatTimeout', (_, turn, memory) => {
      // The last turns of a run are too few to tell: it may end just before the next heartbeat.
      const recent = memory.turns.slice(Math.min(turn.number - 1, memory.turns.length / 2));
      const peer = peerOf(
        turn,
        memory,
        (one, snapshot) =>
          !hasLastEntry(one, snapshot) &&
          (turn.after.nextIndex[one.id] ?? 0) <= snapshot.lastIncludedIndex &&
          // A follower that has confirmed a snapshot without installing it has misled the leader.
          (turn.after.matchIndex[one.id] ?? 0) < snapshot.lastIncludedIndex &&
          !recent.some((next) => sendsSnapshotTo(next, one.id)),
      );
      if (!peer) return null;
      const nextIndex = turn.after.nextIndex[peer.id];
      const detail =
        nextIndex === undefined ? '' : `. Its nextIndex for ${peer.id} is ${nextIndex}`;
      return `sends ${peer.id} no InstallSnapshot, although ${peer.id} lacks index ${snapshotIndexOf(turn.after)}, which only the snapshot has${detail}`;
    }),
  },
  {
    rule: 'A follower replies to every snapshot, also to one that it ignores. The leader then raises matchIndex and nextIndex, and goes on with the entries after the snapshot. §7',
    leadsTo: ['noService'],
    needsHarm: true,
    tracesTo: whyResent,
    check: onInput('HeartbeatTimeout', (_, turn, memory) => {
      const peer = needlessReceiver(turn, memory);
      return !!peer && `keeps sending its snapshot to ${peer}, which has all of it`;
    }),
  },
];
