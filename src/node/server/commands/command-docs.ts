/**
 * COMMAND and its subcommands, which describe the commands of the state machine and of the node.
 */

import {
  arrayReply,
  assertPresent,
  bulkReply,
  errorReply,
  integerReply,
  mapReply,
  nullReply,
  type Reply,
  syntaxErrorReply,
} from '../../../core/base/index.ts';
import {
  argCountsOf,
  type CommandSpec,
  categoriesOf,
  containerFields,
  fieldsReply,
  hasMovableKeys,
  hasRightArity,
  helpReply,
  type KeyAccess,
  keysOf,
  matchesGlob,
  type SubcommandSpec,
  simpleReply,
} from '../../../core/kv/index.ts';
import { namesMax } from '../server-limits.ts';
import { parseInteger } from './integers.ts';
import type { Args, CommandTable, NodeCommand } from './server-command.ts';
import { findCalled } from './subcommands.ts';

const noKeys = errorReply('ERR The command has no key arguments');
const invalidCall = errorReply('ERR Invalid arguments specified for command');
const tooManyNames = errorReply(`ERR too many names: at most ${namesMax} are allowed`);

/** The `since` version reported for commands that Redis does not have. */
const ownSince = '0.1.0';

/** The facts about a command or a subcommand from which all COMMAND replies are built. */
interface Description {
  /** For a subcommand, the name has the form `client|list`. */
  readonly name: string;
  readonly arity: number;
  readonly flags: readonly string[];
  readonly keys: CommandSpec['keys'];
  readonly group: string;
  readonly categories: ReadonlySet<string>;
  readonly since: string;
  readonly summary: string;
  readonly subcommands: readonly Description[];
}

/** The key position for every subcommand that takes a key, such as OBJECT ENCODING. */
const keyOfSubcommand = { first: 2, last: 2, step: 1 };

/**
 * The ACL categories that are also reported as command flags. Without the `pubsub` flag, cluster clients such as
 * redis-py look for a key in PUBLISH and fail.
 */
const flaggedCategories = ['admin', 'pubsub', 'blocking', 'fast'];

function flagsOf(command: CommandSpec | NodeCommand): string[] {
  if (command.kind === null)
    return ['loading', 'stale', ...(command.isAllowedBeforeAuth ? ['no_auth'] : [])];
  const flags = [command.kind === 'read' ? 'readonly' : 'write'];
  if (command.growsMemory !== false) flags.push('denyoom');
  if (hasMovableKeys(command)) flags.push('movablekeys');
  return flags;
}

function describe(command: CommandSpec | NodeCommand): Description {
  const { name, arity, group, summary, since = ownSince } = command;
  const flags = flagsOf(command);
  // Report no fixed key positions if a `numkeys` argument precedes the keys, as in EVAL: they vary from call to call.
  const keys =
    command.keys && (command.keys.countAt ?? Infinity) > command.keys.first ? command.keys : null;
  const categories = categoriesOf(command);
  const parts = { name, arity, flags, keys, group, categories, since, summary };
  return { ...parts, subcommands: describeSubcommands(command, flags, since) };
}

function describeSubcommands(
  command: CommandSpec | NodeCommand,
  flags: readonly string[],
  since: string,
): Description[] {
  return Object.entries(command.subcommands ?? {}).map(([word, subcommand]) => {
    const [args, text] = subcommand.help;
    const { min, max } = argCountsOf(subcommand);
    return {
      name: `${command.name}|${word}`,
      arity: min === max ? 2 + min : -(2 + min),
      flags,
      keys: args.startsWith('<key>') ? keyOfSubcommand : null,
      group: command.group,
      categories: categoriesOf(command, word),
      since,
      summary: text.replaceAll('\n', ' '),
      subcommands: [],
    };
  });
}

const anyCount = { min: 0, max: namesMax };
const fullCommand = { min: 1, max: namesMax };

const queries = {
  count: { help: ['', 'Counts the commands that this node knows.'] },
  list: {
    argCount: anyCount,
    help: [
      '[FILTERBY (MODULE|ACLCAT|PATTERN) <value>]',
      'Lists the names of commands and subcommands: all, or those in an ACL\ncategory or matching a glob pattern. MODULE matches none.',
    ],
  },
  info: {
    argCount: anyCount,
    help: [
      '[<command-name> ...]',
      'Shows the arity, flags, key positions and ACL categories of the named\ncommands, or of all. COMMAND alone also shows all.',
    ],
  },
  docs: {
    argCount: anyCount,
    help: [
      '[<command-name> ...]',
      'Shows the summary, group and first version of the named commands, or of all.',
    ],
  },
  getkeys: {
    argCount: fullCommand,
    help: [
      '<full-command>',
      'Picks out the arguments of a command that are keys, without running it.',
    ],
  },
  getkeysandflags: {
    argCount: fullCommand,
    help: ['<full-command>', 'Like GETKEYS, and says how the command would access each key.'],
  },
} satisfies Record<string, SubcommandSpec>;

const {
  subcommands: commandSubcommands,
  help,
  checkSubcommand,
} = containerFields('command', queries);

export { commandSubcommands };

export class CommandDocs {
  readonly #commands: readonly Description[];
  /** All commands and subcommands, the latter under names such as `client|list`. */
  readonly #byName: ReadonlyMap<string, Description>;

  readonly #table: CommandTable;

  readonly #answers: Readonly<Record<string, (args: Args) => Reply>> = {
    count: () => integerReply(this.#commands.length),
    list: (args) => this.#list(args),
    info: (args) => arrayReply((args.length > 0 ? this.#named(args) : this.#commands).map(infoOf)),
    docs: (args) => this.#docs(args),
    getkeys: (args) => this.#findKeys(args, ({ key }) => bulkReply(key)),
    getkeysandflags: (args) =>
      this.#findKeys(args, ({ key, flags }) =>
        arrayReply([bulkReply(key), arrayReply(flags.split(' ').map(simpleReply), 'set')]),
      ),
    help: () => helpReply(help),
  } satisfies Record<keyof typeof queries | 'help', (args: Args) => Reply>;

  constructor(table: CommandTable) {
    this.#table = table;
    this.#commands = table.listed().map(describe);
    const all = this.#commands.flatMap((one) => [one, ...one.subcommands]);
    this.#byName = new Map(all.map((each) => [each.name, each]));
  }

  answer([name, ...args]: Args): Reply {
    if (args.length > namesMax) return tooManyNames;
    const word = name?.toLowerCase() ?? 'info';
    const malformed = checkSubcommand([name ?? word, ...args]);
    return malformed ?? assertPresent(this.#answers[word], 'a subcommand has no answer')(args);
  }

  #list([word, ...filter]: Args): Reply {
    const names = (isWanted: (description: Description) => boolean) =>
      arrayReply([...this.#byName.values()].filter(isWanted).map(({ name }) => bulkReply(name)));
    if (word === undefined) return names(() => true);
    const [kind = '', value = ''] = filter;
    if (word.toLowerCase() !== 'filterby' || filter.length !== 2) return syntaxErrorReply;
    switch (kind.toLowerCase()) {
      case 'module':
        return arrayReply([]);
      case 'aclcat':
        return names(({ categories }) => categories.has(value.toLowerCase()));
      case 'pattern':
        return names(({ name }) => matchesGlob(value.toLowerCase(), name));
      default:
        return syntaxErrorReply;
    }
  }

  #findKeys([name = '', ...args]: Args, show: (key: KeyAccess) => Reply) {
    const command = findCalled(this.#table, name, args);
    if (!command || command.internalTo) return errorReply('ERR Invalid command specified');
    const subcommand = this.#byName.get(`${command.name}|${args[0]?.toLowerCase()}`);
    if (subcommand ? !subcommand.keys : !command.keys && !command.findKeys) return noKeys;
    if (!hasRightArity((subcommand ?? command).arity, args.length))
      return errorReply('ERR Invalid number of arguments specified for command');
    const countAt = command.keys?.countAt;
    const count = countAt === undefined ? null : parseInteger(args[countAt - 1] ?? '');
    const isMiscounted =
      countAt !== undefined && !(count && count > 0 && countAt + count <= args.length);
    const keys = isMiscounted ? [] : keysOf(command, args);
    // Only the keys of a script, as in EVAL, are optional.
    return keys.length > 0 || command.group === 'scripting'
      ? arrayReply(keys.map(show))
      : invalidCall;
  }

  #docs(names: Args): Reply {
    const described = names.length > 0 ? this.#named(names) : this.#commands;
    const known = described.filter((description) => description !== undefined);
    return mapReply(known.map((description) => [bulkReply(description.name), docsOf(description)]));
  }

  #named(names: Args): (Description | undefined)[] {
    return names.map((name) => this.#byName.get(name.toLowerCase()));
  }
}

function infoOf(description: Description | undefined): Reply {
  if (!description) return nullReply;
  const { name, arity, keys, categories, subcommands } = description;
  const flags = [
    ...description.flags,
    ...flaggedCategories.filter((category) => categories.has(category)),
  ];
  return arrayReply([
    bulkReply(name),
    integerReply(arity),
    arrayReply(flags.map(simpleReply), 'set'),
    integerReply(keys?.first ?? 0),
    integerReply(keys?.last ?? 0),
    integerReply(keys?.step ?? 0),
    arrayReply(
      [...categories].map((category) => simpleReply(`@${category}`)),
      'set',
    ),
    arrayReply([], 'set'),
    arrayReply([], 'set'),
    arrayReply(subcommands.map(infoOf), 'set'),
  ]);
}

function docsOf({ summary, since, group, subcommands }: Description): Reply {
  const parts = subcommands.map((each) => [bulkReply(each.name), docsOf(each)] as const);
  return fieldsReply({
    summary,
    since,
    group,
    ...(parts.length > 0 && { subcommands: mapReply(parts) }),
  });
}
