/** Works out what the ACL users will be once some log entries are applied, without applying the other commands. */

import type { ByteString } from '../../base/index.ts';
import { changedUserNames, changesUsers } from '../commands/users/user-commands.ts';
import { firstRuleSet } from '../rule-sets.ts';
import { Keyspace } from '../store/keyspace.ts';
import type { Users } from '../store/users.ts';
import { decodePieces, peekCommand } from './codec.ts';
import { CommandParts, decodePart } from './command-parts.ts';
import { StateMachine } from './state-machine.ts';

export class UsersPreview {
  readonly #source: StateMachine;
  /** Holds the users, and what decides whether a change to them takes effect. Most logs have no change, and need none. */
  #machine: StateMachine | null = null;
  #ruleSet = firstRuleSet.number;

  /** Begins at the current state of `source`, which it never changes. */
  constructor(source: StateMachine) {
    this.#source = source;
    const { unfinished } = source.parts;
    if (changesUsers(peekCommand(unfinished[0]))) this.#machine = copyForUsers(source, unfinished);
  }

  /** The users after the entries taken so far. */
  get users(): Users {
    return (this.#machine ?? this.#source).keyspace.users;
  }

  /**
   * Takes the next entry of the kind `command`, which `source` must not have applied yet. Returns the names of the users
   * that it may have changed.
   */
  take(data: ByteString): readonly ByteString[] {
    const part = decodePart(data);
    const isLaterPart = part !== null && part.number > 0;
    const start = isLaterPart ? null : peekCommand(part?.bytes ?? data);
    this.#ruleSet = Math.max(this.#ruleSet, start?.ruleSet ?? 0);
    if (part?.number === 0) this.#machine?.parts.clear();
    const earlierParts = (isLaterPart && this.#machine?.parts.unfinished) || [];
    if (!changesUsers(start) && earlierParts.length === 0) return [];
    const pieces = [...earlierParts, part?.bytes ?? data];
    this.#machine ??= copyForUsers(this.#source, []);
    const { keyspace, ruleSets } = this.#machine;
    const rules = ruleSets[Math.max(this.#ruleSet, keyspace.rules.number) - 1];
    if (!rules) return [];
    keyspace.rules = rules;
    this.#machine.apply(data);
    return part && part.number < part.count - 1 ? [] : changedUserNames(decodePieces(pieces));
  }
}

function copyForUsers(source: StateMachine, unfinished: readonly ByteString[]): StateMachine {
  const keyspace = new Keyspace(undefined, undefined, source.keyspace.users.copy());
  keyspace.rules = source.keyspace.rules;
  return new StateMachine(
    keyspace,
    source.sessions.copy(),
    new CommandParts(unfinished),
    source.ruleSets,
  );
}
