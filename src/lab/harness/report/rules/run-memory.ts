/** What the rules need to know about a run beyond one turn: its past, and which nodes will lose their memory. */

import type { Envelope, LabCommand, PeerBody } from '../../cluster/protocol.js';
import type { LabTurn } from '../../cluster/state.js';

export class RunMemory {
  readonly majority: number;
  /** The number of the last turn in which each node was started. */
  readonly #lastStarts = new Map<string, number>();
  readonly #timeouts = new Set<number>();
  readonly #commands = new Map<string, LabCommand>();
  /** These are keyed by node and term. */
  readonly #votesGiven = new Map<string, string>();
  readonly #votesGot = new Map<string, Set<string>>();
  readonly #copies = new Map<string, Map<string, number>>();
  readonly #refusals = new Map<string, number>();
  /** For each successful reply, how far the logs really matched. */
  readonly #matches = new Map<object, number>();

  constructor(nodes: number, turns: readonly LabTurn[]) {
    this.majority = Math.floor(nodes / 2) + 1;
    for (const { input, number, after } of turns) {
      if (input.body.type === 'Init') this.#lastStarts.set(input.dest, number);
      if (after.electionTimerMs !== null) this.#timeouts.add(after.electionTimerMs);
    }
  }

  /** Takes what a node learns from its input. Call it before the checks of the turn. */
  hear({ input: { src, dest, body } }: LabTurn): void {
    if (body.type === 'ClientRequest') this.#commands.set(src, body.command);
    else if ('term' in body) this.#hearPeer({ src, dest, body });
  }

  #hearPeer({ src, dest, body }: Envelope<PeerBody>): void {
    if (body.type === 'RequestVoteReply' && body.voteGranted) {
      const key = `${dest} ${body.term}`;
      this.#votesGot.set(key, (this.#votesGot.get(key) ?? new Set<string>()).add(src));
    }
    if (body.type === 'AppendEntriesReply' && body.success) {
      const key = `${dest} ${body.term}`;
      const copies = this.#copies.get(key) ?? new Map<string, number>();
      copies.set(src, Math.max(copies.get(src) ?? 0, this.#matches.get(body) ?? 0));
      this.#copies.set(key, copies);
    }
  }

  /** Takes what it says. Call it after the checks. */
  keep({ input: { body: request }, sent }: LabTurn): void {
    for (const { src, dest, body } of sent) {
      if (body.type === 'RequestVote') this.#votesGiven.set(`${src} ${body.term}`, src);
      if (body.type === 'RequestVoteReply' && body.voteGranted) {
        this.#votesGiven.set(`${src} ${body.term}`, dest);
      }
      if (body.type !== 'AppendEntriesReply' || request.type !== 'AppendEntries') continue;
      const key = `${src} ${request.term} ${request.prevLogIndex}`;
      if (body.success) this.#matches.set(body, request.prevLogIndex + request.entries.length);
      else this.#refusals.set(key, (this.#refusals.get(key) ?? 0) + 1);
    }
  }

  restartsAfter({ input, number }: LabTurn): boolean {
    return (this.#lastStarts.get(input.dest) ?? 0) > number;
  }

  /** The only length that any election timer had in the run, if there was only one. */
  get onlyTimeoutMs(): number | null {
    return this.#timeouts.size === 1 ? ([...this.#timeouts][0] ?? null) : null;
  }

  commandOf(client: string): LabCommand | null {
    return this.#commands.get(client) ?? null;
  }

  voteOf(node: string, term: number): string | null {
    return this.#votesGiven.get(`${node} ${term}`) ?? null;
  }

  /** Itself included. */
  votersOf(node: string, term: number): string[] {
    return [node, ...(this.#votesGot.get(`${node} ${term}`) ?? [])].sort();
  }

  /** The leader, and the followers that have confirmed the index to it in this term. */
  holdersOf(leader: string, term: number, index: number): string[] {
    const copies = [...(this.#copies.get(`${leader} ${term}`) ?? [])];
    return [leader, ...copies.flatMap(([id, match]) => (match >= index ? id : []))].sort();
  }

  refusalsBy(follower: string, term: number, prevLogIndex: number): number {
    return this.#refusals.get(`${follower} ${term} ${prevLogIndex}`) ?? 0;
  }
}
