/** Infers which Raft messages caused each cluster event. They cannot be looked up, as old messages are not kept. */

import type { ClusterEvent } from '../../core/control/index.ts';

export interface CausingMessage {
  readonly name: string;
  readonly from: string;
  /** The sender's event that triggered the message, such as `becameCandidate`. Absent when it is unknown. */
  readonly sentAt?: ClusterEvent | undefined;
  readonly term: number | undefined;
  readonly isRefused?: boolean;
}

/**
 * Events that may reconnect a node. It may then hear from a leader that was elected long ago, so that message must not
 * be shown as sent at the time of the election.
 */
const reconnections: ReadonlySet<string> = new Set(['linkChanged', 'started', 'restarted']);

export class MessageCauses {
  /** The latest event per type, node and term. For example, `becameCandidate` tells when a RequestVote was sent. */
  readonly #sendings = new Map<string, ClusterEvent>();

  /** Returns the messages that caused `event`. Must be called with every event, in order. */
  take(event: ClusterEvent): CausingMessage[] {
    if (reconnections.has(event.event)) {
      for (const [key, sending] of this.#sendings) {
        if (sending.event === 'becameLeader') this.#sendings.delete(key);
      }
    }
    const messages = this.#messagesTo(event);
    this.#sendings.set(`${event.event} ${event.node} ${event.term}`, event);
    return messages;
  }

  #messagesTo({ event, node, term, candidate, leader, reason }: ClusterEvent): CausingMessage[] {
    const sent = (name: string, from: string, at: ClusterEvent['event']): CausingMessage => {
      return { name, from, term, sentAt: this.#sendings.get(`${at} ${from} ${term}`) };
    };
    if (candidate) {
      const isRefused = event !== 'votedFor';
      const isPreVote = event === 'preVoteRefused';
      const message = isPreVote
        ? { ...sent('PreVote', candidate, 'becamePreCandidate'), term: undefined }
        : sent('RequestVote', candidate, 'becameCandidate');
      return [{ ...message, isRefused }];
    }
    if (reason?.type === 'majority') {
      const voters = reason.granted.filter((voter) => voter !== node);
      return voters.map((voter) => sent('vote', voter, 'votedFor'));
    }
    if (event === 'steppedDown' && reason?.type === 'higherTerm') {
      return [{ name: `term ${reason.term}`, from: reason.from, term: reason.term }];
    }
    if (!leader) return [];
    const name = event === 'snapshotInstalled' ? 'InstallSnapshot' : 'AppendEntries';
    return [sent(name, leader, 'becameLeader')];
  }
}
