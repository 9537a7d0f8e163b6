/** Derives the ACL categories of a command from its kind, its group and the categories that it declares. */

import {
  type AccessFacts,
  type Category,
  type CommandGroup,
  categories,
} from '../../command-spec/command.ts';

export interface Categorized extends AccessFacts {
  /** The command's name in lower case. */
  readonly name: string;
  /** Whether the command reads or writes data. Null for one that runs outside the state machine, such as PING. */
  readonly kind: 'read' | 'write' | null;
  readonly group: CommandGroup | 'connection' | 'pubsub' | 'raft' | 'cluster' | 'sentinel';
}

const categoryOfGroup: Partial<Record<Categorized['group'], Category>> = {
  generic: 'keyspace',
  'sorted-set': 'sortedset',
  transactions: 'transaction',
};

/** If a command declares any of these ACL categories, as SORT and WAIT do, they replace its group's category. */
const subjects: readonly Category[] = [
  'set',
  'sortedset',
  'list',
  'hash',
  'string',
  'stream',
  'connection',
];

export function isCategory(name: string): name is Category {
  return (categories as readonly string[]).includes(name);
}

interface CommandCategories {
  readonly own: ReadonlySet<string>;
  readonly bySubcommand: ReadonlyMap<string, ReadonlySet<string>>;
  /** For a first argument that is not a known subcommand. */
  readonly usual: ReadonlySet<string>;
}

/** Caches each command's categories, because ACL checks need them for every command of a restricted user. */
const known = new WeakMap<Categorized, CommandCategories>();

/** Returns the categories of a command, or of a call with this first argument, which must be in lower case. */
export function categoriesOf(command: Categorized, first?: string): ReadonlySet<string> {
  let found = known.get(command);
  if (!found) {
    found = deriveAll(command);
    known.set(command, found);
  }
  return first === undefined ? found.own : (found.bySubcommand.get(first) ?? found.usual);
}

function deriveAll(command: Categorized): CommandCategories {
  const { kind, group, isContainer, categories: declared = [], subcommands = {} } = command;
  const usual = new Set(derive(kind, group, declared));
  const bySubcommand = new Map<string, ReadonlySet<string>>();
  for (const [name, { categories: more = [] }] of Object.entries(subcommands)) {
    // HELP touches no data. Redis keeps it in the category of its group, except for PUBSUB HELP.
    const derived =
      name === 'help'
        ? derive(null, group === 'pubsub' ? 'server' : group, declared)
        : derive(kind, group, [...declared, ...more]);
    bySubcommand.set(name, new Set(derived));
  }
  // A command such as XINFO does nothing by itself, so only its subcommands get the implied categories.
  const own = isContainer ? new Set(derive(null, 'server', declared)) : usual;
  return { own, bySubcommand, usual };
}

function* derive(
  kind: Categorized['kind'],
  group: Categorized['group'],
  declared: readonly Category[],
): Generator<Category> {
  const named = declared.filter((category) => subjects.includes(category));
  yield declared.includes('fast') ? 'fast' : 'slow';
  if (declared.includes('admin')) yield* ['admin', 'dangerous'] as const;
  yield* declared.filter((category) => !named.includes(category));
  if (kind && group !== 'scripting') yield kind;
  yield* named;
  const ofGroup = categoryOfGroup[group] ?? group;
  // Some command groups, such as `server`, have no ACL category.
  if (named.length === 0 && isCategory(ofGroup)) yield ofGroup;
}

/**
 * Returns a command as the ACL checks of scripts see it before rule set 6: TIME is in `connection`, and HELP has the
 * categories of the other subcommands.
 */
export function withOldCategories<Command extends Categorized>(command: Command): Command {
  if (command.name === 'time') return { ...command, group: 'connection' };
  return command.subcommands ? { ...command, subcommands: {} } : command;
}
