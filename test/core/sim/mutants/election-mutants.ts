/** Planted bugs in elections, votes and terms. */

import { type Message, nodeId, noTerm, type Term } from '../../../../src/core/raft/index.ts';
import type { OutgoingMessage } from '../../../../src/core/raft/state.ts';
import type { Effects, Input } from '../../../../src/core/replica/index.ts';
import { HookedReplica, type Mutant, plant } from './mutant.ts';

/** Forgets its vote in the middle of a term. */
class VotesAgain extends HookedReplica {
  protected override handleMessage(message: Message): void {
    if (message.type === 'RequestVote' && this.raftState.role === 'follower')
      this.state.votedFor = null;
    super.handleMessage(message);
  }
}

/** Grants its vote to every candidate that asks. */
class GrantsEveryVote extends HookedReplica {
  protected override sent(message: Message): Message[] {
    return [message.type === 'RequestVoteReply' ? { ...message, voteGranted: true } : message];
  }
}

/** Votes without comparing logs (3.6.1). */
class VotesForAnyLog extends HookedReplica {
  protected override handleMessage(message: Message): void {
    const asks = message.type === 'RequestVote' || message.type === 'PreVote';
    super.handleMessage(asks ? { ...message, lastLogTerm: 1e6 as Term } : message);
  }
}

/** Becomes leader once its own vote is stored, whatever the others answer. */
class NeedsNoVotes extends HookedReplica {
  override handle(input: Input): void {
    super.handle(input);
    const { role, id: to, currentTerm: term, configuration } = this.raftState;
    if (role !== 'candidate' || input.type !== 'persisted') return;
    for (const from of configuration.voters) {
      const message = { type: 'RequestVoteReply', from, to, term, voteGranted: true } as const;
      if (from !== to) super.handleMessage(message);
    }
  }
}

/** Lowers its term at each tick. */
class LowersItsTerm extends HookedReplica {
  override handle(input: Input): void {
    super.handle(input);
    const { state } = this;
    if (input.type === 'tick' && state.role === 'follower' && state.currentTerm > noTerm) {
      state.currentTerm = (state.currentTerm - 1) as Term;
    }
  }
}

/** Campaigns without sending RequestVote. */
class AsksForNoVotes extends HookedReplica {
  protected override sent(message: Message): Message[] {
    return message.type === 'RequestVote' ? [] : [message];
  }
}

/** Sends a term that it has not reached. */
class SendsUnstoredTerm extends HookedReplica {
  protected override sent(message: Message): Message[] {
    return [{ ...message, term: (message.term + 1) as Term }];
  }
}

/** Sends messages in the name of another node. */
class LiesAboutItsName extends HookedReplica {
  override takeEffects(): Effects {
    const effects = super.takeEffects();
    const messages = effects.messages.map((message) => ({ ...message, from: nodeId('n99') }));
    return { ...effects, messages };
  }
}

/** Sends a vote before it is written: after a crash it could vote again (3.8). */
class VotesBeforeWriting extends HookedReplica {
  override takeEffects(): Effects {
    const isVote = ({ message }: OutgoingMessage) =>
      message.type === 'RequestVoteReply' && message.voteGranted;
    const { outbox } = this.state;
    const votes = outbox.filter(isVote).map(({ message }) => message);
    outbox.splice(0, outbox.length, ...outbox.filter((outgoing) => !isVote(outgoing)));
    const effects = super.takeEffects();
    return { ...effects, messages: [...votes, ...effects.messages] };
  }
}

/** Counts the votes of an earlier campaign (3.4). */
class CountsOldVotes extends HookedReplica {
  protected override handleMessage(message: Message): void {
    const isVote = message.type === 'RequestVoteReply' && message.voteGranted;
    const { currentTerm } = this.state;
    super.handleMessage(isVote ? { ...message, term: currentTerm } : message);
  }
}

export const electionMutants: readonly Mutant[] = [
  plant('votes twice in a term', VotesAgain, 'one-vote-per-term'),
  plant('grants every vote', GrantsEveryVote, 'durable-before-sent'),
  plant(
    "votes without checking that the candidate's log is up to date",
    VotesForAnyLog,
    'leader-completeness',
  ),
  plant(
    'leads without a majority of votes',
    NeedsNoVotes,
    'election-safety',
    'leader-completeness',
  ),
  plant('sends a vote before persisting it', VotesBeforeWriting, 'durable-before-sent'),
  plant('counts the votes of an earlier term', CountsOldVotes, 'election-safety'),
  plant('lowers its term', LowersItsTerm, 'monotonic'),
  plant('campaigns without requesting votes', AsksForNoVotes, 'convergence'),
  plant('sends a term that it has not stored', SendsUnstoredTerm, 'durable-before-sent'),
  plant('sends messages in the name of another node', LiesAboutItsName, 'valid-messages'),
];
