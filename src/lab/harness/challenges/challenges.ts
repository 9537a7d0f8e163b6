/** The six challenges. Each removes one rule from Raft, and asks the player to cause the failure that it prevents. */

import type { RemovedRule } from '../paper/broken-rules.ts';

export interface Challenge {
  readonly name: RemovedRule;
  readonly title: string;
  /** The removed rule, quoted from the paper. */
  readonly rule: string;
  readonly section: string;
  /** Tells the player how the nodes behave now that the challenge's Raft rule is removed. */
  readonly instead: string;
  readonly goal: 'lost-write' | 'no-progress';
  /** Each hint gives away more than the one before, and the last one alone is enough. */
  readonly hints: readonly string[];
  /** Tells the player how the removed Raft rule would have prevented the failure. */
  readonly whySafe: string;
  /**
   * The steps that set up the challenge before the player takes over, in the notation of step-text.ts. Never edit them:
   * URLs that players have shared depend on them.
   */
  readonly opening: string;
  /** The shortest known solution. */
  readonly solution: string;
}

/** Setup steps (see step-text.ts) after which n1 leads term 1, n2 and n3 follow, and no message is in flight. */
const n1Leads = 't1-d12V-d13V-d12A-d13A';

/** Ordered from easy to hard, except for the last, which is about liveness instead of a lost write. */
export const challenges: readonly Challenge[] = [
  {
    name: 'vote-restriction',
    title: 'The vote restriction',
    rule: 'The voter denies its vote if its own log is more up-to-date than that of the candidate.',
    section: '5.4.1',
    instead: 'Here, a node votes without comparing logs.',
    goal: 'lost-write',
    hints: [
      'A write is acknowledged as soon as two of the three nodes have it.',
      'Deliver the write to only one follower. What if the other one becomes leader?',
      'Write at n1, and deliver it to n2. Then let n3 time out, and deliver its RequestVote.',
    ],
    whySafe:
      'A committed entry is on a majority, and a candidate needs a majority of votes. So one of its voters has the entry, and refuses a candidate that lacks it.',
    opening: n1Leads,
    solution: 's1_x_1-d12A-t3-d32V',
  },
  {
    name: 'persistent-vote',
    title: 'Persisting the vote',
    rule: 'Each server will vote for at most one candidate in a given term.',
    section: '5.2',
    instead: 'Here, a restart erases votedFor, which Figure 2 keeps on disk.',
    goal: 'lost-write',
    hints: [
      'What does a node still know after a restart? Click one to see its disk.',
      'Start two elections in the same term, and get the third node to vote in both.',
      'Let n1 and n3 time out. n2 votes for n1, restarts, and votes for n3. Then write at n1, and deliver the write to n2.',
    ],
    whySafe:
      'The vote is on disk before the reply leaves, so a restarted node refuses a second candidate. Two majorities share a node, so a term has at most one leader.',
    opening: '',
    solution: 't1-t3-d12V-r2-d32V-s1_x_1-d12A',
  },
  {
    name: 'conflict-truncation',
    title: 'Truncating only on conflict',
    rule: 'If an existing entry conflicts with a new one (same index but different terms), delete the existing entry and all that follow it.',
    section: '5.3',
    instead: 'Here, a follower deletes everything after prevLogIndex, even without a conflict.',
    goal: 'lost-write',
    hints: [
      'Messages need not arrive in the order in which they were sent.',
      'What does an old heartbeat do to a follower that has stored an entry since?',
      'Send a heartbeat, and then a write. Deliver the write to n2 first, and the heartbeat second. Now only n1 has the entry, so let n3 time out, and deliver its RequestVote to n2.',
    ],
    whySafe:
      'A late AppendEntries conflicts with nothing, so it deletes nothing. The entry stays on a majority, and no candidate can win without it.',
    opening: n1Leads,
    solution: 'h1-s1_x_1-d12A-t3-cl',
  },
  {
    name: 'consistency-check',
    title: 'The consistency check',
    rule: 'If the follower does not find an entry in its log with the same index and term, then it refuses the new entries.',
    section: '5.3',
    instead: 'Here, a follower checks only that its log is long enough, and ignores prevLogTerm.',
    goal: 'lost-write',
    hints: [
      'First make two logs differ at index 1: a leader can take a write that it never replicates.',
      'A new leader assumes that every log matches its own. Without the check, nobody corrects it.',
      'Write at n1, and deliver nothing. Let n2 time out, and get the vote of n3. Write at n2, and deliver that to n3, followed by a heartbeat, which announces the commit. Let n3 time out, and get the vote of n2. Then deliver the AppendEntries of n3 to n1.',
    ],
    whySafe:
      'The follower rejects entries that do not continue its log. The leader steps back to where the logs agree, and overwrites the stale entry before it can be applied.',
    opening: n1Leads,
    solution: 't2-s1_x_1-cl-t1-s2_x_2-d23A-cl',
  },
  {
    name: 'own-term-commit',
    title: 'Committing only the current term',
    rule: 'Raft never commits log entries from previous terms by counting replicas.',
    section: '5.4.2',
    instead: 'Here, a leader commits any entry that a majority has.',
    goal: 'lost-write',
    hints: [
      'This is Figure 8 of the paper. A log whose last entry has a later term wins a vote, whatever the voter has.',
      'Give n1 and n3 different entries at index 1, in terms 1 and 2. Even when n1 has committed its entry in term 3, n3 can still be elected.',
      'Write at n1, and deliver nothing. Let n3 time out, and deliver both its RequestVotes. Write at n3, and deliver nothing. Let n1 time out, and deliver both its RequestVotes. Deliver its AppendEntries to n2 twice, which commits the old entry. Then let n3 time out, and get the vote of n2.',
    ],
    whySafe:
      'The old entry is not committed, and its client gets no reply, until an entry of the current term is on a majority too. Until then, it may be overwritten without harm.',
    opening: n1Leads,
    solution: 't3-s1_x_1-cl-t1-d12V-d12A-s3_x_2-d12A-k1-cl',
  },
  {
    name: 'random-timeouts',
    title: 'Random timeouts',
    rule: 'Raft uses randomized election timeouts to ensure that split votes are rare and that they are resolved quickly.',
    section: '5.2',
    instead: 'Here, every election timeout is exactly 200 ms.',
    goal: 'no-progress',
    hints: [
      'Killing the leader is not enough: the follower whose timer fires first wins. Compare the timers.',
      'Your steps take no time. Timers that restart before time runs again will fire together, in every term.',
      'Restart n3, so that its timer equals that of n2. Then kill n1, and let time run.',
    ],
    whySafe:
      'Each candidate draws a new timeout for each election. One of them soon times out well before the others, and gets their votes.',
    opening: `${n1Leads}-cl-d21AR-x13A`,
    solution: 'r3-k1-cl',
  },
];
