/** Derives the ACL categories of a command from its kind, its group and the categories that it declares. */

import {
  type AccessFacts,
  type Category,
  type CommandGroup,
  categories,
} from '../../command-spec/command.js';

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

/** The ACL categories for data types. If a command declares any, as SORT does, they replace its group's category. */
const dataTypes: readonly Category[] = ['set', 'sortedset', 'list', 'hash', 'string', 'stream'];

export function isCategory(name: string): name is Category {
  return (categories as readonly string[]).includes(name);
}

/** Caches each command's categories, because ACL checks need them for every command of a restricted user. */
const known = new WeakMap<
  Categorized,
  readonly [plain: ReadonlySet<string>, admin: ReadonlySet<string>]
>();

/** Returns the categories of a command, or of one of its subcommands, whose name is in lower case. */
export function categoriesOf(command: Categorized, subcommand = ''): ReadonlySet<string> {
  let found = known.get(command);
  if (!found) {
    const declared = command.categories ?? [];
    found = [new Set(derive(command, declared)), new Set(derive(command, ['admin', ...declared]))];
    known.set(command, found);
  }
  return found[command.adminSubcommands?.includes(subcommand) ? 1 : 0];
}

function* derive({ kind, group }: Categorized, declared: readonly Category[]): Generator<Category> {
  const types = declared.filter((category) => dataTypes.includes(category));
  yield declared.includes('fast') ? 'fast' : 'slow';
  if (declared.includes('admin')) yield* ['admin', 'dangerous'] as const;
  yield* declared.filter((category) => !types.includes(category));
  if (kind && group !== 'scripting') yield kind;
  yield* types;
  const ofGroup = categoryOfGroup[group] ?? group;
  // Some command groups, such as `server`, have no ACL category.
  if (types.length === 0 && isCategory(ofGroup)) yield ofGroup;
}
