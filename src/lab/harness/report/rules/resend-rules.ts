/** The rules by which a leader makes up for lost and refused messages. A new write often hides that a node breaks one. */

import type { AppendEntriesBody } from '../../cluster/protocol.ts';
import { bringsSnapshot, snapshotIndexOf } from '../../cluster/snapshots.ts';
import type { LabNodeState, LabTurn } from '../../cluster/state.ts';
import { sharedLength } from '../../judge/entries.ts';
import { lastNewIndex } from './follower-rules.ts';
import { refusalsMax } from './leader-rules.ts';
import { onInput, type PaperRule, sentOfType } from './rule.ts';
import type { RunMemory } from './run-memory.ts';
import { sendSnapshotRule } from './snapshot-rules.ts';

/** A leader counts as stuck only after this many heartbeats, because a run may end just before it would have acted. */
const heartbeatsMin = 20;

interface Follower {
  /** The follower at the end of the run. */
  readonly state: LabNodeState;
  /** All that the leader sends to it from this turn on. */
  readonly gets: readonly LabTurn['sent'][number]['body'][];
  readonly requests: readonly AppendEntriesBody[];
  /** The leader's turns from this one on. */
  readonly later: readonly LabTurn[];
}

const isHeartbeat = ({ input }: LabTurn) => input.body.type === 'HeartbeatTimeout';

/** Makes a rule for what a leader sends to one running follower, from a heartbeat until the end of the run. */
function resendRule(
  rule: PaperRule['rule'],
  check: (leader: LabNodeState, follower: Follower, memory: RunMemory) => string | false,
): PaperRule {
  return {
    rule,
    leadsTo: ['noService'],
    needsHarm: true,
    check: onInput('HeartbeatTimeout', (_, turn, memory) => {
      const { after } = turn;
      const later = memory.turnsFrom(turn);
      const heartbeats = later.filter(isHeartbeat);
      if (after.role !== 'leader' || heartbeats.length < heartbeatsMin) return null;
      const sent = later.flatMap((one) => one.sent);
      for (const state of memory.end.filter(({ id, isRunning }) => isRunning && id !== after.id)) {
        // A leader that ignores this follower's replies has its mistake there, and not in what it sends.
        if (ignoresReplies(later, state.id, memory)) continue;
        const gets = sent.filter(({ dest }) => dest === state.id).map(({ body }) => body);
        const requests = gets.filter((body) => body.type === 'AppendEntries');
        const violation = check(after, { state, gets, requests, later }, memory);
        if (violation) return violation;
      }
      return null;
    }),
  };
}

/** Returns the prevLogIndex that this turn's input refuses, if the node still leads the term of that request. */
function refusedIndex(turn: LabTurn, memory: RunMemory): number | null {
  const { input, after } = turn;
  if (input.body.type !== 'AppendEntriesReply' || input.body.success) return null;
  const request = memory.senderOf(turn)?.input.body;
  const isOwn = request?.type === 'AppendEntries' && request.term === after.currentTerm;
  return isOwn && after.role === 'leader' ? request.prevLogIndex : null;
}

/** Returns the index that this turn's input confirms, if the leader's nextIndex for its sender never gets past it. */
function unpassedIndex(turn: LabTurn, memory: RunMemory): number | null {
  const { input, after } = turn;
  const { src, body } = input;
  if (body.type !== 'AppendEntriesReply' || !body.success || body.term !== after.currentTerm)
    return null;
  const index = body.matchIndex ?? 0;
  const isStuck = ({ nextIndex }: LabNodeState) =>
    (nextIndex[src] ?? Number.POSITIVE_INFINITY) <= index;
  const last = memory.end.find(({ id }) => id === after.id);
  return isStuck(after) && last && isStuck(last) ? index : null;
}

/** Whether the leader ignores the next reply, or the next refusal, that it gets from `peer` in these turns. */
function ignoresReplies(turns: readonly LabTurn[], peer: string, memory: RunMemory): boolean {
  const replies = turns.filter(({ input }) => input.src === peer);
  if (replies[0] && unpassedIndex(replies[0], memory) !== null) return true;
  const refusal = replies.find((turn) => refusedIndex(turn, memory) !== null);
  return !!refusal && !!goBackRule.check(refusal, memory);
}

const goBackRule: PaperRule = {
  rule: "When a follower refuses AppendEntries, the leader lowers that follower's nextIndex, and sends the entries from there on. §5.3",
  leadsTo: ['noService'],
  needsHarm: true,
  // If the leader does lower nextIndex, the mistake is where it next sends.
  tracesTo: (turn, memory) => {
    const { src } = turn.input;
    const nextIndex = turn.after.nextIndex[src] ?? Number.POSITIVE_INFINITY;
    if (nextIndex > (refusedIndex(turn, memory) ?? 0)) return false;
    for (const next of memory.turnsFrom(turn)) {
      const request = sentOfType(next, 'AppendEntries').find(({ dest }) => dest === src)?.body;
      if (!request) continue;
      const violation = `had lowered nextIndex[${src}] to ${nextIndex}, but sent ${src} prevLogIndex ${request.prevLogIndex}`;
      return { turn: next, violation };
    }
    return false;
  },
  check: (turn, memory) => {
    const { src } = turn.input;
    const refused = refusedIndex(turn, memory);
    if (refused === null) return null;
    const goesBack = ({ dest, body }: LabTurn['sent'][number]) =>
      dest === src &&
      (body.type === 'AppendEntries' ? body.prevLogIndex < refused : bringsSnapshot(body));
    const later = memory.turnsFrom(turn);
    if (later.some(({ sent }) => sent.some(goesBack))) return null;
    const refusals = later.filter(
      (one) => one.input.src === src && refusedIndex(one, memory) !== null,
    );
    return (
      refusals.length >= refusalsMax &&
      `got a refusal of prevLogIndex ${refused} from ${src}, and never sends it an earlier one`
    );
  },
};

const sendEntriesRule =
  "Any message may be lost. So while a follower's nextIndex is at most the last index of the log, the leader sends it the entries from nextIndex on, with its heartbeats too. §5.3";

export const resendRules: readonly PaperRule[] = [
  {
    ...goBackRule,
    rule: sendSnapshotRule,
    check: (turn, memory) => {
      const index = snapshotIndexOf(turn.after);
      if (index === 0 || refusedIndex(turn, memory) !== index) return null;
      const violation = goBackRule.check(turn, memory);
      return violation && `${violation}, nor its snapshot, which ends there`;
    },
  },
  goBackRule,
  {
    rule: "When a follower confirms entries, the leader raises that follower's nextIndex past them. §5.3",
    leadsTo: ['noService'],
    needsHarm: true,
    check: (turn, memory) => {
      const { src } = turn.input;
      const index = unpassedIndex(turn, memory);
      if (index === null || memory.turnsFrom(turn).filter(isHeartbeat).length < heartbeatsMin)
        return null;
      return `got ${src}'s confirmation of index ${index}, but its nextIndex for ${src} stays ${turn.after.nextIndex[src]}`;
    },
  },
  resendRule(sendEntriesRule, ({ log }, { state, gets, requests }) => {
    const index = sharedLength(state.log, log) + 1;
    if (index > log.length || gets.some(bringsSnapshot)) return false;
    if (requests.some((request) => lastNewIndex(request) >= index)) return false;
    const what = gets.length === 0 ? 'nothing' : 'heartbeats without that entry';
    return `has an entry at index ${index} that ${state.id} lacks, but keeps sending it ${what}`;
  }),
  resendRule(
    'A reply may be lost too. A leader sends its entries again until the follower has confirmed them. §5.3',
    ({ id, currentTerm, log, commitIndex }, { state, requests }, memory) => {
      const isConfirmed = memory.holdersOf(id, currentTerm, log.length).includes(state.id);
      if (commitIndex >= log.length || isConfirmed) return false;
      if (requests.some((request) => lastNewIndex(request) >= log.length)) return false;
      return `has no confirmation of index ${log.length} from ${state.id}, but does not send it that entry again`;
    },
  ),
  resendRule(
    "Every heartbeat carries the leader's commitIndex, and a prevLogIndex of nextIndex - 1. That is how a follower learns what is committed when no new entries come. §5.3",
    ({ log, commitIndex }, { state, requests }) => {
      const last = requests.at(-1);
      if (state.commitIndex >= commitIndex || sharedLength(state.log, log) < commitIndex)
        return false;
      if (requests.some((one) => Math.min(one.leaderCommit, lastNewIndex(one)) > state.commitIndex))
        return false;
      const what = last
        ? `heartbeats with leaderCommit ${last.leaderCommit} and prevLogIndex ${last.prevLogIndex}`
        : 'no AppendEntries';
      return `has committed index ${commitIndex}, but sends ${state.id} ${what}`;
    },
  ),
  resendRule(sendEntriesRule, ({ id, currentTerm, log }, { state, later }, memory) => {
    if (memory.holdersOf(id, currentTerm, log.length).includes(state.id)) return false;
    const brings = ({ dest, body }: LabTurn['sent'][number]) =>
      dest === state.id &&
      (body.type === 'AppendEntries' ? body.entries.length > 0 : bringsSnapshot(body));
    const prompts = new Set(
      later.filter(({ sent }) => sent.some(brings)).map(({ input }) => input.body.type),
    );
    const isBehind = state.log.length < (later.at(-1)?.after.log.length ?? 0);
    if (!isBehind || prompts.size !== 1 || !prompts.has('ClientRequest')) return false;
    return `has entries that ${state.id} lacks, but sends it entries only when a client writes`;
  }),
];
