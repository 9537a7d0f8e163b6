/**
 * Finds a step that some continuation of the run would turn into a broken guarantee. The search usually finds that
 * continuation, unless the node evades it. Unlike the rules of Figure 2, these checks compare the states of all nodes, so
 * they hold for any design, and no field of a message can fool them.
 */

import type { LabEntry } from '../../cluster/protocol.ts';
import type { LabNodeState, LabTurn, WaitingMessage } from '../../cluster/state.ts';
import { isSameLabEntry, labCommandText, mayVoteFor } from '../../judge/entries.ts';
import { servedClients } from '../../judge/safety-judge.ts';
import type { Finding } from './evasion-rules.ts';

/** For each node in order, the number of its latest turn of which a node has had word, directly or through others. */
type Word = readonly number[];

export class UnsafeSteps {
  readonly #ids: readonly string[];
  readonly #nodes: number;
  readonly #logs = new Map<string, readonly LabEntry[]>();
  #committedTo = 0;
  /** The turn that sent each message, and the word that its node had by then. */
  readonly #origins = new Map<object, { readonly turn: LabTurn; readonly word: Word }>();
  readonly #words = new Map<string, Word>();
  /** The first request of each client. */
  readonly #requests = new Map<string, { readonly text: string; readonly number: number }>();
  /** The voters of each candidate and term, in the state in which they voted. */
  readonly #voters = new Map<string, Map<string, LabNodeState>>();

  constructor(ids: readonly string[]) {
    this.#ids = ids;
    this.#nodes = ids.length;
  }

  /** Call this for each turn in order. `message` is what the turn's step took from the network. */
  check(turn: LabTurn, message: WaitingMessage | null): Finding | null {
    this.#record(turn, message);
    const finding = this.#unfitLeader(turn) ?? this.#earlyCommit(turn) ?? this.#earlyAnswer(turn);
    this.#committedTo = Math.max(this.#committedTo, turn.after.commitIndex);
    return finding;
  }

  #record(turn: LabTurn, message: WaitingMessage | null): void {
    const { number, input, sent, before, after } = turn;
    const { src, dest, body } = input;
    // A message that was cut short arrives as a new object.
    const origin = this.#origins.get(message?.dest === dest ? message.body : body);
    const known = this.#words.get(dest);
    const word = this.#ids.map((id, at) =>
      id === dest ? number : Math.max(known?.[at] ?? 0, origin?.word[at] ?? 0),
    );
    this.#words.set(dest, word);
    for (const { body: own } of sent) this.#origins.set(own, { turn, word });
    this.#logs.set(dest, after.log);
    if (body.type === 'ClientRequest' && !this.#requests.has(src))
      this.#requests.set(src, { text: labCommandText(body.command), number });
    if (!origin || body.type !== 'RequestVoteReply' || !body.voteGranted) return;
    // A voter's log may grow between its vote and a repetition of it.
    const voters = this.#votersOf(before);
    if (!voters.has(src)) voters.set(src, origin.turn.after);
  }

  #votersOf({ id, currentTerm }: LabNodeState): Map<string, LabNodeState> {
    const voters = this.#voters.get(`${id} ${currentTerm}`) ?? new Map<string, LabNodeState>();
    this.#voters.set(`${id} ${currentTerm}`, voters);
    return voters;
  }

  #unfitLeader({ before, after }: LabTurn): Finding | null {
    if (after.role !== 'leader' || before.role === 'leader') return null;
    const voters = [...this.#votersOf(after).values()];
    const ahead = voters.filter((voter) => !mayVoteFor(voter, before));
    if (!ahead[0] || 2 * (1 + voters.length - ahead.length) > this.#nodes) return null;
    return {
      violation: `won term ${after.currentTerm} only with the vote of ${ahead[0].id}, whose log was more up to date than its own`,
      rule: 'A node votes only for a candidate whose log is at least as up to date as its own. Otherwise a leader may lack a committed entry. §5.4.1',
    };
  }

  /** Half of the nodes block any election without the entry, provided that no log can end in a term between theirs and the leader's. */
  #earlyCommit({ after: { role, currentTerm, log, commitIndex } }: LabTurn): Finding | null {
    if (role !== 'leader' || commitIndex <= this.#committedTo) return null;
    const copiesAt = (at: number) =>
      [...this.#logs.values()].filter((other) => isSameLabEntry(other[at], log[at])).length;
    const guardAt = log.findIndex(
      ({ term }, at) => at >= commitIndex - 1 && term >= currentTerm - 1,
    );
    const isGuarded = guardAt >= 0 && 2 * copiesAt(guardAt) >= this.#nodes;
    if (isGuarded || copiesAt(commitIndex - 1) === this.#nodes) return null;
    return {
      violation: `committed index ${commitIndex} in term ${currentTerm}, although no entry of that term, from there on, was on a majority`,
      rule: 'A leader commits an entry once a majority has it, or a later one, from the term of that leader. Until then, another leader may overwrite it (Figure 8). §5.4.2',
    };
  }

  #earlyAnswer(turn: LabTurn): Finding | null {
    const heard = this.#words.get(turn.after.id) ?? [];
    for (const client of servedClients(turn)) {
      const request = this.#requests.get(client);
      if (!request || 2 * heard.filter((number) => number >= request.number).length >= this.#nodes)
        continue;
      return {
        violation: `answered ${request.text} with ok before it had word from a majority since that request`,
        rule: 'A node may have been cut off without knowing it. So it answers a client only after a majority has taken part since the request arrived. §8',
      };
    }
    return null;
  }
}
