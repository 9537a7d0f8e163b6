/** The table of all commands of the state machine. */

import { assertPresent, type Reply } from '../../base/index.js';
import type { Command, CommandSpec } from '../command-spec/command.js';
import { replyOfRefusal } from '../replies/refusal.js';
import { bitCommands } from './bitmaps/bit-commands.js';
import { bitfieldCommands } from './bitmaps/bitfield-command.js';
import { fingerprintCommand } from './fingerprint.js';
import { geoCommands } from './geo/geo-commands.js';
import { geoSearchCommands } from './geo/search-commands.js';
import { hashCommands } from './hashes/hash-commands.js';
import { hyperLogLogCommands } from './hyperloglogs/hyperloglog-commands.js';
import { databaseExchangeCommands } from './keys/between-databases.js';
import { databaseCommands } from './keys/database-commands.js';
import { expiryCommands } from './keys/expiry-commands.js';
import { keyCommands } from './keys/key-commands.js';
import { memoryUsageCommand, objectCommand } from './keys/object-command.js';
import { sortCommands } from './keys/sort-command.js';
import { listEndCommands } from './lists/end-commands.js';
import { listCommands } from './lists/list-commands.js';
import { functionCommands } from './scripts/function-commands.js';
import { scriptCommands } from './scripts/script-commands.js';
import { ScriptEngines } from './scripts/script-engines.js';
import { setAlgebraCommands } from './sets/set-algebra.js';
import { setCommands } from './sets/set-commands.js';
import { addCommands } from './sorted-sets/add-command.js';
import { popCommands } from './sorted-sets/pop-commands.js';
import { rangeCommands } from './sorted-sets/range-commands.js';
import { sortedSetAlgebraCommands } from './sorted-sets/sorted-set-algebra.js';
import { sortedSetCommands } from './sorted-sets/sorted-set-commands.js';
import { streamClaimCommands } from './streams/claim-commands.js';
import { streamGroupCommands } from './streams/group-commands.js';
import { streamInfoCommand } from './streams/info-command.js';
import { streamReadCommands } from './streams/read-command.js';
import { streamCommands } from './streams/stream-commands.js';
import { counterCommands } from './strings/counter-commands.js';
import { lcsCommand } from './strings/lcs-command.js';
import { stringPartCommands } from './strings/part-commands.js';
import { stringCommands } from './strings/string-commands.js';
import {
  type Transaction,
  transactionArgs,
  transactionName,
  transactionSpecs,
} from './transaction.js';
import { behalfCommands, userCommands } from './users/user-commands.js';

const single = byName(
  [
    ...stringCommands,
    ...stringPartCommands,
    ...counterCommands,
    ...bitCommands,
    ...bitfieldCommands,
    ...hyperLogLogCommands,
    ...geoCommands,
    ...geoSearchCommands,
    lcsCommand,
    ...keyCommands,
    ...databaseCommands,
    ...databaseExchangeCommands,
    ...sortCommands,
    objectCommand,
    memoryUsageCommand,
    ...expiryCommands,
    fingerprintCommand,
    ...hashCommands,
    ...listCommands,
    ...listEndCommands,
    ...setCommands,
    ...setAlgebraCommands,
    ...sortedSetCommands,
    ...addCommands,
    ...popCommands,
    ...rangeCommands,
    ...sortedSetAlgebraCommands,
    ...streamCommands,
    ...streamGroupCommands,
    ...streamReadCommands,
    ...streamClaimCommands,
    streamInfoCommand,
    ...userCommands,
  ].map(withRefusals),
);
const engines = new ScriptEngines((name) => findIn(single, name));
const scripts = byName([
  ...scriptCommands((store) => engines.scriptRunner(store)),
  ...functionCommands((store) => engines.functionRunner(store)).map(withRefusals),
]);
const lone = byName([
  ...single.values(),
  ...scripts.values(),
  ...behalfCommands((name) => findIn(scripts, name)),
]);
const table = byName([...lone.values(), ...transactionSpecs((name) => findIn(lone, name))]);
/** Holds each name in lower and upper case, the spellings that clients use, so most lookups skip `toLowerCase`. */
const bySpelling = new Map(table);
for (const [name, spec] of table) bySpelling.set(name.toUpperCase(), spec);

/**
 * Finds a command by its name, in upper or lower case.
 * @example const spec = findCommand('set');
 */
export function findCommand(name: string): CommandSpec | undefined {
  return bySpelling.get(name) ?? table.get(name.toLowerCase());
}

/** Packs the commands of a transaction into a single command. */
export function joinCommands(transaction: Transaction): Command {
  const spec = assertPresent(findCommand(transactionName(transaction)), 'no transaction command');
  const [first] = transaction.commands;
  return { spec, args: transactionArgs(transaction), database: first?.database ?? 0 };
}

function byName(specs: readonly CommandSpec[]): ReadonlyMap<string, CommandSpec> {
  return new Map(specs.map((spec) => [spec.name, spec]));
}

/** Wraps a command so that Redis errors it throws become error replies, and it emits keyspace notifications. */
function withRefusals(spec: CommandSpec): CommandSpec {
  const { check, run } = spec;
  return {
    ...spec,
    ...(check && { check: guarded(check) }),
    run: (store, args, nowMs) => {
      let reply: Reply;
      try {
        reply = run(store, args, nowMs);
      } catch (error) {
        reply = replyOfRefusal(error);
      }
      store.owner.events?.commandRan(spec, args);
      return reply;
    },
  };
}

function guarded(check: NonNullable<CommandSpec['check']>): typeof check {
  return (args, rules) => {
    try {
      return check(args, rules);
    } catch (error) {
      return replyOfRefusal(error);
    }
  };
}

function findIn(specs: ReadonlyMap<string, CommandSpec>, name: string): CommandSpec | undefined {
  return specs.get(name) ?? specs.get(name.toLowerCase());
}

export function allCommands(): IterableIterator<CommandSpec> {
  return table.values();
}
