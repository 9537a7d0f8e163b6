/** The table of all commands of the state machine. */

import { assertPresent, type Reply } from '../../base/index.ts';
import type { Command, CommandSpec } from '../command-spec/command.ts';
import { replyOfRefusal } from '../replies/refusal.ts';
import { bitCommands } from './bitmaps/bit-commands.ts';
import { bitfieldCommands } from './bitmaps/bitfield-command.ts';
import { fingerprintCommand } from './fingerprint.ts';
import { geoCommands } from './geo/geo-commands.ts';
import { geoSearchCommands } from './geo/search-commands.ts';
import { hashCommands } from './hashes/hash-commands.ts';
import { hyperLogLogCommands } from './hyperloglogs/hyperloglog-commands.ts';
import { databaseExchangeCommands } from './keys/between-databases.ts';
import { databaseCommands } from './keys/database-commands.ts';
import { expiryCommands } from './keys/expiry-commands.ts';
import { keyCommands } from './keys/key-commands.ts';
import { memoryUsageCommand, objectCommand } from './keys/object-command.ts';
import { sortCommands } from './keys/sort-command.ts';
import { listEndCommands } from './lists/end-commands.ts';
import { listCommands } from './lists/list-commands.ts';
import { lookedUpKeys } from './looked-up-keys.ts';
import { functionCommands } from './scripts/function-commands.ts';
import { scriptCommands } from './scripts/script-commands.ts';
import { ScriptEngines } from './scripts/script-engines.ts';
import { setAlgebraCommands } from './sets/set-algebra.ts';
import { setCommands } from './sets/set-commands.ts';
import { addCommands } from './sorted-sets/add-command.ts';
import { popCommands } from './sorted-sets/pop-commands.ts';
import { rangeCommands } from './sorted-sets/range-commands.ts';
import { sortedSetAlgebraCommands } from './sorted-sets/sorted-set-algebra.ts';
import { sortedSetCommands } from './sorted-sets/sorted-set-commands.ts';
import { streamClaimCommands } from './streams/claim-commands.ts';
import { streamGroupCommands } from './streams/group-commands.ts';
import { streamInfoCommand } from './streams/info-command.ts';
import { streamReadCommands } from './streams/read-command.ts';
import { streamCommands } from './streams/stream-commands.ts';
import { counterCommands } from './strings/counter-commands.ts';
import { lcsCommand } from './strings/lcs-command.ts';
import { stringPartCommands } from './strings/part-commands.ts';
import { stringCommands } from './strings/string-commands.ts';
import {
  type Transaction,
  transactionArgs,
  transactionName,
  transactionSpecs,
} from './transaction.ts';
import { behalfCommands, userCommands } from './users/user-commands.ts';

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
      const { events } = store.owner;
      if (events?.reportsMisses)
        events.expectMisses(lookedUpKeys(spec, args).filter((key) => !store.has(key)));
      let reply: Reply | undefined;
      try {
        reply = run(store, args, nowMs);
      } catch (error) {
        reply = replyOfRefusal(error);
      } finally {
        if (events?.reportsMisses)
          events.endMisses(store.number, (reply?.type ?? 'error') !== 'error');
      }
      events?.commandRan(spec, args);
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
