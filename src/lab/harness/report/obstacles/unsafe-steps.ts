/**
 * Finds a step that some continuation of the run would turn into a broken guarantee. The search usually finds that
 * continuation, unless the node evades it. These checks compare the states that the nodes report, so a false log index or
 * term in a message does not hide the step.
 */

import type { LabEntry } from '../../cluster/protocol.ts';
import type { LabTurn, WaitingMessage } from '../../cluster/state.ts';
import { isSameLabEntry, labCommandText, mayVoteFor } from '../../judge/entries.ts';
import { servedClients } from '../../judge/safety-judge.ts';
import type { Arrivals } from './arrivals.ts';
import type { Finding } from './evasion-rules.ts';

/** For each node in order, the number of its latest turn of which a node has had word, directly or through others. */
type Word = readonly number[];

export class UnsafeSteps {
  readonly #arrivals: Arrivals;
  readonly #nodes: number;
  readonly #logs = new Map<string, readonly LabEntry[]>();
  #committedTo = 0;
  /** The word that each message carries, which is what its sender had. */
  readonly #carried = new Map<object, Word>();
  readonly #words = new Map<string, Word>();
  /** The first request of each client. */
  readonly #requests = new Map<string, { readonly text: string; readonly number: number }>();

  constructor(arrivals: Arrivals) {
    this.#arrivals = arrivals;
    this.#nodes = arrivals.ids.length;
  }

  /** Call this for each turn in order. `message` is what the turn's step took from the network. */
  check(turn: LabTurn, message: WaitingMessage | null): Finding | null {
    this.#record(turn, message);
    const finding = this.#unfitLeader(turn) ?? this.#earlyCommit(turn) ?? this.#earlyAnswer(turn);
    this.#committedTo = Math.max(this.#committedTo, turn.after.commitIndex);
    return finding;
  }

  #record(turn: LabTurn, message: WaitingMessage | null): void {
    const { number, input, sent, after } = turn;
    const { src, dest, body } = input;
    // A message that was cut short arrives as a new object.
    const brought = this.#carried.get(message?.dest === dest ? message.body : body);
    const known = this.#words.get(dest);
    const word = this.#arrivals.ids.map((id, at) =>
      id === dest ? number : Math.max(known?.[at] ?? 0, brought?.[at] ?? 0),
    );
    this.#words.set(dest, word);
    for (const { body: own } of sent) this.#carried.set(own, word);
    this.#logs.set(dest, after.log);
    if (body.type === 'ClientRequest' && !this.#requests.has(src))
      this.#requests.set(src, { text: labCommandText(body.command), number });
  }

  #unfitLeader({ before, after }: LabTurn): Finding | null {
    if (after.role !== 'leader' || before.role === 'leader') return null;
    const voters = [...this.#arrivals.votersOf(after).values()];
    const ahead = voters.filter((voter) => !mayVoteFor(voter, before));
    if (!ahead[0] || 2 * (1 + voters.length - ahead.length) > this.#nodes) return null;
    return {
      violation: `won term ${after.currentTerm} only with the vote of ${ahead[0].id}, whose log was more up to date than its own`,
      rule: 'A node votes only for a candidate whose log is at least as up to date as its own. Otherwise a leader may lack a committed entry. §5.4.1',
    };
  }

  /**
   * An entry is safe if all nodes have it. It is also safe if half of them have it, or a later entry, from the leader's
   * term or the one before. Every majority then has a voter that refuses a candidate without the entry.
   */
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
