/** Planted bugs in taking, sending and installing snapshots. */

import { crc32cOfString } from '../../../../src/core/base/crc.ts';
import { StateMachine } from '../../../../src/core/kv/index.ts';
import { Sessions } from '../../../../src/core/kv/machine/sessions.ts';
import type {
  InstallSnapshot,
  LogBase,
  LogIndex,
  Message,
  SnapshotInstall,
} from '../../../../src/core/raft/index.ts';
import type { Effects, Input } from '../../../../src/core/replica/index.ts';
import { noMembers } from '../../../../src/engines/world/virtual-node.ts';
import { entriesOf } from '../../kv/content.ts';
import { copyOf } from '../checkers/machine-copy.ts';
import { HookedReplica, type Mutant, plant, plantAtStart, startingAt } from './mutant.ts';

function withoutSessions(machine: StateMachine): StateMachine {
  return new StateMachine(copyOf(machine).keyspace, new Sessions());
}

/** Returns the state machine with a higher limit on sessions than the other nodes have, as a different release might. */
function withMoreSessions(machine: StateMachine): StateMachine {
  const sessions = new Sessions(machine.sessions.countMax + 1);
  for (const session of machine.sessions.values()) sessions.recordUse(session);
  return new StateMachine(machine.keyspace, sessions, machine.parts);
}

function withoutParts(machine: StateMachine): StateMachine {
  const copy = copyOf(machine);
  copy.parts.clear();
  return copy;
}

function withoutDeadlines(machine: StateMachine): StateMachine {
  const copy = copyOf(machine);
  for (const key of copy.store.keys()) copy.store.setDeadline(key, null);
  return copy;
}

/** Leaves the sessions out of snapshots (5.1). */
class SnapshotsNoSessions extends HookedReplica {
  override get machine(): StateMachine {
    const { machine } = { machine: super.machine };
    machine.beginSnapshot = () => withoutSessions(machine).beginSnapshot();
    return machine;
  }
}

/** Leaves scripts, functions and users out of snapshots, and keeps the rest. */
function withKeysAlone(machine: StateMachine): StateMachine {
  const { keyspace, sessions, parts } = copyOf(machine);
  const { scripts, users } = keyspace;
  scripts.clear();
  scripts.libraries.clear();
  for (const { name } of users.all()) users.delete(name);
  return new StateMachine(keyspace, sessions, parts);
}

/** Leaves the deadlines out of snapshots, so that keys never expire. */
class SnapshotsNoDeadlines extends HookedReplica {
  override get machine(): StateMachine {
    const { machine } = { machine: super.machine };
    machine.beginSnapshot = () => withoutDeadlines(machine).beginSnapshot();
    return machine;
  }
}

class SnapshotsKeysAlone extends HookedReplica {
  override get machine(): StateMachine {
    const { machine } = { machine: super.machine };
    machine.beginSnapshot = () => withKeysAlone(machine).beginSnapshot();
    return machine;
  }
}

/**
 * Keeps the parts of a large command that a deposed leader never finished, and joins them with the
 * next command.
 */
class JoinsTwoCommands extends HookedReplica {
  override get machine(): StateMachine {
    const { machine } = { machine: super.machine };
    machine.termBegins = () => {};
    return machine;
  }
}

/**
 * Installs a snapshot although its log already has the snapshot's last entry, and drops the entries
 * after it (5.1).
 */
class InstallsRedundantSnapshot extends HookedReplica {
  override handle(input: Input): void {
    const { log } = this.state;
    log.matches = (index, term) => {
      const { staging } = this.state;
      const isReceived = staging?.leaderId && staging.snapshot.index === index;
      return !isReceived && log.termAt(index) === term;
    };
    super.handle(input);
  }
}

/** Labels its own snapshot with the wrong index. */
class MisnamesSnapshots extends HookedReplica {
  override takeEffects(): Effects {
    const before = this.raftState.staging;
    const effects = super.takeEffects();
    const { staging, log } = this.state;
    if (staging === null || staging === before || staging.leaderId !== null) return effects;
    const snapshot = this.misnamed(staging.snapshot.index);
    if (log.termAt(snapshot)) Object.assign(staging, { snapshot: log.baseAt(snapshot) });
    return effects;
  }

  protected misnamed(index: LogIndex): LogIndex {
    return (index - 1) as LogIndex;
  }
}

class SnapshotsTheUncommitted extends MisnamesSnapshots {
  protected override misnamed(): LogIndex {
    return this.raftState.log.lastIndex;
  }
}

/** Keeps its old keys when it installs a leader's snapshot. */
class KeepsOldKeys extends HookedReplica {
  override handle(input: Input): void {
    const before = this.machine;
    super.handle(input);
    if (this.machine === before) return;
    for (const [key, value] of entriesOf(before.store)) {
      if (!this.machine.store.has(key)) this.machine.store.set(key, value);
    }
  }
}

class ChangesInstalls extends HookedReplica {
  protected override handleMessage(message: Message): void {
    super.handleMessage(message.type === 'InstallSnapshot' ? this.changed(message) : message);
  }

  protected changed(message: InstallSnapshot): InstallSnapshot {
    return message;
  }
}

/** Drops the configuration of a received snapshot (5.1). */
class ForgetsMembers extends ChangesInstalls {
  protected override changed(message: InstallSnapshot): InstallSnapshot {
    return { ...message, snapshot: { ...message.snapshot, configuration: noMembers } };
  }
}

/** Treats each received chunk as the next one. */
class TakesAnyChunk extends ChangesInstalls {
  protected override changed(message: InstallSnapshot): InstallSnapshot {
    const { staging } = this.raftState;
    const isSame = staging?.snapshot.index === message.snapshot.index && staging.leaderId !== null;
    if (!isSame || staging.waiting.length > 0) return message;
    const { data, isLast } = message.chunk;
    const checksum = crc32cOfString(data, staging.checksum);
    return { ...message, chunk: { number: staging.writtenChunks, data, checksum, isLast } };
  }
}

class ChangesWrites extends HookedReplica {
  override takeEffects(): Effects {
    const effects = super.takeEffects();
    const install = effects.persist?.snapshot?.install;
    if (!effects.persist?.snapshot || !install) return effects;
    const snapshot = { ...effects.persist.snapshot, install: this.changed(install) };
    return { ...effects, persist: { ...effects.persist, snapshot } };
  }

  protected changed(install: SnapshotInstall): SnapshotInstall {
    return install;
  }
}

/** Removes entries that no snapshot covers. */
class CutsBeyondTheSnapshot extends ChangesWrites {
  protected override changed(install: SnapshotInstall): SnapshotInstall {
    const { log, commitIndex } = this.raftState;
    const base: LogBase = log.baseAt(commitIndex);
    return install.keepsLog ? { ...install, base } : install;
  }
}

/** Evicts entries from memory that are committed but not yet applied. */
class EvictsTheUnapplied extends HookedReplica {
  override takeEffects(): Effects {
    const { log, commitIndex, durable, staging } = this.state;
    const last = Math.min(commitIndex, durable.lastIndex) as LogIndex;
    if (staging === null && last > log.base.index) log.compactTo(log.baseAt(last));
    return super.takeEffects();
  }
}

/** Keeps a log that conflicts with the installed snapshot (5.1). */
class KeepsConflictingLog extends ChangesWrites {
  protected override changed(install: SnapshotInstall): SnapshotInstall {
    return { ...install, keepsLog: true };
  }
}

/** Acknowledges a snapshot once the last chunk has arrived, whether or not it is written. */
class AcknowledgesUnwrittenSnapshot extends HookedReplica {
  protected override sent(message: Message): Message[] {
    const { snapshot, waiting } = this.raftState.staging ?? {};
    const hasLast = waiting?.some(({ isLast }) => isLast);
    const isEarly = message.type === 'AppendEntriesReply' && message.round > 0 && hasLast;
    if (!isEarly || !snapshot || this.raftState.staging?.leaderId === null) return [message];
    return [{ ...message, matchIndex: snapshot.index }];
  }
}

/**
 * Switches to a newer snapshot while a peer is still receiving the previous one, which restarts the
 * transfer.
 */
class RestartsSnapshotTransfers extends HookedReplica {
  override takeEffects(): Effects {
    for (const { sending } of this.state.leadership?.progress.values() ?? []) {
      if (sending) sending.ackedAtMs = Number.NEGATIVE_INFINITY;
    }
    return super.takeEffects();
  }
}

export const snapshotMutants: readonly Mutant[] = [
  plant('leaves client sessions out of its snapshots', SnapshotsNoSessions, 'snapshot-consistent'),
  plant(
    'leaves key expiry times out of its snapshots',
    SnapshotsNoDeadlines,
    'snapshot-consistent',
  ),
  plant(
    'leaves scripts, functions and users out of its snapshots',
    SnapshotsKeysAlone,
    'snapshot-consistent',
  ),
  plant(
    'joins the parts of two different large commands across a leader change',
    JoinsTwoCommands,
    'state-machine-safety',
  ),
  startingAt(
    1743,
    plant(
      'installs a snapshot that it does not need, and drops the entries after it',
      InstallsRedundantSnapshot,
      'quorum-durable',
      'convergence',
      'core-assertion',
    ),
  ),
  plant('labels a snapshot with an older index', MisnamesSnapshots, 'snapshot-consistent'),
  // The search starts at seed 2, because with seed 1 an assertion in src/core stops the node before the checker sees
  // the bad snapshot.
  startingAt(
    2,
    plant(
      'labels a snapshot with an uncommitted index',
      SnapshotsTheUncommitted,
      'snapshot-consistent',
    ),
  ),
  plant('keeps keys that an installed snapshot lacks', KeepsOldKeys, 'state-machine-safety'),
  plant('drops the configuration of a snapshot', ForgetsMembers, 'snapshot-consistent'),
  plant(
    'accepts snapshot chunks out of order',
    TakesAnyChunk,
    'snapshot-consistent',
    'core-assertion',
    'convergence',
  ),
  plant(
    'compacts entries that its snapshot does not cover',
    CutsBeyondTheSnapshot,
    'snapshot-consistent',
  ),
  plant('evicts entries that are not applied yet', EvictsTheUnapplied, 'core-assertion'),
  plant(
    "keeps its outdated log when it installs a leader's snapshot",
    KeepsConflictingLog,
    'snapshot-consistent',
  ),
  plant(
    'acknowledges a snapshot that is not written yet',
    AcknowledgesUnwrittenSnapshot,
    'durable-before-sent',
  ),
  plant(
    "restarts a peer's snapshot transfer whenever it takes a new snapshot",
    RestartsSnapshotTransfers,
    'snapshot-progress',
  ),
  plantAtStart(
    'forgets its client sessions when it restarts',
    (options, durable, nowMs, machine) => [options, durable, nowMs, withoutSessions(machine)],
    'snapshot-consistent',
  ),
  plantAtStart(
    'keeps more client sessions than the other nodes',
    (options, durable, nowMs, machine) => {
      const isOdd = options.id.charCodeAt(1) % 2 === 1;
      return [options, durable, nowMs, isOdd ? withMoreSessions(machine) : machine];
    },
    'state-machine-safety',
  ),
  plantAtStart(
    'loses the first parts of an unfinished large command when it restarts',
    (options, durable, nowMs, machine) => [options, durable, nowMs, withoutParts(machine)],
    'snapshot-consistent',
  ),
];
