/** The rules by which a leader makes up for lost messages. A new write often hides that a node breaks one. */

import type { AppendEntriesBody } from '../../cluster/protocol.ts';
import { bringsSnapshot } from '../../cluster/snapshots.ts';
import type { LabNodeState, LabTurn } from '../../cluster/state.ts';
import { sharedLength } from '../../judge/entries.ts';
import { lastNewIndex } from './follower-rules.ts';
import { onInput, type PaperRule } from './rule.ts';
import type { RunMemory } from './run-memory.ts';

/** A leader counts as stuck only after this many heartbeats, because a run may end just before it would have acted. */
const heartbeatsMin = 20;

interface Follower {
  /** The follower at the end of the run. */
  readonly state: LabNodeState;
  /** All that the leader sends to it from this turn on. */
  readonly gets: readonly LabTurn['sent'][number]['body'][];
  readonly requests: readonly AppendEntriesBody[];
}

/** Makes a rule for what a leader sends to one running follower, from a heartbeat until the end of the run. */
function resendRule(
  rule: PaperRule['rule'],
  check: (leader: LabNodeState, follower: Follower, memory: RunMemory) => string | false,
): PaperRule {
  return {
    rule,
    leadsTo: ['noService'],
    needsHarm: true,
    check: onInput('HeartbeatTimeout', (_, { number, after }, memory) => {
      const later = memory.turns.slice(number - 1).filter(({ input }) => input.dest === after.id);
      const heartbeats = later.filter(({ input }) => input.body.type === 'HeartbeatTimeout');
      if (after.role !== 'leader' || heartbeats.length < heartbeatsMin) return null;
      const sent = later.flatMap((turn) => turn.sent);
      for (const state of memory.end.filter(({ id, isRunning }) => isRunning && id !== after.id)) {
        const gets = sent.filter(({ dest }) => dest === state.id).map(({ body }) => body);
        const requests = gets.filter((body) => body.type === 'AppendEntries');
        const violation = check(after, { state, gets, requests }, memory);
        if (violation) return violation;
      }
      return null;
    }),
  };
}

export const resendRules: readonly PaperRule[] = [
  resendRule(
    "Any message may be lost. So while a follower's nextIndex is at most the last index of the log, the leader sends it the entries from nextIndex on, with its heartbeats too. §5.3",
    ({ log }, { state, gets, requests }) => {
      const index = sharedLength(state.log, log) + 1;
      if (index > log.length || gets.some(bringsSnapshot)) return false;
      if (requests.some((request) => lastNewIndex(request) >= index)) return false;
      const what = gets.length === 0 ? 'nothing' : 'heartbeats without that entry';
      return `has an entry at index ${index} that ${state.id} lacks, but keeps sending it ${what}`;
    },
  ),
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
];
