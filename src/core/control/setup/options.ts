/**
 * The options that `up` and `startCluster` accept, with their validation and defaults. Each node receives the relevant
 * ones as NodeSettings (node-settings.ts).
 */

import { badOption } from '../../base/index.ts';
import { type NodeId, nodeId, type ReadMode } from '../../raft/index.ts';
import { checkSpeed } from '../intents/check-intent.ts';
import { defaultClusterName } from '../intents/intents.ts';
import { shownWord } from '../values/shown-words.ts';
import { portMax } from './address.ts';
import { checkSentinelOptions, type EngineName, engineNames } from './engines.ts';
import { checkKeyspaceEvents } from './keyspace-events.ts';
import {
  type FollowerMode,
  followerModes,
  readModes,
  type TlsSettings,
  type TransportKind,
  transportKinds,
} from './node-settings.ts';
import { type PresetName, presetDefaults, presetNames } from './presets.ts';

/** The options of `up` and `startCluster`. Each has a default. */
export interface ClusterOptions {
  /**
   * `managed-redis` is the set-up for testing an application that has one `REDIS_URL`. It stands for `primaryPort: 0`,
   * `keepConnections: true`, `follower: 'readonly'`, `electionTimeoutMs: [1000, 2000]` and `failover: 'fast'`, each of
   * which you can override. It is the default of `startCluster`, but not of `up`.
   */
  readonly preset?: PresetName;
  /** The name of the cluster: 1 to 64 letters, digits, `-` and `_`. Other processes find the cluster by it. */
  readonly name?: string;
  /**
   * `sentinel` runs a real Redis or Valkey master, replicas and Sentinels instead of Raft nodes, with the `redis-server`
   * or `valkey-server` on PATH.
   */
  readonly engine?: EngineName;
  /** The number of nodes, 1 to 9, called n1, n2, ... An existing data folder keeps its node count. */
  readonly nodes?: number;
  /** The RESP port of n1; n2 has the next one, and so on. 0 uses free ports. */
  readonly port?: number;
  /** The Raft port of n1 with `tcp`, by default `port` + 10000. 0 uses free ports. */
  readonly raftPort?: number;
  /** The HTTP port of n1; n2 gets the next one, and so on. 0 uses free ports. If omitted, HTTP is off. */
  readonly httpPort?: number;
  /** One more port, which relays to whichever node leads. 0 uses a free port, which is the default of `startCluster`. */
  readonly primaryPort?: number;
  /**
   * Makes the primary port move only new connections to a new leader, as a change in DNS does. An open connection stays
   * on its node until that node dies. The default of `follower` is then `readonly`. It is on by default in `startCluster`.
   */
  readonly keepConnections?: boolean;
  readonly transport?: TransportKind;
  /** The folder for the data. Without it, a temporary folder is used and deleted at the end. */
  readonly dataDir?: string;
  /**
   * Makes a temporary cluster flush its writes to the device. With `dataDir`, a cluster always does. It has no effect
   * on the engine `sentinel`: see `appendfsync`.
   */
  readonly flush?: boolean;
  /** Redis's setting on the engine `sentinel`. `no` is faster than the default `always`, but WAITAOF confirms nothing. */
  readonly appendfsync?: 'always' | 'no';
  readonly follower?: FollowerMode;
  /** The name by which Sentinel clients ask for the master, if it is neither `mymaster` nor the cluster's name. */
  readonly masterName?: string;
  /**
   * Turns on keyspace events on every node, so that they go on after a failover or a restart. It takes the letters of
   * Redis's `notify-keyspace-events`, such as `Ex` for expired keys.
   */
  readonly notifyKeyspaceEvents?: string;
  /** `lease` makes `timeout` the default of `failover`, because fast failover turns leases off. */
  readonly reads?: ReadMode;
  /** Each election timeout is drawn at random from [min, max), in milliseconds. */
  readonly electionTimeoutMs?: readonly [min: number, max: number];
  readonly heartbeatMs?: number;
  /**
   * With `fast`, the default of `startCluster`, a closed connection to the leader starts a PreVote immediately. With
   * `timeout`, a killed leader is replaced only after `electionTimeoutMs`.
   */
  readonly failover?: 'timeout' | 'fast';
  readonly preVote?: boolean;
  readonly checkQuorum?: boolean;
  /** @internal For lessons: an AppendEntries carries one entry, so that each can be watched on its way. */
  readonly oneEntryPerMessage?: boolean;
  /** @internal For lessons: if false, a snapshot discards all the entries it covers, even from a short log. */
  readonly logTail?: boolean;
  /** @internal For lessons: a lease survives clock steps and forced timeouts, to show how lease reads can fail. */
  readonly trustClocks?: boolean;
  /** @internal For lessons: with false, n1 waits for its election timer like the other nodes of a new cluster. */
  readonly firstLeader?: boolean;
  /** @internal For lessons: the nodes draw the same election timeouts in every run. */
  readonly fixedSeeds?: boolean;
  readonly maxMemoryBytes?: number;
  /** Virtual milliseconds per real one: 0, or from 0.01 to 1. */
  readonly speed?: number;
  /**
   * The password that clients must give with AUTH or HELLO. A `dataDir` that had a password, or TLS in its place, is
   * refused without one. `false` opens it to all clients.
   */
  readonly password?: string | false;
  /** Turns on TLS on all ports of the nodes. Clients need a certificate of the CA. */
  readonly tls?: TlsSettings;
  /** Shows the keys of commands without their values, wherever the log is shown. */
  readonly hideValues?: boolean;
  /** A new file to record the run to, from its start. */
  readonly record?: string;
}

/** The credentials that a client needs to connect. */
export interface ClientAccess extends Pick<ClusterOptions, 'tls'> {
  readonly password?: string;
}

/** Checked options, with every default filled in. */
export type ClusterPlan = Readonly<ReturnType<typeof planCluster>>;

export const nodesMax = 9;
const timeoutMsMax = 60_000;
const defaultPort = 5379;
export const raftPortOffset = 10_000;

export const clusterDefaults = {
  preset: null,
  name: defaultClusterName,
  engine: 'raft',
  nodes: 3,
  port: defaultPort,
  httpPort: null,
  primaryPort: null,
  keepConnections: false,
  transport: 'message-port',
  dataDir: null,
  flush: false,
  follower: 'error',
  masterName: null,
  notifyKeyspaceEvents: '',
  reads: 'linearizable',
  electionTimeoutMs: [300, 600],
  heartbeatMs: 50,
  failover: 'timeout',
  preVote: true,
  checkQuorum: true,
  maxMemoryBytes: 512 * 1024 ** 2,
  speed: 1,
  password: null,
  tls: null,
  hideValues: false,
  record: null,
} as const;

const allDefaults = {
  ...clusterDefaults,
  oneEntryPerMessage: false,
  logTail: true,
  trustClocks: false,
  firstLeader: true,
  fixedSeeds: false,
};

/**
 * Checks options and fills in the defaults.
 * @throws {LetoError} LETO_BAD_OPTION, with the option's name and its allowed values
 */
export function planCluster(options: ClusterOptions) {
  const defined = Object.entries(options).filter(([, value]) => value !== undefined);
  const given: ClusterOptions = Object.fromEntries(defined);
  const follower: FollowerMode = given.keepConnections ? 'readonly' : allDefaults.follower;
  const defaults = { ...allDefaults, follower, ...presetDefaults(given) };
  const all = { ...defaults, ...given };
  const nodes = checkWholeNumber('nodes', all.nodes, 1, nodesMax);
  const [shortestMs, longestMs] = checkPair('election timeout', all.electionTimeoutMs);
  const plan = {
    preset: all.preset === null ? null : checkOneOf('preset', all.preset, presetNames),
    name: all.name,
    engine: checkEngine(all.engine, defined, defaults),
    /** The nodes of a new cluster. An existing data folder has its own list. */
    ids: Array.from({ length: nodes }, (_, at) => nodeId(`n${at + 1}`)),
    /** True if the user specified the node count. A data folder with a different count is then rejected. */
    isSizeGiven: options.nodes !== undefined,
    port: checkPort('port', all.port, nodes),
    raftPort: toRaftPort(all, nodes),
    /** Null when HTTP is off. */
    httpPort: all.httpPort === null ? null : checkPort('http port', all.httpPort, nodes),
    primaryPort: all.primaryPort === null ? null : checkPort('primary port', all.primaryPort, 1),
    keepConnections: checkOneOf('keep-connections', all.keepConnections, [true, false]),
    transport: checkOneOf('transport', all.transport, transportKinds),
    dataDir: all.dataDir,
    flush: toFlush(options),
    follower: checkOneOf('follower', all.follower, followerModes),
    masterName: all.masterName === null ? null : checkMasterName(all.masterName),
    notifyKeyspaceEvents: checkKeyspaceEvents(all.notifyKeyspaceEvents),
    reads: checkOneOf('reads', all.reads, readModes),
    electionTimeoutMsMin: checkWholeNumber('election timeout', shortestMs, 1, timeoutMsMax),
    electionTimeoutMsMax: checkWholeNumber('election timeout', longestMs, 2, timeoutMsMax),
    heartbeatIntervalMs: checkWholeNumber('heartbeat', all.heartbeatMs, 1, timeoutMsMax),
    fastFailover: checkOneOf('failover', all.failover, ['timeout', 'fast']) === 'fast',
    preVote: checkOneOf('pre-vote', all.preVote, [true, false]),
    checkQuorum: checkOneOf('check-quorum', all.checkQuorum, [true, false]),
    oneEntryPerMessage: checkOneOf('one-entry-per-message', all.oneEntryPerMessage, [true, false]),
    logTail: checkOneOf('log-tail', all.logTail, [true, false]),
    trustClocks: checkOneOf('trust-clocks', all.trustClocks, [true, false]),
    firstLeader: checkOneOf('first-leader', all.firstLeader, [true, false]),
    fixedSeeds: checkOneOf('fixed-seeds', all.fixedSeeds, [true, false]),
    maxMemoryBytes: checkWholeNumber('max memory', all.maxMemoryBytes, 1, 2 ** 50),
    speed: all.speed,
    password: all.password === false ? null : all.password,
    asksForNoPassword: all.password === false,
    tls: all.tls,
    hideValues: all.hideValues,
    record: all.record,
  };
  checkName(plan.name);
  checkTimeouts(plan);
  checkPorts(plan);
  checkSpeed(plan.speed);
  if (plan.dataDir === '') throw badOption('the data dir has an empty name; name a folder');
  if (plan.password === '') throw badOption('the password is empty');
  return plan;
}

function checkEngine(
  engine: EngineName,
  given: readonly [string, unknown][],
  defaults: Readonly<Record<string, unknown>>,
): EngineName {
  const changed = given.filter(([name, value]) => value !== defaults[name]);
  if (engine === 'sentinel') checkSentinelOptions(changed);
  return checkOneOf('engine', engine, engineNames);
}

function toFlush({ engine, flush, dataDir, appendfsync }: ClusterOptions): boolean {
  if (engine === 'sentinel')
    return checkOneOf('appendfsync', appendfsync ?? 'always', ['always', 'no']) === 'always';
  if (appendfsync !== undefined)
    throw badOption('only the engine sentinel supports appendfsync; leave that option out');
  return flush || typeof dataDir === 'string';
}

function checkWholeNumber(name: string, value: number, min: number, max: number): number {
  if (Number.isInteger(value) && value >= min && value <= max) return value;
  throw badOption(`${name} is ${value}; it must be a whole number from ${min} to ${max}`);
}

/** @throws {LetoError} LETO_BAD_OPTION unless `pair` is an array of two elements */
export function checkPair<T extends readonly [number, number]>(name: string, pair: T): T {
  if (Array.isArray(pair) && pair.length === 2) return pair;
  throw badOption(`${name} is ${JSON.stringify(pair)}; it must be a pair of numbers: [min, max]`);
}

function checkOneOf<T extends string | boolean>(name: string, value: T, allowed: readonly T[]): T {
  if (allowed.includes(value)) return value;
  throw badOption(`${name} is ${value}; it must be one of ${allowed.join(', ')}`);
}

function checkPort(name: string, port: number, nodes: number): number {
  checkWholeNumber(name, port, 0, portMax);
  if (port === 0 || port + nodes - 1 <= portMax) return port;
  throw badOption(`${name} ${port} leaves no room for ${nodes} nodes; choose a lower one`);
}

function toRaftPort(
  options: Pick<ClusterOptions, 'transport' | 'raftPort'> & { readonly port: number },
  nodes: number,
): number {
  const { raftPort } = options;
  const given = raftPort === undefined ? null : checkPort('raft port', raftPort, nodes);
  if (options.transport !== 'tcp') return 0;
  if (given !== null) return given;
  if (options.port === 0) return 0;
  const derived = options.port + raftPortOffset;
  if (derived + nodes - 1 <= portMax) return derived;
  const highest = portMax - raftPortOffset - nodes + 1;
  throw badOption(
    `raft port is ${derived}, which is the port plus ${raftPortOffset}; choose a --raft-port from 0 ` +
      `to ${portMax}, or a port up to ${highest}`,
  );
}

export function isValidName(text: string): boolean {
  return /^[A-Za-z0-9_-]{1,64}$/.test(text);
}

/** @throws {LetoError} LETO_BAD_OPTION when `name` may not be the name of a cluster */
export function checkName(name: string): void {
  if (isValidName(name)) return;
  throw badOption(`the name "${shownWord(name)}" must consist of 1 to 64 letters, digits, - and _`);
}

/** The default name by which Sentinel clients ask for the master. Leto nodes always accept it. */
export const usualMasterName = 'mymaster';

/**
 * Validates a master name by Sentinel's rules. A space would break Sentinel's events, which are space-separated.
 * @throws {LetoError} LETO_BAD_OPTION
 */
export function checkMasterName(name: string): string {
  if (/^[A-Za-z0-9._-]{1,64}$/.test(name)) return name;
  throw badOption(
    `the master name ${JSON.stringify(shownWord(name))} must consist of 1 to 64 letters, digits, ., - and _`,
  );
}

function checkTimeouts(plan: ClusterPlan): void {
  const { electionTimeoutMsMin: min, electionTimeoutMsMax: max, heartbeatIntervalMs } = plan;
  if (min >= max) {
    throw badOption(
      `election timeout ${min}-${max}: the first number must be lower than the second`,
    );
  }
  if (2 * heartbeatIntervalMs <= min) return;
  throw badOption(
    `a heartbeat of ${heartbeatIntervalMs} ms needs an election timeout of at least ` +
      `${2 * heartbeatIntervalMs} ms, or followers would time out on a healthy leader`,
  );
}

function checkPorts(plan: ClusterPlan): void {
  const { port, raftPort, httpPort, primaryPort, ids } = plan;
  if (plan.keepConnections && primaryPort === null)
    throw badOption('--keep-connections is a setting of the primary port; add --primary-port');
  const owner = ids.find((_, at) =>
    [port, raftPort, httpPort].some((first) => first && first + at === primaryPort),
  );
  if (owner)
    throw badOption(`port ${primaryPort} belongs to ${owner}; choose another --primary-port`);
  checkNoOverlap(['RESP', port], ['raft', raftPort], ids.length);
  checkNoOverlap(['RESP', port], ['HTTP', httpPort ?? 0], ids.length);
  checkNoOverlap(['raft', raftPort], ['HTTP', httpPort ?? 0], ids.length);
}

type PortRange = readonly [name: string, first: number];

function checkNoOverlap(
  [name, first]: PortRange,
  [other, otherFirst]: PortRange,
  count: number,
): void {
  if (first === 0 || otherFirst === 0 || Math.abs(first - otherFirst) >= count) return;
  throw badOption(`${name} ports from ${first} and ${other} ports from ${otherFirst} overlap`);
}

/** @internal The options that only a lesson can set. */
export type LessonOption =
  'oneEntryPerMessage' | 'logTail' | 'trustClocks' | 'firstLeader' | 'fixedSeeds';

/**
 * Rejects unknown option names, so that a misspelt option is not silently ignored.
 * @throws {LetoError} LETO_BAD_OPTION when `options` is not an object, or has a name that is not `allowed`
 * @example checkOptionNames({ delay: 5 }, ['drop', 'delayMs']); // there is no option delay; use drop or ...
 */
export function checkOptionNames(options: object, allowed: readonly string[]): void {
  const names = allowed.join(' or ');
  if (!isOptionsObject(options)) throw badOption(`the options must be an object with ${names}`);
  const unknown = Object.keys(options).find((name) => !allowed.includes(name));
  if (unknown !== undefined) throw badOption(`there is no option ${unknown}; use ${names}`);
}

/** False for a promise, an array or a flag. The tag also tells objects from another realm, such as Jest's sandbox. */
export function isOptionsObject(value: unknown): value is object {
  return Object.prototype.toString.call(value) === '[object Object]';
}

/**
 * Rejects what a caller in JavaScript has passed beyond the `count` arguments of a method, such as options or a second
 * node, because the method would otherwise do less than the caller believes.
 * @throws {LetoError} LETO_BAD_OPTION
 */
export function checkArgumentCount(method: string, given: ArrayLike<unknown>, count: number): void {
  if (Array.from(given).every((value, at) => at < count || value === undefined)) return;
  const takes = ['no arguments', 'only one argument'][count] ?? `only ${count} arguments`;
  throw badOption(`${method}() takes ${takes}; leave out the rest`);
}

/** Returns the id for a node that is added. @throws {LetoError} LETO_BAD_OPTION when none is free */
export function firstFreeId(isFree: (id: NodeId) => boolean): NodeId {
  const id = Array.from({ length: nodesMax }, (_, at) => nodeId(`n${at + 1}`)).find(isFree);
  if (id) return id;
  throw badOption(`no id from n1 to n${nodesMax} is free; remove a node first`);
}
