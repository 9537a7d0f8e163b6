/**
 * The flags of `leto`, parsed as Go's flag package does: `-name value`, `-name=value`, `-name` alone for a switch, and
 * two dashes in place of one. As in goraft's raftd, a positional argument is the data folder. plan.ts interprets the
 * values.
 */

import { badOption, type LetoError } from '../../../core/base/index.ts';
import { checkDashes, isPasswordName, shownOption } from '../../../core/control/index.ts';

export interface Flag {
  readonly name: string;
  /** The name of the value in the usage; undefined for a switch. */
  readonly argument?: string;
  readonly defaultValue?: string;
  readonly help: string;
}

/**
 * The default HTTP port (flag -p). The Redis and Raft ports are the HTTP port plus these offsets, so up to 100 nodes
 * with consecutive HTTP ports do not collide, and all ports stay below the ephemeral range.
 */
export const raftdPorts = { http: 4001, listenOffset: 100, raftOffset: 200 } as const;

/** A pseudo-flag in the parsed flags, which records that the data folder was a positional argument. */
export const folderArgument = '<folder>';

/** All flags of `leto`, in the order in which `leto -h` lists them. */
export const flags = [
  {
    name: 'advertise',
    argument: 'host:port',
    help: 'address at which peers reach this node (default: the -raftbind address)',
  },
  {
    name: 'backup',
    argument: 'file',
    help:
      'write a backup to this file and exit; back up the running member at -join or, without -join, ' +
      'the data in -raftdir, whose node must be stopped',
  },
  {
    name: 'before-index',
    argument: 'index',
    help: 'when backing up -raftdir, leave out the log entry at this index and all later ones',
  },
  {
    name: 'cluster',
    argument: 'id,host:port;...',
    help: 'ids and Raft addresses of all nodes of a static cluster; give every node the same list',
  },
  {
    name: 'cluster-id',
    argument: 'id',
    help:
      'run only in the cluster that -init gave this id, and never create one; a node that starts without ' +
      'data or after its removal joins again through -join; after that, never start it on an older copy of its data',
  },
  {
    name: 'config',
    argument: 'file',
    help: 'settings file with one flag per line, as in "listen :5379"; command-line flags override it',
  },
  { name: 'debug', help: 'also log votes, snapshots and connections' },
  {
    name: 'election-timeout',
    argument: 'min-max',
    defaultValue: '300-600',
    help: 'range of the random election timeout, in ms; give every node the same',
  },
  {
    name: 'follower',
    argument: 'mode',
    defaultValue: 'error',
    help: 'how a follower answers commands that need the leader: error, readonly, moved or proxy',
  },
  {
    name: 'h',
    argument: 'host',
    help: 'host of the three ports of -p (default: localhost); without -p or a folder, print the help',
  },
  { name: 'heartbeat', argument: 'ms', defaultValue: '50', help: 'interval between heartbeats' },
  { name: 'http', argument: 'host:port', help: 'HTTP listen address (default: no HTTP)' },
  {
    name: 'id',
    argument: 'string',
    help: 'node id; with -p, the id in the data or node-<port> unless set',
  },
  {
    name: 'init',
    help:
      'create a cluster in -raftdir unless it holds data, print the id of the cluster, and exit; with ' +
      '-restore, create it from that backup',
  },
  {
    name: 'insecure',
    help: 'let other machines reach -listen, -http and -raftbind without a password, secret or TLS',
  },
  {
    name: 'no-password',
    help: 'open data that had a password to clients without one',
  },
  {
    name: 'join',
    argument: 'host:port',
    help:
      'join a cluster through the member with this Redis or HTTP address; a node that already has data ' +
      'asks that member for the addresses of the others',
  },
  {
    name: 'listen',
    argument: 'host:port',
    defaultValue: ':5379',
    help: 'listen address for Redis clients; with -cluster and -http, a free port unless set',
  },
  {
    name: 'master-name',
    argument: 'name',
    help: 'name of the master for Sentinel clients, besides mymaster and leto; give every node the same',
  },
  { name: 'node', argument: 'id', help: 'id of this node in the -cluster list' },
  {
    name: 'notify-keyspace-events',
    argument: 'classes',
    help: "keyspace events to publish, in Redis's letters, as in Ex or KEA; give every node the same",
  },
  {
    name: 'p',
    argument: 'port',
    help:
      `HTTP port, as in raftd; unless set, -listen is this port + ${raftdPorts.listenOffset} and -raftbind ` +
      `this port + ${raftdPorts.raftOffset}`,
  },
  {
    name: 'password-file',
    argument: 'file',
    help: 'file whose first line is the password for clients',
  },
  {
    name: 'raftbind',
    argument: 'host:port',
    defaultValue: ':15379',
    help: 'listen address for peers; with -cluster, the address in that list unless set',
  },
  {
    name: 'raftdir',
    argument: 'folder',
    defaultValue: './',
    help: 'data folder, which can also be given without the flag; unless set, ./node-<id> with -cluster and ./node-<port> with -p and no -id',
  },
  {
    name: 'restore',
    argument: 'file',
    help:
      'start a new cluster from this backup; -raftdir must hold no data; with -verify, exit after ' +
      'restoring',
  },
  {
    name: 'secret-file',
    argument: 'file',
    help: 'file with the secret that peers must prove they know',
  },
  {
    name: 'tls-ca',
    argument: 'file',
    help: 'certificate of the CA that signs the certificates of all nodes and clients',
  },
  {
    name: 'tls-cert',
    argument: 'file',
    help: 'certificate of this node; turns on TLS on all ports',
  },
  { name: 'tls-key', argument: 'file', help: 'private key of this node' },
  { name: 'trace', help: 'also log the name and key of each command' },
  {
    name: 'user',
    argument: 'name',
    help: 'ACL user as whom this node or -backup logs in to other members (default: the user "default")',
  },
  {
    name: 'user-password-file',
    argument: 'file',
    help: 'file whose first line is the password of -user (default: the -password-file)',
  },
  { name: 'v', help: 'log elections and membership changes' },
  { name: 'verify', help: 'check the data in -raftdir, print a summary, and exit' },
] as const satisfies readonly Flag[];

export type FlagName = (typeof flags)[number]['name'];

/** The parsed flags by name. A boolean flag has the string 'true' when on, and the empty string when off. */
export type FlagValues = ReadonlyMap<string, string> & {
  get(name: FlagName): string | undefined;
};

const switchValues: Readonly<Record<string, string>> = {
  true: 'true',
  1: 'true',
  false: '',
  0: '',
};

/**
 * Parses the arguments after the program's name; returns null when `-h` asks for the usage.
 * @throws {LetoError} LETO_BAD_OPTION
 */
export function parseFlags(args: readonly string[]): FlagValues | null {
  const values = new Map<string, string>();
  const folders: Folder[] = [];
  const rest = [...args];
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    const place = `argument ${args.length - rest.length}`;
    const { name, given } = splitFlag(word, place);
    if (name === null) {
      folders.push({ word, place });
      continue;
    }
    if (asksForHelp(name, given ?? rest[0])) return null;
    const flag = findFlag(name);
    if (!flag) throw unknownFlagError(name, place);
    values.set(
      name,
      flag.argument ? argumentOf(flag, given ?? rest.shift()) : switchOf(flag, given),
    );
  }
  if (values.has('h') && !values.has('p') && folders.length === 0) return null;
  return withFolder(values, folders);
}

/** A word that is no flag, and its place for errors, which do not repeat what may be a password. */
interface Folder {
  readonly word: string;
  readonly place: string;
}

function unknownFlagError(name: string, place: string): LetoError {
  const shown = shownOption(`-${name}`, dashedNames);
  const problem = `flag provided but not defined: ${shown === `-${name}` ? shown : `${shown} (${place})`}`;
  return flagError(
    isPasswordName(shown)
      ? `${problem}; put the password in a file, and name that with -password-file`
      : problem,
  );
}

/** Splits `-name=value`. The name is null for a word that does not begin with a dash of any kind. */
function splitFlag(
  word: string,
  place: string,
): { readonly name: string | null; readonly given?: string } {
  checkDashes(word, dashedNames);
  if (/^\P{Pd}/u.test(word)) return { name: null };
  const [, name, given] = /^--?([^-=][^=]*)(?:=(.*))?$/s.exec(word) ?? [];
  if (name === undefined)
    throw flagError(`${place} is not a flag; a flag begins with one hyphen or two`);
  return given === undefined ? { name } : { name, given };
}

/** True for `-help`, and for `-h` without a value. With a value, `-h` sets the host, as in raftd. */
function asksForHelp(name: string, next = '-'): boolean {
  return name === 'help' || (name === 'h' && next.startsWith('-'));
}

/** Takes the positional argument as the data folder, unless it looks like a mistake, such as `leto status`. */
function withFolder(values: FlagValues, words: readonly Folder[]): FlagValues {
  const [folder, another] = words;
  if (folder === undefined) return values;
  const isExpected = values.has('p') && another === undefined;
  const strayForm = isExpected ? /^(true|false|.*:\d+)$/i : /^([a-z]+|\d+|.*:\d+)$/i;
  const stray = words.find(({ word }) => strayForm.test(word));
  if (stray !== undefined)
    throw flagError(`${stray.place} is not a flag; for a data folder, write ./ before it`);
  if (another !== undefined || values.has('raftdir'))
    throw flagError(`${folder.place} and ${another?.place ?? '-raftdir'} are two data folders`);
  return new Map([...values, ['raftdir', folder.word], [folderArgument, folder.word]]);
}

/**
 * Parses the value of a flag from a settings file. Returns null when there is no such flag.
 * @throws {LetoError} LETO_BAD_OPTION
 */
export function parseSetting(name: string, text: string): string | null {
  const flag = findFlag(name);
  if (!flag) return null;
  if (!flag.argument) return switchOf(flag, text === '' ? undefined : text);
  return argumentOf(flag, text === '' ? undefined : text);
}

export const flagNames: readonly FlagName[] = flags.map(({ name }) => name);
const dashedNames = [...flagNames, 'help'].map((name) => `-${name}`);

export function defaultValueOf(name: FlagName): string {
  return findFlag(name)?.defaultValue ?? '';
}

export function findFlag(name: string): Flag | undefined {
  return flags.find((flag) => flag.name === name);
}

function argumentOf({ name }: Flag, value: string | undefined): string {
  if (value === undefined) throw flagError(`flag needs an argument: -${name}`);
  return value;
}

function switchOf({ name }: Flag, given = 'true'): string {
  const value = switchValues[given];
  if (value !== undefined) return value;
  throw flagError(`invalid boolean value for -${name}; it must be true or false`);
}

function flagError(message: string): LetoError {
  return badOption(`${message}; leto -h lists the flags`);
}

export function usage(): string {
  const lines = flags.map((flag: Flag) => {
    const initial = flag.defaultValue === undefined ? '' : ` (default "${flag.defaultValue}")`;
    const argument = flag.argument ? ` ${flag.argument}` : '';
    return `  -${flag.name}${argument}\n    \t${flag.help}${initial}`;
  });
  return [
    'Usage of leto:',
    ...lines,
    'As in raftd: leto -p 4002 -join localhost:4001 ~/node.2',
  ].join('\n');
}
