/**
 * The ACL command. Changes to users go through the log, so that all nodes enforce the same rules. Other subcommands are
 * answered from this node's applied state. The rules themselves are in src/core/kv/commands/users.
 */

import { randomBytes } from 'node:crypto';
import {
  arrayReply,
  type ByteString,
  bulkReply,
  errorReply,
  notAnIntegerReply,
  nullReply,
  okReply,
  type Reply,
} from '../../../core/base/index.ts';
import {
  type Command,
  categories,
  categoriesOf,
  commandRuleProblem,
  countWords,
  defaultUserName,
  denialOf,
  describeDenial,
  describeUser,
  fieldsReply,
  flagsOfUser,
  hasRightArity,
  isCategory,
  refusalIn,
  type Selector,
  type User,
  wrongArity,
} from '../../../core/kv/index.ts';
import type { AccessControl } from '../access/access-control.ts';
import { passwordRules, sha256 } from '../access/default-password.ts';
import { deleteUsersCommand, setUserCommand } from '../access/user-changes.ts';
import { PendingCommand } from '../client/pending-command.ts';
import { namesMax } from '../server-limits.ts';
import { parseInteger } from './integers.ts';
import type { Args, CommandContext, CommandTable, ServerCommand } from './server-command.ts';
import { findCalled, type Subcommand, withSubcommands } from './subcommands.ts';

const passwordBitsMax = 4096;
const shownLogEntries = 10;
/** Caps ACL SETUSER's arguments, because comparing rules takes quadratic time. No user could store more rules. */
const ruleWordsMax = 16 * 1024;

const badBits = errorReply(
  `ERR ACL GENPASS argument must be the number of bits for the output password, a positive number up to ${passwordBitsMax}`,
);
const badName = errorReply("ERR Usernames can't contain spaces or null characters");
const tooManyRules = errorReply(`ERR the rules may have at most ${ruleWordsMax} words`);
const defaultStays = errorReply("ERR The 'default' user cannot be removed");
const noFile = errorReply(
  'ERR there is no ACL file to load: users are kept in the log of the cluster; change them with ACL SETUSER',
);

/** A pending ACL change. If it was forwarded to the leader, the reply waits until this node has applied it too. */
class UserChange extends PendingCommand {
  readonly #access: AccessControl;

  constructor({ node, connection, session }: CommandContext, command: Command) {
    super(command, connection, session);
    this.#access = node.access;
  }

  override settle(reply: Reply): void {
    this.#access.known.whenUpToDate(() => super.settle(reply), this.origin);
  }
}

/** Submits an internal command that changes users, and passes its reply to the client. */
function change(context: CommandContext, command: Command): null {
  const { connection, submit } = context;
  const pending = new UserChange(context, command);
  connection.awaitOutcome(pending);
  // Hold this connection's later commands until the ACL change is done: the next may be an AUTH as the new user.
  connection.waitFor(pending);
  submit(pending);
  return null;
}

/** Joins ACL selectors such as `(+get ~a*)` that span several arguments. Returns `{ open }` if one lacks `)`. */
function joinSelectors(words: Args): ByteString[] | { readonly open: ByteString } {
  const rules: ByteString[] = [];
  let open: ByteString | null = null;
  for (const word of words) {
    if (open === null && !word.startsWith('(')) rules.push(word);
    else open = open === null ? word : `${open} ${word}`;
    if (open !== null && word.endsWith(')')) {
      rules.push(open);
      open = null;
    }
  }
  return open === null ? rules : { open: open.split(' ', 1)[0] ?? '' };
}

/** Replaces a plaintext password in a rule with its hash, so that passwords never reach the log. */
function hashed(rule: ByteString): ByteString {
  if (rule.startsWith('>')) return `#${sha256(rule.slice(1))}`;
  return rule.startsWith('<') ? `!${sha256(rule.slice(1))}` : rule;
}

function setUser(
  commands: CommandTable,
  context: CommandContext,
  [name = '', ...words]: Args,
): Reply | null {
  const { access, settings, replica } = context.node;
  if (name === '' || /[\s\0]/.test(name)) return badName;
  const joined = joinSelectors(words.filter((word) => word !== ''));
  if ('open' in joined) {
    return errorReply(`ERR Unmatched parenthesis in acl selector starting at '${joined.open}'.`);
  }
  if (countWords(joined) > ruleWordsMax) return tooManyRules;
  const problems = joined.map((rule) => commandRuleProblem(rule, commands.find));
  const problemAt = problems.findIndex(Boolean);
  // The error names the first bad rule, whichever check finds it.
  const rules = joined.slice(0, problemAt < 0 ? undefined : problemAt).map(hashed);
  // The entry may switch the cluster to the latest rule set.
  const latest = replica.machine.ruleSets.at(-1);
  const changed = new Map<ByteString, User>();
  const refusal = refusalIn(() =>
    changed.set(name, access.known.users.preview(name, rules, passwordRules(settings), latest)),
  );
  if (refusal) return withPlainRule(refusal, joined, rules);
  if (problemAt >= 0)
    return errorReply(
      `ERR Error in ACL SETUSER modifier '${joined[problemAt]}': ${problems[problemAt]}`,
    );
  return (
    access.refusalOfChange(changed, rules) ?? change(context, setUserCommand(name, rules, settings))
  );
}

/** Rewrites an ACL SETUSER error to quote the rule as the client sent it, not with its password already hashed. */
function withPlainRule(refusal: Reply, words: Args, rules: Args): Reply {
  const at = rules.findIndex(
    (rule) => refusal.type === 'error' && refusal.text.includes(`'${rule}'`),
  );
  if (refusal.type !== 'error' || at === -1) return refusal;
  return errorReply(refusal.text.replace(`'${rules[at]}'`, () => `'${words[at]}'`));
}

function deleteUsers(context: CommandContext, names: Args): Reply | null {
  if (names.includes(defaultUserName)) return defaultStays;
  const deleted = new Map(names.map((name) => [name, undefined]));
  return context.node.access.refusalOfChange(deleted) ?? change(context, deleteUsersCommand(names));
}

/** Returns all users in the order of their names, the default user included. */
function allUsers({ known, logins }: AccessControl): User[] {
  const names = new Set([defaultUserName, ...known.users.all().map(({ name }) => name)]);
  return [...names].sort().flatMap((name) => logins.userOf(name) ?? []);
}

function describeSelector({ commands, keys, channels }: Selector): Record<string, string> {
  return { commands: commands.join(' '), keys: keys.join(' '), channels: channels.join(' ') };
}

function getUser({ node: { access } }: CommandContext, [name = '']: Args): Reply {
  const user = access.logins.userOf(name);
  if (!user) return nullReply;
  return fieldsReply({
    flags: arrayReply(flagsOfUser(user).map(bulkReply), 'set'),
    passwords: arrayReply(user.passwords.map(bulkReply)),
    ...describeSelector(user),
    selectors: arrayReply(user.selectors.map(describeSelector).map(fieldsReply)),
  });
}

function showCategory(commands: CommandTable, [category]: Args): Reply {
  if (category === undefined) return arrayReply(categories.map(bulkReply));
  const name = category.toLowerCase();
  if (!isCategory(name)) return errorReply(`ERR Unknown category '${category}'`);
  const names = commands.listed().flatMap((command) => [
    ...(categoriesOf(command).has(name) ? [command.name] : []),
    ...Object.keys(command.subcommands ?? {})
      .filter((word) => categoriesOf(command, word).has(name))
      .map((word) => `${command.name}|${word}`),
  ]);
  return arrayReply(names.map(bulkReply));
}

function makePassword(_context: CommandContext, [bits = '256']: Args): Reply {
  const count = parseInteger(bits);
  if (count === null) return notAnIntegerReply;
  if (count <= 0 || count > passwordBitsMax) return badBits;
  const digits = Math.ceil(count / 4);
  return bulkReply(
    randomBytes(Math.ceil(digits / 2))
      .toString('hex')
      .slice(0, digits),
  );
}

function showLog(
  { node: { access } }: CommandContext,
  [count = `${shownLogEntries}`]: Args,
): Reply {
  if (count.toLowerCase() === 'reset') {
    access.log.clear();
    return okReply;
  }
  const countMax = parseInteger(count);
  return countMax === null ? notAnIntegerReply : access.log.toReply(Math.max(0, countMax));
}

function tryCommand(
  commands: CommandTable,
  { node: { access } }: CommandContext,
  [name = '', word = '', ...args]: Args,
): Reply {
  const user = access.logins.userOf(name);
  if (!user) return errorReply(`ERR User '${name}' not found`);
  const command = findCalled(commands, word, args);
  if (!command) return errorReply(`ERR Command '${word}' not found`);
  if (!hasRightArity(command.arity, args.length)) return wrongArity(command.name);
  const malformed = command.checkSubcommand?.(args);
  if (malformed) return malformed;
  const denial = denialOf(user, command, args);
  return denial ? bulkReply(describeDenial(user, denial, true)) : okReply;
}

/** The subcommands that look up other commands. */
const subcommandsFor = (commands: CommandTable): Readonly<Record<string, Subcommand>> => ({
  cat: {
    argCount: { min: 0, max: 1 },
    help: [
      '[<category>]',
      'Lists the categories that rules can name, or the commands in one of them.',
    ],
    run: (_context, args) => showCategory(commands, args),
  },
  dryrun: {
    categories: ['admin'],
    argCount: { min: 2, max: namesMax },
    help: [
      '<username> <command> [<arg> ...]',
      "Checks a command against a user's rules without running it.",
    ],
    run: (context, args) => tryCommand(commands, context, args),
  },
  setuser: {
    categories: ['admin'],
    argCount: { min: 1, max: namesMax },
    help: [
      '<username> [<rule> ...]',
      'Applies rules to a user on the whole cluster, creating it if necessary.',
    ],
    run: (context, args) => setUser(commands, context, args),
  },
});

const otherSubcommands: Readonly<Record<string, Subcommand>> = {
  deluser: {
    categories: ['admin'],
    argCount: { min: 1, max: namesMax },
    help: [
      '<username> [<username> ...]',
      'Removes users from the whole cluster, and returns how many existed.',
    ],
    run: deleteUsers,
  },
  genpass: {
    argCount: { min: 0, max: 1 },
    help: ['[<bits>]', 'Returns random hex digits for use as a password: 256 bits by default.'],
    run: makePassword,
  },
  getuser: {
    categories: ['admin'],
    argCount: 1,
    help: ['<username>', "Shows a user's flags, password hashes and permissions."],
    run: getUser,
  },
  list: {
    categories: ['admin'],
    help: ['', 'Shows every user as a line of rules.'],
    run: ({ node: { access } }) =>
      arrayReply(allUsers(access).map((user) => bulkReply(describeUser(user, flagsOfUser(user))))),
  },
  load: {
    categories: ['admin'],
    isRefused: true,
    help: ['', 'Always refused: users are kept in the log, not in a file.'],
    run: () => noFile,
  },
  log: {
    categories: ['admin'],
    argCount: { min: 0, max: 1 },
    help: [
      '[<count> | RESET]',
      'Shows the latest commands and logins that this node denied: 10 by default.\nRESET forgets them.',
    ],
    run: showLog,
  },
  save: {
    categories: ['admin'],
    help: ['', 'Does nothing, because every change to a user is already in the log.'],
    run: () => okReply,
  },
  users: {
    categories: ['admin'],
    help: ['', 'Lists the names of all users.'],
    run: ({ node: { access } }) => arrayReply(allUsers(access).map(({ name }) => bulkReply(name))),
  },
  whoami: {
    help: ['', 'Returns the user that this connection is logged in as.'],
    run: ({ connection }) => bulkReply(connection.client.shownUserName),
  },
};

export function aclCommand(commands: CommandTable): ServerCommand {
  return {
    name: 'acl',
    arity: -2,
    group: 'server',
    since: '6.0.0',
    summary: 'Manages users and their permissions, which are replicated to all nodes.',
    readsState: ([word = '']) => ['setuser', 'deluser'].includes(word.toLowerCase()),
    ...withSubcommands('acl', { ...subcommandsFor(commands), ...otherSubcommands }),
  };
}
