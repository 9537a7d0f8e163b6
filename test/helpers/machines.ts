/**
 * Builds the state machines of all tests. `new StateMachine()` starts under rule set 1, as an empty log must, but a
 * cluster leaves that with its first write. So a test runs the latest rule set unless it names an older one.
 */

import { allRuleSets, StateMachine } from '../../src/core/kv/index.ts';
import { ForgottenSessions } from '../../src/core/kv/machine/forgotten-sessions.ts';
import { Sessions } from '../../src/core/kv/machine/sessions.ts';
import { findRuleSet, type RuleSet } from '../../src/core/kv/rule-sets.ts';
import { Keyspace } from '../../src/core/kv/store/keyspace.ts';

interface MachineSetup {
  /** The rule sets that the machine supports. Reads outside the log always use the last of them. */
  readonly ruleSets?: readonly RuleSet[] | undefined;
  /** The rule set of the first write, by default the last that is supported. A log entry can only raise it. */
  readonly ruleSet?: number | undefined;
  readonly keysInOneMapMax?: number | undefined;
  readonly sessionsMax?: number;
  readonly forgottenSessionsMin?: number;
}

export function newMachine({
  ruleSets = allRuleSets,
  ruleSet = ruleSets.length,
  keysInOneMapMax,
  sessionsMax,
  forgottenSessionsMin,
}: MachineSetup = {}): StateMachine {
  const keyspace = new Keyspace(keysInOneMapMax);
  keyspace.rules = findRuleSet(ruleSets, ruleSet);
  const sessions = new Sessions(sessionsMax, new ForgottenSessions(forgottenSessionsMin));
  return new StateMachine(keyspace, sessions, undefined, ruleSets);
}
