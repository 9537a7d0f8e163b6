/** A small model of ACL users that shares no code with the product, and random rules for it. */

import type { Prng } from '../../../src/core/base/index.ts';

/** The commands that the model knows, each with those of its categories that the random rules name. */
const categoriesByCommand: Readonly<Record<string, readonly string[]>> = {
  get: ['read', 'string'],
  mget: ['read', 'string'],
  xread: ['read'],
  set: ['write', 'string'],
  getdel: ['write', 'string'],
  del: ['write', 'keyspace'],
  copy: ['write', 'keyspace'],
  blpop: ['write'],
  publish: ['pubsub'],
  spublish: ['pubsub'],
  subscribe: ['pubsub'],
  psubscribe: ['pubsub'],
  ssubscribe: ['pubsub'],
  eval: ['scripting'],
  eval_ro: ['scripting'],
  fcall: ['scripting'],
  fcall_ro: ['scripting'],
  multi: ['transaction'],
  exec: ['transaction'],
  watch: ['transaction'],
  wait: [],
  monitor: ['admin'],
  'acl|setuser': ['admin'],
  'acl|deluser': ['admin'],
  'acl|users': ['admin'],
  'acl|whoami': [],
};
const commands = Object.keys(categoriesByCommand);
const categories = [...new Set(Object.values(categoriesByCommand).flat())];

/** What one command needs. A single selector must grant all of it. */
export interface Need {
  readonly command: string;
  /** Each key, with the letters R and W for what the command does with it. */
  readonly keys?: Readonly<Record<string, string>>;
  readonly channels?: readonly string[];
}

interface Selector {
  commands: string[];
  keys: { modes: string; pattern: string }[];
  channels: string[];
}

interface User {
  /** Differs between a deleted user and a later one of the same name. */
  readonly birth: number;
  isOn: boolean;
  passwords: string[] | 'nopass';
  selectors: [root: Selector, ...others: Selector[]];
}

export interface Login {
  readonly name: string;
  readonly birth: number;
  readonly password: string | null;
}

/** The users at one moment. */
export class Rules {
  readonly #users: ReadonlyMap<string, User>;
  readonly #changeCount: number;

  constructor(users = new Map<string, User>(), changeCount = 0) {
    this.#users = users;
    this.#changeCount = changeCount;
  }

  /** Returns the rules after an ACL SETUSER or ACL DELUSER. */
  after(line: string): Rules {
    const [, verb, name = '', ...rules] = line.match(/\(.*?\)|\S+/g) ?? [];
    const users = new Map(this.#users);
    const old = users.get(name) ?? { ...blankUser(), birth: this.#changeCount };
    const [root, ...others] = old.selectors;
    const user: User = { ...old, selectors: [{ ...root }, ...others] };
    for (const rule of rules) applyToUser(user, rule);
    if (verb === 'deluser') users.delete(name);
    else users.set(name, user);
    return new Rules(users, this.#changeCount + 1);
  }

  has(name: string): boolean {
    return this.#users.has(name);
  }

  logIn(name: string, password: string | null): Login | null {
    const login = { name, password, birth: this.#users.get(name)?.birth ?? -1 };
    return this.accepts(login) ? login : null;
  }

  /** True if the login could be made now. */
  accepts(login: Login): boolean {
    const user = this.#userOf(login);
    if (!user?.isOn) return false;
    return user.passwords === 'nopass' || user.passwords.includes(login.password ?? '');
  }

  /** False once the user of a login has been deleted. */
  knows(login: Login): boolean {
    return this.#userOf(login) !== undefined;
  }

  allows(login: Login, ...needs: readonly Need[]): boolean {
    const selectors = this.#userOf(login)?.selectors ?? [];
    return needs.every((need) => selectors.some((selector) => grants(selector, need)));
  }

  /** A subscription goes on while the user has its channels, even without the command that began it. */
  letsHear(login: Login, { command, channels = [] }: Need): boolean {
    const selectors = this.#userOf(login)?.selectors ?? [];
    return channels.every((name) => selectors.some((each) => hasChannel(each, command, name)));
  }

  #userOf({ name, birth }: Login): User | undefined {
    const user = this.#users.get(name);
    return user?.birth === birth ? user : undefined;
  }
}

function matches(pattern: string, name: string): boolean {
  return pattern.endsWith('*') ? name.startsWith(pattern.slice(0, -1)) : name === pattern;
}

function hasChannel({ channels }: Selector, command: string, name: string): boolean {
  return channels.some((own) =>
    command === 'psubscribe' ? own === '*' || own === name : matches(own, name),
  );
}

function grants(selector: Selector, { command, keys = {}, channels = [] }: Need): boolean {
  const hasKey = ([key, modes]: [string, string]) =>
    selector.keys.some((own) => own.modes.includes(modes) && matches(own.pattern, key));
  return (
    selector.commands.includes(command) &&
    Object.entries(keys).every(hasKey) &&
    channels.every((name) => hasChannel(selector, command, name))
  );
}

const blankSelector = (): Selector => ({ commands: [], keys: [], channels: [] });

function blankUser(): Omit<User, 'birth'> {
  return { isOn: false, passwords: [], selectors: [blankSelector()] };
}

function applyToUser(user: User, rule: string): void {
  const listed = user.passwords === 'nopass' ? [] : user.passwords;
  if (rule === 'reset') Object.assign(user, blankUser());
  else if (rule === 'on' || rule === 'off') user.isOn = rule === 'on';
  else if (rule === 'nopass') user.passwords = 'nopass';
  else if (rule === 'resetpass') user.passwords = [];
  else if (rule.startsWith('>')) user.passwords = [...listed, rule.slice(1)];
  else if (rule === 'clearselectors') user.selectors = [user.selectors[0]];
  else if (rule.startsWith('(')) {
    const selector = blankSelector();
    for (const inner of rule.slice(1, -1).split(' ')) applyToSelector(selector, inner);
    user.selectors.push(selector);
  } else applyToSelector(user.selectors[0], rule);
}

/** The commands that each name in a rule stands for. */
const commandsByName = new Map<string, readonly string[]>([
  ...commands.map((command) => [command, [command]] as const),
  ...categories.map(
    (name) =>
      [`@${name}`, commands.filter((each) => categoriesByCommand[each]?.includes(name))] as const,
  ),
  ['acl', commands.filter((each) => each.startsWith('acl|'))],
  ['@all', commands],
]);
const commandNames = [...commandsByName.keys()];

function applyToSelector(selector: Selector, rule: string): void {
  const [sign, name] = [rule[0], rule.slice(1)];
  const named = commandsByName.get(name) ?? [];
  const { commands, keys, channels } = selector;
  if (rule === 'resetkeys') selector.keys = [];
  else if (rule === 'resetchannels') selector.channels = [];
  else if (sign === '~') selector.keys = [...keys, { modes: 'RW', pattern: name }];
  else if (sign === '%')
    selector.keys = [...keys, { modes: rule.charAt(1), pattern: rule.slice(3) }];
  else if (sign === '&') selector.channels = [...channels, name];
  else if (sign === '+') selector.commands = commands.concat(named);
  else selector.commands = commands.filter((command) => !named.includes(command));
}

function drawCommands(prng: Prng): string {
  return prng.pick(['+', '-']) + prng.pick(commandNames);
}

function drawKeys(prng: Prng): string {
  const patterns = prng.pick([['*'], ['*'], ['a:*', 'b:*'], ['a:*'], ['b:*'], []]);
  const rules = patterns.map((pattern) => prng.pick(['~', '~', '%R~', '%W~']) + pattern);
  return ['resetkeys', ...rules].join(' ');
}

function drawChannels(prng: Prng): string {
  const rules = prng.pick([['&*'], ['&a:*', '&b:*'], ['&a:*'], ['&b:*'], ['&a:news'], []]);
  return ['resetchannels', ...rules].join(' ');
}

function drawSelector(prng: Prng): string {
  const first = prng.chance(0.7) ? '+@all' : drawCommands(prng);
  return `${first} ${drawCommands(prng)} ${drawKeys(prng)} ${drawChannels(prng)}`;
}

/** Returns rules that replace all of a user's. The user then accepts the password `one`. */
export function drawUser(prng: Prng, isUnrestricted: boolean): string {
  const login = `reset on ${prng.pick(['>one', '>one', '>two >one', 'nopass'])}`;
  if (isUnrestricted) return `${login} ~* &* +@all`;
  return `${login} ${drawSelector(prng)}${prng.chance(0.4) ? ` (${drawSelector(prng)})` : ''}`;
}

/** For each aspect of a user, draws rules that change nothing else. */
export const drawRules = {
  commands: drawCommands,
  keys: drawKeys,
  channels: drawChannels,
  selectors: (prng: Prng) =>
    prng.pick(['clearselectors', `clearselectors (${drawSelector(prng)})`]),
  login: (prng: Prng) => prng.pick(['off', 'resetpass', 'resetpass >two', '>two', 'nopass']),
};
