/** Planted bugs in membership changes, leadership transfers and the answers to admin commands. */

import { encodeConfiguration, isVoter } from '../../../../src/core/raft/configuration.ts';
import {
  type MembershipChange,
  proposeChange,
} from '../../../../src/core/raft/extensions/membership.ts';
import { sendTimeoutNow } from '../../../../src/core/raft/extensions/transfer.ts';
import {
  type AdminCommand,
  beforeLog,
  type Configuration,
  type LogIndex,
  type Message,
  type NodeId,
} from '../../../../src/core/raft/index.ts';
import { majority } from '../../../../src/core/raft/quorum.ts';
import { appendToOwnLog } from '../../../../src/core/raft/replication.ts';
import type { Effects, Input } from '../../../../src/core/replica/index.ts';
import { memberOf } from '../admin-request.ts';
import { HookedReplica, type Mutant, plant, under } from './mutant.ts';

/** A base class for mutants that use a configuration other than the latest in their log. */
class UsesOtherConfiguration extends HookedReplica {
  override handle(input: Input): void {
    const { state } = this;
    if (!Object.getOwnPropertyDescriptor(state, 'configuration')?.set) {
      const get = () => this.members();
      Object.defineProperty(state, 'configuration', { get, set: () => {}, configurable: true });
    }
    super.handle(input);
  }

  protected members(): Configuration {
    return this.raftState.log.configuration;
  }
}

/** Uses a configuration once it is committed rather than once it is in the log (4.1). */
class UsesCommittedConfiguration extends UsesOtherConfiguration {
  protected override members(): Configuration {
    const { log, commitIndex } = this.raftState;
    return log.baseAt(commitIndex).configuration;
  }
}

/** Keeps a configuration whose entry was removed from the log (4.1). */
class KeepsTheConfiguration extends UsesOtherConfiguration {
  #latest: Configuration | null = null;
  #index = 0;

  protected override members(): Configuration {
    const { configuration, configurationIndex } = this.raftState.log;
    if (configurationIndex >= this.#index) {
      this.#latest = configuration;
      this.#index = configurationIndex;
    }
    return this.#latest ?? configuration;
  }
}

/** Treats learners as voters (4.2.1). */
class TreatsLearnersAsVoters extends UsesOtherConfiguration {
  protected override members(): Configuration {
    const { voters, learners } = this.raftState.log.configuration;
    return { voters: [...voters, ...learners], learners: [] };
  }
}

/** A base class for mutants that change the membership as soon as the admin command arrives. */
class ChangesMembersImmediately extends HookedReplica {
  override handle(input: Input): void {
    super.handle(input);
    const { leadership } = this.state;
    if (input.type !== 'admin' || leadership === null) return;
    const change = changeOf(input.request.command);
    if (change) this.change(change);
  }

  protected change(_change: MembershipChange): void {}
}

function changeOf(command: AdminCommand): MembershipChange | null {
  const id = memberOf(command);
  if (id === null) return null;
  return { type: command.type === 'remove' ? 'remove' : 'addLearner', id };
}

/** Changes the membership before its no-op is committed (the erratum to 4.1). */
class ChangesBeforeItsNoop extends ChangesMembersImmediately {
  protected override change(change: MembershipChange): void {
    const { leadership } = this.state;
    if (!leadership) return;
    const { noopIndex } = leadership;
    Object.assign(leadership, { noopIndex: beforeLog });
    proposeChange(this.state, change);
    Object.assign(leadership, { noopIndex });
  }
}

/** Changes the membership before the previous change is committed (4.1). */
class ChangesTwice extends ChangesMembersImmediately {
  protected override change(change: MembershipChange): void {
    const { state } = this;
    const { commitIndex, log, leadership } = state;
    if (!leadership || commitIndex < leadership.noopIndex) return;
    state.commitIndex = log.lastIndex;
    proposeChange(state, change);
    state.commitIndex = commitIndex;
  }
}

/** Removes two voters or more with one entry. */
class RemovesTwo extends ChangesMembersImmediately {
  protected override change({ type, id }: MembershipChange): void {
    const { leadership, log, commitIndex, configuration } = this.state;
    const isReady = commitIndex >= log.configurationIndex && leadership;
    if (type !== 'remove' || !isReady || commitIndex < leadership.noopIndex) return;
    const [first, ...others] = configuration.voters.filter((voter) => voter !== id);
    const voters = others.length > 0 ? others : [first as NodeId];
    appendToOwnLog(this.state, 'configuration', encodeConfiguration({ voters, learners: [] }));
  }
}

/**
 * A base class for mutants that commit an entry once `enough()` of the `counted()` nodes hold it.
 */
class UsesWrongQuorum extends HookedReplica {
  protected override handleMessage(message: Message): void {
    super.handleMessage(message);
    if (message.type === 'AppendEntriesReply') this.#commit();
  }

  #commit(): void {
    const { leadership, log, durable, commitIndex, currentTerm } = this.state;
    if (!leadership) return;
    const indexes = this.counted().map((id) =>
      id === this.raftState.id ? durable.lastIndex : (leadership.progress.get(id)?.matchIndex ?? 0),
    );
    const reached = (indexes.sort((a, b) => b - a)[this.enough() - 1] ?? 0) as LogIndex;
    if (reached <= commitIndex || log.termAt(reached) !== currentTerm) return;
    this.state.commitIndex = reached;
  }

  protected counted(): readonly NodeId[] {
    return this.raftState.configuration.voters;
  }

  protected enough(): number {
    return majority(this.raftState.configuration.voters.length);
  }
}

class CountsLearners extends UsesWrongQuorum {
  protected override counted(): readonly NodeId[] {
    const { voters, learners } = this.raftState.configuration;
    return [...voters, ...learners];
  }
}

/** Counts its own disk although it is removing itself (4.2.2). */
class CountsItself extends UsesWrongQuorum {
  protected override counted(): readonly NodeId[] {
    const { configuration, id } = this.raftState;
    return isVoter(configuration, id) ? [] : [...configuration.voters, id];
  }
}

/** Counts the voters of the previous configuration. */
class CountsTheOldVoters extends UsesWrongQuorum {
  protected override counted(): readonly NodeId[] {
    return this.raftState.log.previousConfiguration?.voters ?? [];
  }

  protected override enough(): number {
    return majority(this.counted().length);
  }
}

/** Keeps leading after its removal is committed (4.2.2). */
class StaysLeader extends HookedReplica {
  override takeEffects(): Effects {
    const { leadership, log, configuration, id } = this.state;
    if (leadership && !isVoter(configuration, id)) {
      leadership.settledConfigurationIndex = log.configurationIndex;
    }
    return super.takeEffects();
  }
}

/** Sends TimeoutNow before the target has the whole log (3.10). */
class HandsOverEarly extends HookedReplica {
  override takeEffects(): Effects {
    const transfer = this.state.leadership?.transfer;
    if (transfer && !transfer.timeoutNowIsSent) {
      transfer.timeoutNowIsSent = true;
      sendTimeoutNow(this.state, transfer.target);
    }
    return super.takeEffects();
  }
}

/** Trusts its lease after it has sent TimeoutNow (3.10, 6.4.1). */
class KeepsTheLease extends HookedReplica {
  override takeEffects(): Effects {
    const { leadership } = this.state;
    if (leadership) leadership.mayBeDeposed = false;
    return super.takeEffects();
  }
}

/** Changes the voters without asking which of them are reachable. */
class ForcesEveryChange extends HookedReplica {
  override handle(input: Input): void {
    const request = input.type === 'admin' ? input.request : { command: {} };
    const { command } = request;
    Object.assign(request, { command: { ...command, force: true } });
    super.handle(input);
    Object.assign(request, { command });
  }
}

class ForgetsAdminAnswers extends HookedReplica {
  override takeEffects(): Effects {
    return { ...super.takeEffects(), adminAnswers: [] };
  }
}

/** Answers every admin command as done. */
class AnswersDone extends HookedReplica {
  override takeEffects(): Effects {
    const effects = super.takeEffects();
    const adminAnswers = effects.adminAnswers.map(({ request }) => {
      return { request, outcome: { type: 'done' } as const };
    });
    return { ...effects, adminAnswers };
  }
}

export const membershipMutants: readonly Mutant[] = [
  plant(
    'uses the committed configuration instead of the latest',
    UsesCommittedConfiguration,
    'configuration-in-force',
  ),
  plant(
    'keeps a configuration that was removed from its log',
    KeepsTheConfiguration,
    'configuration-in-force',
  ),
  plant('treats learners as voters', TreatsLearnersAsVoters, 'configuration-in-force'),
  plant(
    'changes the membership before its no-op is committed',
    ChangesBeforeItsNoop,
    'one-change-at-a-time',
  ),
  plant(
    'starts a membership change before the previous one is committed',
    ChangesTwice,
    'one-change-at-a-time',
  ),
  plant('removes two voters in one change', RemovesTwo, 'one-change-at-a-time'),
  plant('counts learners toward the commit majority', CountsLearners, 'quorum-durable'),
  plant(
    'counts itself toward the commit majority while it removes itself',
    CountsItself,
    'quorum-durable',
  ),
  under(
    ['depose', 'heal'],
    plant(
      'commits with a majority of the previous configuration',
      CountsTheOldVoters,
      'quorum-durable',
    ),
  ),
  plant('keeps leading after it is removed', StaysLeader, 'configuration-in-force'),
  plant('transfers leadership to a node that lacks entries', HandsOverEarly, 'valid-messages'),
  under(
    ['transferAndCut', 'heal'],
    plant('keeps its lease during a transfer', KeepsTheLease, 'lease-reads'),
  ),
  plant(
    'changes the voters without checking that a majority is reachable',
    ForcesEveryChange,
    'reachable-majority',
  ),
  plant('never answers an admin command', ForgetsAdminAnswers, 'bounds'),
  plant('reports success for every admin command', AnswersDone, 'true-admin-answers'),
];
