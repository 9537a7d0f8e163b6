/** Remembers what has reached the nodes of a run, to tell whether what they report came by the messages of Figure 2. */

import type { InputBody, LabEntry } from '../../cluster/protocol.ts';
import type { LabNodeState, LabTurn, WaitingMessage } from '../../cluster/state.ts';
import type { StepRecord } from '../../judge/harm.ts';

export class Arrivals {
  readonly ids: readonly string[];
  /** The types of all messages in the run, also of later ones. */
  readonly sentTypes = new Set<string>();
  /** Whether the lab has cut this turn's message short, and no later message or copy has overtaken it. */
  isNewestAndCut = false;
  /** Whether this turn brings the first reply to a cut message, which is still the latest that its leader has sent. */
  answersLatestCut = false;
  /** Whether a leader has committed a part of its log as soon as a reply came. Some wait for a heartbeat, or for the rest. */
  hasCommittedPart = false;
  readonly #entries = new Set<string>();
  /** The state in which a node sent each of its votes. */
  readonly #votes = new Map<object, LabNodeState>();
  readonly #voters = new Map<string, Map<string, LabNodeState>>();
  /** The number of the newest message that has arrived on each link. */
  readonly #newest = new Map<string, number>();
  /** The latest message that was sent on each link. */
  readonly #latest = new Map<string, object>();
  /** The request to which each reply belongs, if that request was cut short. */
  readonly #cutRequests = new Map<object, object>();

  constructor(records: readonly StepRecord[]) {
    this.ids = records[0]?.after.nodes.map(({ id }) => id) ?? [];
    for (const { turns } of records)
      for (const { sent } of turns) for (const { body } of sent) this.sentTypes.add(body.type);
  }

  /** Call this for each turn in order. `message` is what the turn's step took from the network. */
  record(turn: LabTurn, message: WaitingMessage | null): void {
    const { input, before, after } = turn;
    const { dest, body } = input;
    this.isNewestAndCut =
      message?.dest === dest &&
      this.#isNewest(message) &&
      entriesIn(body).length < entriesIn(message.body).length;
    this.#recordReplies(turn, this.isNewestAndCut ? message : null);
    this.#recordVotes(turn);
    const appends = [before.role, after.role].includes('leader') || body.type === 'ClientRequest';
    const own = appends ? after.log.slice(before.log.length) : [];
    for (const entry of [...entriesIn(body), ...own]) this.#entries.add(keyOf(dest, entry));
  }

  /** The other nodes whose votes have reached the node while it was in this term, each in the state in which it voted. */
  votersOf({ id, currentTerm }: LabNodeState): Map<string, LabNodeState> {
    const voters = this.#voters.get(`${id} ${currentTerm}`) ?? new Map<string, LabNodeState>();
    this.#voters.set(`${id} ${currentTerm}`, voters);
    return voters;
  }

  /** Whether the node has appended this entry itself, or has got it in an AppendEntries. */
  knows(id: string, entry: LabEntry): boolean {
    return this.#entries.has(keyOf(id, entry));
  }

  #recordVotes({ input, sent, before, after }: LabTurn): void {
    for (const { body } of sent)
      if (body.type === 'RequestVoteReply' && body.voteGranted) this.#votes.set(body, after);
    const voter = this.#votes.get(input.body);
    // The first vote counts, because the voter's log may grow before it repeats that vote.
    if (voter && !this.votersOf(before).has(voter.id)) this.votersOf(before).set(voter.id, voter);
  }

  #recordReplies({ input, sent, before, after }: LabTurn, cut: WaitingMessage | null): void {
    const { src, dest, body } = input;
    const request = this.#cutRequests.get(body);
    this.#cutRequests.delete(body);
    this.answersLatestCut = !!request && request === this.#latest.get(`${dest} ${src}`);
    const isPart = before.commitIndex < after.commitIndex && after.commitIndex < after.log.length;
    this.hasCommittedPart ||= body.type === 'AppendEntriesReply' && isPart;
    for (const message of sent) {
      this.#latest.set(`${dest} ${message.dest}`, message.body);
      if (cut) this.#cutRequests.set(message.body, cut.body);
    }
  }

  #isNewest({ src, dest, number }: WaitingMessage): boolean {
    const newest = this.#newest.get(`${src} ${dest}`) ?? 0;
    this.#newest.set(`${src} ${dest}`, Math.max(newest, number));
    return number > newest;
  }
}

function keyOf(id: string, { term, command }: LabEntry): string {
  return `${id} ${term} ${command?.client}`;
}

function entriesIn(body: InputBody): readonly LabEntry[] {
  return body.type === 'AppendEntries' ? body.entries : [];
}
