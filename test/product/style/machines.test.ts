import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { root, sourceFiles } from './source-files.ts';

/** These calls start under rule set 1. `Replica` and `machineOn` do so only if their last argument, the machine, is left out. */
const underFirstRuleSet =
  /new (StateMachine|Keyspace)\(|new Replica\((?![^;]*(achine|restore))|machineOn\([^,()]*\)/;

const builders = [
  'test/helpers/machines.ts',
  // These copy the rule set of another machine.
  'test/core/sim/checkers/machine-copy.ts',
  'test/core/sim/mutants/snapshot-mutants.ts',
];

test('tests build state machines with newMachine, so that none runs rule set 1 by accident', () => {
  const others = sourceFiles('test')
    .filter((file) => !builders.includes(file))
    .filter((file) => underFirstRuleSet.test(readFileSync(join(root, file), 'utf8')));
  assert.deepEqual(others, [], `use newMachine from ${builders[0]} in ${others.join(', ')}`);
});
