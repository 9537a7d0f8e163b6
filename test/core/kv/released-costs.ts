/** Measures the costs of commands, with the current state machine or with that of a release. */

import assert from 'node:assert/strict';
import type * as Steps from '../../../src/core/kv/commands/scripts/command-steps.ts';
import type * as Visits from '../../../src/core/kv/costs/estimated-visits.ts';
import type * as Kv from '../../../src/core/kv/index.ts';
import { type Line, readTable } from './call-tables.ts';
import type { Answer } from './recordings.ts';
import { dated, show } from './transcript.ts';

type Build = typeof Kv & typeof Steps & typeof Visits;

/** The rule sets in which costs have changed. */
const ruleSets = [1, 2, 4];

function commandOf(build: Build, { words: [name = '', ...args] }: Line) {
  return { spec: build.findCommand(name) ?? assert.fail(`${name} is no command`), args };
}

function estimates(build: Build): Answer[] {
  return readTable('kv/every-command.txt').flatMap(({ given, calls }) => {
    const machine = new build.StateMachine();
    for (const line of given) machine.run(commandOf(build, line));
    return ruleSets.flatMap((ruleSet) => {
      machine.keyspace.rules = build.allRuleSets[ruleSet - 1] ?? assert.fail();
      return calls.map((line) => {
        const { spec, args } = commandOf(build, line);
        const visits = build.estimatedVisits(spec, machine.store, args);
        const steps = build.commandSteps(machine.store, build.scriptCostOf(spec.cost), args);
        const answer = JSON.stringify({ visits, steps, multiplies: build.mayMultiply(spec) });
        return { call: `${line.text} (rule set ${ruleSet})`, answer };
      });
    });
  });
}

function charges(build: Build, ruleSet: number): Answer[] {
  return readTable('kv/metered-calls.txt').flatMap(({ given, calls }) => {
    const machine = new build.StateMachine();
    return [...given, ...calls].map((line) => {
      const entry = build.encodeCommand(commandOf(build, line), { ...dated, ruleSet });
      const reply = show(machine.apply(entry));
      const answer = `${machine.takeSteps()} steps, digest ${machine.digest()}: ${reply}`;
      return { call: `${line.text} (rule set ${ruleSet})`, answer };
    });
  });
}

export function costsOf(build: Build): Answer[] {
  return [...estimates(build), ...ruleSets.flatMap((ruleSet) => charges(build, ruleSet))];
}
