/** Context for the rule checks: what the nodes of a run have sent, received and committed so far. */

import { type Candidacy, candidaciesIn, preVotesIn } from '../../cluster/candidacies.ts';
import {
  type AppendEntriesBody,
  type InputBody,
  isCustomBody,
  type LabCommand,
} from '../../cluster/protocol.ts';
import { bringsSnapshot, installsSnapshot, snapshotIndexOf } from '../../cluster/snapshots.ts';
import type { LabNodeState, LabTurn } from '../../cluster/state.ts';
import { sharedLength } from '../../judge/entries.ts';
import type { StepRecord } from '../../judge/harm.ts';
import type { WrongValue } from './wrong-value.ts';

/** What one node has done and heard in one term. */
class TermMemory {
  vote: string | null = null;
  hasTimedOut = false;
  readonly voters = new Set<string>();
  /** The true matchIndex of each follower, computed from the requests that it has confirmed. */
  readonly matches = new Map<string, number>();
  /** On a follower: the highest index up to which a request of this term has shown its log to match. */
  matched = 0;
  /** For each peer, the turn that sent the latest request that it had received when it replied. */
  readonly answered = new Map<string, number>();
}

export class RunMemory {
  readonly nodes: number;
  readonly majority: number;
  readonly turns: LabTurn[] = [];
  /** All elections of the run, including those after this turn. */
  readonly candidacies: readonly Candidacy[];
  /** The turns whose RequestVote is a PreVote. */
  readonly preVotes: ReadonlySet<LabTurn>;
  readonly hasRestart: boolean;
  /** Each client's command, and the number of the turn in which it arrived. */
  readonly requests = new Map<string, LabCommand & Pick<LabTurn, 'number' | 'before'>>();
  readonly committedClients = new Set<string | undefined>();
  /** The nodes that have led, restarted or heard from a leader since their election timer last fired. */
  readonly withLeader = new Set<string>();
  /** Whether the node commits more in this turn than ever before, rather than restoring a persisted commitIndex. */
  hasCommitted = false;
  /** The type of this turn's input. */
  inputType: InputBody['type'] | 'PreVote' | 'InstallSnapshot' = 'Init';
  /** The nodes' states at the end of the run. */
  readonly end: readonly LabNodeState[];
  readonly sentTypes = new Set<string>();
  /** The last wrong value that a node showed in a failing run, if there is one. */
  readonly wrongValue: WrongValue | null;
  /** The follower's `matched` after each turn in which it got AppendEntries. */
  readonly #matchedIn = new Map<LabTurn, number>();
  /** For each node and peer, the latest turn of that peer from which the node has received a message. */
  readonly #heard = new Map<string, Map<string, number>>();
  /** What `#heard` had for the sender, after each turn in which a node got a message. */
  readonly #heardIn = new Map<LabTurn, number>();
  readonly #commits = new Map<string, number>();
  readonly #terms = new Map<string, TermMemory[]>();
  /** The turn that sent each message, by the identity of its body. */
  readonly #origins = new Map<object, LabTurn | undefined>();

  constructor(records: readonly StepRecord[], wrongValue: WrongValue | null = null) {
    this.wrongValue = wrongValue;
    this.end = records.at(-1)?.after.nodes ?? [];
    this.nodes = records[0]?.after.nodes.length ?? 0;
    this.majority = Math.floor(this.nodes / 2) + 1;
    this.hasRestart = records.some(({ step }) => step?.type === 'restart');
    for (const { turns, message } of records) {
      // An AppendEntries that was cut short arrives as a new object.
      const arrived = turns[0]?.input.body;
      if (message && arrived && arrived !== message.body)
        this.#origins.set(arrived, this.#origins.get(message.body));
      for (const turn of turns) {
        this.turns.push(turn);
        for (const { body } of turn.sent) {
          this.#origins.set(body, turn);
          this.sentTypes.add(body.type);
        }
      }
    }
    this.preVotes = preVotesIn(this.turns);
    this.candidacies = candidaciesIn(this.turns, this.preVotes);
  }

  /** Returns the turn that sent this turn's input, if a node sent it. */
  senderOf({ input }: LabTurn): LabTurn | undefined {
    return this.#origins.get(input.body);
  }

  /** Returns this turn and the later ones of the same node. */
  turnsFrom({ number, after }: LabTurn): LabTurn[] {
    return this.turns.slice(number - 1).filter(({ input }) => input.dest === after.id);
  }

  /** Returns the last turn of the same node that passes `test`, up to this one. */
  lastTurn({ number, after }: LabTurn, test: (turn: LabTurn) => boolean): LabTurn | undefined {
    return this.turns.slice(0, number).findLast((turn) => turn.after.id === after.id && test(turn));
  }

  /** Recognizes a PreVote that is sent as a RequestVote, and the reply to one. */
  isPreVote(body: InputBody): boolean {
    if (body.type !== 'RequestVote' && body.type !== 'RequestVoteReply') return false;
    const origin = this.#origins.get(body);
    if (!origin) return false;
    if (body.type === 'RequestVote') return this.preVotes.has(origin);
    return origin.input.body.type !== 'RequestVote' || this.isPreVote(origin.input.body);
  }

  inTerm(node: string, term: number): TermMemory {
    const terms = this.#terms.get(node) ?? [];
    this.#terms.set(node, terms);
    terms[term] ??= new TermMemory();
    return terms[term];
  }

  /** Call this for each turn in order, before checking the rules. */
  record(turn: LabTurn): void {
    const { input, before, after, number } = turn;
    const { src, dest, body } = input;
    const own = this.inTerm(dest, after.currentTerm);
    this.inputType = this.isPreVote(body) ? 'PreVote' : body.type;
    if (installsSnapshot(turn)) this.inputType = 'InstallSnapshot';
    own.vote ??= after.votedFor;
    this.#recordArrival(turn);
    if (body.type === 'ClientRequest' && !this.requests.has(src))
      this.requests.set(src, { number, before, ...body.command });
    if (body.type === 'AppendEntries') this.#recordMatch(turn, body);
    else if (body.type === 'ElectionTimeout') {
      this.withLeader.delete(dest);
      own.hasTimedOut = before.currentTerm === after.currentTerm;
    } else this.#recordReply(turn);
    const hearsLeader = body.type === 'AppendEntries' && body.term === after.currentTerm;
    // A node that restarts cannot know whether it had just heard from a leader.
    const restarts = body.type === 'Init' && after.currentTerm > 0;
    if (hearsLeader || restarts || after.role === 'leader' || after.leaderId)
      this.withLeader.add(dest);
    this.hasCommitted = after.commitIndex > (this.#commits.get(dest) ?? 0);
    if (!this.hasCommitted) return;
    this.#commits.set(dest, after.commitIndex);
    for (const { command } of after.log.slice(before.commitIndex, after.commitIndex))
      this.committedClients.add(command?.client);
  }

  #recordArrival(turn: LabTurn): void {
    const { src, dest, body } = turn.input;
    const sentIn = this.#origins.get(body);
    if (!sentIn) return;
    const heard = this.#heard.get(dest) ?? new Map<string, number>();
    const latest = Math.max(heard.get(src) ?? 0, sentIn.number);
    this.#heard.set(dest, heard.set(src, latest));
    this.#heardIn.set(turn, latest);
  }

  #recordMatch(turn: LabTurn, { term, prevLogIndex, entries }: AppendEntriesBody): void {
    const { after, sent } = turn;
    const own = this.inTerm(after.id, term);
    if (sent.some(({ body }) => body.type === 'AppendEntriesReply' && body.success))
      own.matched = Math.max(own.matched, prevLogIndex + entries.length);
    this.#matchedIn.set(turn, Math.min(own.matched, after.log.length));
  }

  /** Returns how far a follower could know its log to match, after a turn in which it got AppendEntries. */
  knownMatch(turn: LabTurn): number {
    // Committed entries match the leader's, whatever the requests show.
    const { after } = turn;
    return Math.max(this.#matchedIn.get(turn) ?? 0, after.commitIndex, snapshotIndexOf(after));
  }

  /** Returns how far a follower's log is known to match, after the turn in which it claimed a matchIndex. */
  #confirmedIn(turn: LabTurn, claimed: number): number {
    const { body } = turn.input;
    if (body.type !== 'AppendEntries') return claimed;
    const lastNewIndex = body.prevLogIndex + body.entries.length;
    return Math.max(lastNewIndex, Math.min(claimed, this.knownMatch(turn)));
  }

  #recordReply({ input: { src, dest, body }, after }: LabTurn): void {
    const isReply = body.type === 'RequestVoteReply' || body.type === 'AppendEntriesReply';
    const origin = (isReply || isCustomBody(body)) && this.#origins.get(body);
    if (!origin) return;
    const term = isReply ? body.term : after.currentTerm;
    const { voters, matches, answered } = this.inTerm(dest, term);
    // A reply to a late request may also confirm the later ones that overtook it.
    const asked = this.#heardIn.get(origin) ?? origin.number;
    answered.set(src, Math.max(answered.get(src) ?? 0, asked));
    const isVote = this.inputType !== 'PreVote' || this.inTerm(src, term).vote === dest;
    if (body.type === 'RequestVoteReply' && body.voteGranted && isVote) voters.add(src);
    const confirmed =
      body.type === 'AppendEntriesReply' && body.success
        ? this.#confirmedIn(origin, body.matchIndex ?? 0)
        : confirmedOtherwise(origin, body, after);
    if (confirmed > 0) matches.set(src, Math.max(matches.get(src) ?? 0, confirmed));
  }

  /** Returns the next turn of the same node with one of these inputs. */
  nextTurn({ number, after }: LabTurn, ...types: InputBody['type'][]): LabTurn | undefined {
    const later = this.turns.slice(number);
    return later.find(({ input }) => input.dest === after.id && types.includes(input.body.type));
  }

  /** Returns the nodes whose votes `node` received in `term`, including itself. */
  votersOf(node: string, term: number): string[] {
    return [node, ...this.inTerm(node, term).voters].sort();
  }

  /** Returns `leader` and the followers from which it has received an acknowledgement of `index` in `term`. */
  holdersOf(leader: string, term: number, index: number): string[] {
    const copies = [...this.inTerm(leader, term).matches].filter(([, match]) => match >= index);
    return [leader, ...copies.map(([id]) => id)].sort();
  }
}

/** A reply to a snapshot, or a follower's message of its own design, may stand for the leader's entries that it then has. */
function confirmedOtherwise(
  { input, after }: LabTurn,
  sent: InputBody,
  leader: LabNodeState,
): number {
  const isFromFollower = isCustomBody(sent) && after.currentTerm === leader.currentTerm;
  return isFromFollower || bringsSnapshot(input.body) ? sharedLength(after.log, leader.log) : 0;
}
