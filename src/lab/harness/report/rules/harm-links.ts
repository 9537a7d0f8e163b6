/** The ways in which a departure from Figure 2 leads to harm. Each link tests whether a turn took part in this harm. */

import { assertPresent } from '../../../../core/base/index.ts';
import type { LabEntry } from '../../cluster/protocol.ts';
import type { LabMoment, LabNodeState, LabTurn } from '../../cluster/state.ts';
import { labLeaderOf } from '../../judge/calm-goal.ts';
import { sharedLength } from '../../judge/entries.ts';
import type { Harm, StepRecord } from '../../judge/harm.ts';

export type HarmLink = keyof ReturnType<typeof harmLinks>;

export function harmLinks(records: readonly StepRecord[], harm: Harm) {
  const last = assertPresent(records.at(-1), 'a run has a start');
  const turns = records.flatMap((record) => record.turns);
  const stalled = harm.guarantee === 'progress' ? (records[harm.step]?.turns ?? null) : null;
  const isRead = harm.guarantee === 'linearizability';
  const fatal = last.turns.find(({ fault }) => fault)?.input.body;
  const failing =
    last.turns.find(({ fault }) => fault) ??
    last.turns.findLast(({ before, after }) => before.snapshot !== after.snapshot) ??
    last.turns.at(-1);
  const concernsOneNode = ['program', 'snapshot', 'log-matching', 'linearizability'].includes(
    harm.guarantee,
  );
  const lastCall = last.after.calls.at(-1);
  return {
    ...safetyLinks(turns, last.after),
    ...stallLinks(stalled, last.after),
    crash: ({ sent }: LabTurn) => sent.some(({ body }) => body === fatal),
    lostWrite: () => harm.losesWrite && !isRead,
    wrongRead: () => isRead,
    wrongState: () => isRead || harm.guarantee === 'snapshot',
    /** The turn's node is the one that failed, or showed a wrong state, in the end. */
    failingNode: ({ after }: LabTurn) => concernsOneNode && after.id === failing?.after.id,
    stall: () => !!stalled,
    unansweredRetry: ({ number }: LabTurn) =>
      !!stalled &&
      last.after.calls.some(
        ({ sentInTurn, command }) =>
          sentInTurn === number && command === lastCall?.command && !lastCall.reply?.ok,
      ),
    staleRead: (turn: LabTurn) =>
      isRead &&
      last.turns.includes(turn) &&
      turns.some(({ after }) => after.commitIndex > turn.after.commitIndex),
  };
}

const decidedTo = ({ commitIndex, lastApplied }: LabNodeState) =>
  Math.max(commitIndex, lastApplied);

const isParty = ({ id }: LabNodeState, { input }: LabTurn) => id === input.src || id === input.dest;

function safetyLinks(turns: readonly LabTurn[], end: LabMoment) {
  const decided: LabEntry[] = [];
  for (const { after } of turns) decided.push(...after.log.slice(decided.length, decidedTo(after)));
  const kept = ({ log }: LabNodeState) => sharedLength(decided, log);
  const leader = labLeaderOf(end);
  const bound = end.nodes.filter((node) => node === leader || kept(node) < decidedTo(node));
  const intact = Math.min(Math.max(...end.nodes.map(kept)), ...bound.map(kept));
  const lost = decided[intact];
  const isUnfit = (node: LabNodeState) =>
    lost && node.currentTerm >= lost.term && kept(node) <= intact;
  /** The first index whose committed entry is lost or contradicted at the end. */
  const index = lost ? intact + 1 : Number.POSITIVE_INFINITY;
  const commits = ({ before, after }: LabTurn) =>
    decidedTo(before) < index && index <= decidedTo(after);
  const leading = turns.filter(({ after }) => after.role === 'leader');
  const inTermOf = ({ after: { currentTerm }, input: { body } }: LabTurn) => {
    const terms = [currentTerm, 'term' in body && body.term];
    return leading.filter(({ after }) => terms.includes(after.currentTerm));
  };
  const twoLeaders = (turn: LabTurn) => {
    const states = inTermOf(turn).map(({ after }) => after);
    const lastOf = new Map(states.map(({ currentTerm, id }) => [currentTerm, id]));
    return states.some(({ currentTerm, id }) => lastOf.get(currentTerm) !== id);
  };
  return {
    twoLeaders,
    /** The node, or the sender of its input, led the term without the lost entry. */
    unfitLeader: (turn: LabTurn) =>
      inTermOf(turn).some(({ after }) => isUnfit(after) && isParty(after, turn)),
    /** The node was later in an earlier term than it had seen, where it could help that term's leader. */
    oldLeader: ({ number, input: { body }, before, after }: LabTurn) => {
      const seen = body.type === 'RequestVote' || body.type === 'AppendEntries' ? body.term : 0;
      const term = Math.max(before.currentTerm, after.currentTerm, seen);
      const later = turns.slice(number - 1).filter(({ input }) => input.dest === after.id);
      return (
        later.some((turn) => turn.after.currentTerm < term) && (!!lost || later.some(twoLeaders))
      );
    },
    wrongCommit: commits,
    wrongCount: (turn: LabTurn) =>
      inTermOf(turn).some((later) => later.number >= turn.number && commits(later)),
    /** The node sent a request that reaches to the wrong entry. */
    wrongRequest: ({ sent }: LabTurn) =>
      sent.some(
        ({ body }) =>
          body.type === 'AppendEntries' && body.prevLogIndex + body.entries.length >= index,
      ),
    wrongEntry: ({ before, after }: LabTurn) =>
      index <= Math.max(before.log.length, after.log.length) &&
      index > Math.min(before.commitIndex, sharedLength(before.log, after.log)),
  };
}

/** `turns` are those of the step that made no progress, or null for another harm. */
function stallLinks(turns: readonly LabTurn[] | null, end: LabMoment) {
  const late = turns?.slice(turns.length / 2) ?? [];
  const leader = labLeaderOf(end);
  const follows = ({ after }: LabTurn) =>
    after.currentTerm === leader?.currentTerm && after.role !== 'candidate';
  const isLed = late.length > 0 && late.every(follows);
  const isLate = ({ number }: LabTurn) => number >= (late[0]?.number ?? 0);
  const campaigns = late.filter(
    ({ input, sent }) => input.body.type === 'ElectionTimeout' && sent[0],
  );
  const endOf = ({ after }: LabTurn) => end.nodes.find(({ id }) => id === after.id) ?? after;
  const diverges = ({ log }: LabNodeState) => sharedLength(log, leader?.log ?? []) < log.length;
  const stuck = (field: 'log' | 'commitIndex' | 'lastApplied') => (turn: LabTurn) =>
    isLed && !isLate(turn) && endOf(turn).isRunning && endOf(turn)[field] === turn.after[field];
  return {
    noTimer: (turn: LabTurn) => !!turns && !isLed && endOf(turn).electionTimerMs === null,
    noLeader: (turn: LabTurn) => !!turns && !isLed && isLate(turn),
    noCampaign: (turn: LabTurn) =>
      !isLed && late.includes(turn) && !campaigns.some((own) => isParty(turn.after, own)),
    noService: (turn: LabTurn) => isLed && isLate(turn),
    divergedLog: (turn: LabTurn) => isLed && diverges(endOf(turn)),
    /** The node sent entries to one whose log differs from the leader's in the end. */
    spoiledLog: ({ sent }: LabTurn) =>
      isLed &&
      sent.some(
        ({ dest, body }) =>
          body.type === 'AppendEntries' &&
          body.entries.length > 0 &&
          end.nodes.some((node) => node.id === dest && diverges(node)),
      ),
    /** The node had more of the leader's log before this turn than it has in the end. */
    unrepairedLog: (turn: LabTurn) =>
      isLed &&
      sharedLength(endOf(turn).log, leader?.log ?? []) <
        sharedLength(turn.before.log, leader?.log ?? []),
    stuckLog: stuck('log'),
    stuckCommit: stuck('commitIndex'),
    stuckApply: stuck('lastApplied'),
  };
}
