/** Turns the flags of `leto` into the settings of a node. The flags' syntax is in flags.ts. */

import { randomInt } from 'node:crypto';
import { resolve } from 'node:path';
import { badOption, type LetoError } from '../../../core/base/index.ts';
import {
  type Address,
  type ClusterOptions,
  checkKeyspaceEvents,
  checkMasterName,
  durationInMs,
  durationRange,
  type FollowerMode,
  followerModes,
  formatAddress,
  isValidName,
  isWildcard,
  matchName,
  type NodeId,
  type NodeSettings,
  nodeId,
  oneOf,
  parseAddress,
  planCluster,
  shownWord,
  type ValueKind,
} from '../../../core/control/index.ts';
import { userPath } from '../../../node/platform/index.ts';
import { holdsNodeData, nodeIdIn } from '../../../node/runtime/index.ts';
import { checkNodeCertificate } from '../shell/tls-files.ts';
import { defaultValueOf, type FlagName, type FlagValues } from './flags.ts';
import type { MemberEndpoint } from './join.ts';
import { type LogLevel, logLevels } from './log.ts';
import {
  type ClientPorts,
  checkSecret,
  exposureWarnings,
  type LetoProtection,
  type ListenEndpoint,
  memberAt,
  needsLogin,
  openEndpoints,
  readProtection,
} from './protection.ts';
import { isRaftdStyle, withRaftdFlags } from './raftd-flags.ts';
import { parseStaticCluster, type StaticCluster } from './static-members.ts';

/** The settings of a node, read from the flags and checked. */
export interface LetoPlan {
  readonly id: NodeId;
  readonly folder: string;
  /** The address to listen on for Redis clients. Port 0 means any free port. */
  readonly listen: Address;
  /** Null when the node serves no HTTP. */
  readonly http: Address | null;
  readonly raftBind: Address;
  /** Set when all ports are derived from the base port flag -p, so that port errors can mention that flag. */
  readonly usesPortFlag?: true;
  /** The addresses at which peers and clients reach the node. */
  readonly advertised: NonNullable<NodeSettings['advertised']>;
  /** The fixed member list from --cluster. Null without that flag. */
  readonly cluster: StaticCluster | null;
  /** From -cluster-id: the only cluster in which the node may run. Absent without that flag. */
  readonly clusterId?: string;
  /** The Redis or HTTP address of a member of the cluster to join; null when there is none. */
  readonly join: Address | null;
  /** Set for a node without data that joins with -user. Its log will lack the ACL users until it has caught up. */
  readonly joinsClusterWithUsers?: true;
  readonly protection: LetoProtection;
  /** From -insecure: other machines may reach a port that nothing protects. */
  readonly isInsecure?: true;
  readonly follower: FollowerMode;
  /** From -master-name: an additional name under which Sentinel clients can look up the leader. */
  readonly masterName?: string;
  /** From -notify-keyspace-events. Absent when events are off. */
  readonly notifyKeyspaceEvents?: string;
  readonly timing: Pick<ClusterOptions, 'electionTimeoutMs' | 'heartbeatMs'>;
  readonly level: LogLevel;
  readonly warnings: readonly string[];
}

const seedMax = 2 ** 48 - 1;

/**
 * Returns the node id stored in the data folder, if the flags give no id and follow the style of raftd (another Raft
 * server, whose flags `leto` accepts). Otherwise returns null.
 * @throws {LetoError} LETO_BAD_OPTION, or whatever `nodeIdIn` throws
 */
export async function readStoredId(flags: FlagValues): Promise<string | null> {
  if (!isRaftdStyle(flags) || flags.has('id') || flags.has('node')) return null;
  return nodeIdIn(folderOf(withRaftdFlags(flags, null), null));
}

/**
 * Derives all settings of a node. `storedId` comes from `readStoredId`.
 * @throws {LetoError} LETO_BAD_OPTION
 */
export function planLeto(given: FlagValues, storedId: string | null = null): LetoPlan {
  const flags = withRaftdFlags(given, storedId);
  const cluster = staticClusterOf(flags);
  const id = cluster ? memberOf(flags, cluster) : idOf(flags);
  const own = cluster?.members.get(id);
  const raftBind = own && !flags.has('raftbind') ? own : addressOf(flags, 'raftbind');
  const raft = own ?? (flags.has('advertise') ? addressOf(flags, 'advertise') : raftBind);
  if (isWildcard(raft)) throw noUsableAddressError(cluster);
  const listen = cluster && !flags.has('listen') ? anyPort : addressOf(flags, 'listen');
  const http = flags.has('http') ? addressOf(flags, 'http') : null;
  const knownHost = (address: Address) => (isWildcard(address) ? raft.host : address.host);
  const { protection, warnings } = readProtection(flags);
  checkSecret(protection);
  checkNodeCertificate(protection.tls);
  const isInsecure = Boolean(flags.get('insecure'));
  const folder = folderOf(flags, id);
  const readsUsers = !flags.get('init') && !flags.has('restore') && holdsNodeData(folder);
  const exposures = checkPorts({ listen, http, protection, raftBind }, isInsecure, readsUsers);
  return {
    id,
    folder,
    listen,
    http,
    raftBind,
    ...(isRaftdStyle(given) && { usesPortFlag: true }),
    advertised: { raft, respHost: knownHost(listen), httpHost: knownHost(http ?? listen) },
    cluster,
    ...clusterIdOf(flags),
    join: flags.has('join') ? joinAddressOf(flags, protection) : null,
    ...unknownUsersOf(flags, folder),
    protection,
    ...(isInsecure && { isInsecure }),
    follower: readFlag(flags, 'follower', oneOf(followerModes)),
    ...masterNameOf(flags),
    ...keyspaceEventsOf(flags),
    timing: timingOf(flags),
    level: [...logLevels].reverse().find((level) => flags.get(level)) ?? 'quiet',
    warnings: [...warnings, ...exposures],
  };
}

/**
 * Returns the node whose data `-verify` checks, and its folder; ignores all other flags.
 * @throws {LetoError} LETO_BAD_OPTION
 */
export function planVerify(
  given: FlagValues,
  storedId: string | null,
): Pick<LetoPlan, 'id' | 'folder'> {
  const flags = withRaftdFlags(given, storedId);
  const id = nodeId(flags.get('node') ?? idOf(flags));
  return { id, folder: folderOf(flags, id) };
}

/** A backup to take: of a running member, or of the data in a folder. */
export interface BackupPlan {
  readonly file: string;
  readonly member: MemberEndpoint | null;
  readonly folder: string;
  /** When backing up a data folder, log entries at this index and later are left out. */
  readonly beforeIndex?: number;
}

/**
 * Returns the source and the destination of `-backup`. Ignores flags that only apply to a running node.
 * @throws {LetoError} LETO_BAD_OPTION
 */
export function planBackup(flags: FlagValues, file: string): BackupPlan {
  const folder = folderOf(withRaftdFlags(flags, null), null);
  if (!flags.has('join')) return { file, member: null, folder, ...beforeIndexOf(flags) };
  const { protection } = readProtection(flags);
  return { file, member: memberAt(joinAddressOf(flags, protection), protection), folder };
}

function beforeIndexOf(flags: FlagValues): Pick<BackupPlan, 'beforeIndex'> {
  const text = flags.get('before-index');
  if (text === undefined) return {};
  if (/^[1-9]\d{0,14}$/.test(text)) return { beforeIndex: Number(text) };
  throw badFlag(
    'before-index',
    `is "${shownWord(text)}"; give the index of a log entry, such as 1042`,
  );
}

/**
 * Rejects -before-index where it has no effect, so that an operator does not believe entries were left out.
 * @throws {LetoError} LETO_BAD_OPTION
 */
export function checkBeforeIndex(flags: FlagValues): void {
  if (flags.has('before-index') && (!flags.has('backup') || flags.has('join')))
    throw badFlag(
      'before-index',
      'needs -backup and the -raftdir of a node that is down, without -join',
    );
}

/**
 * Checks that a node with these settings may begin a new cluster from a backup.
 * @throws {LetoError} LETO_BAD_OPTION
 */
export function checkRestore({ join, clusterId }: LetoPlan): void {
  const other = join ? '-join' : clusterId && '-cluster-id';
  if (other) throw badFlag('restore', `begins a new cluster, so it does not go with ${other}`);
}

/**
 * Rejects -init in combination with -backup, -verify or -cluster.
 * @throws {LetoError} LETO_BAD_OPTION
 */
export function checkInit(flags: FlagValues): void {
  const other = ['backup', 'verify', 'cluster'].find((name) => flags.get(name));
  if (flags.get('init') && other) throw badFlag('init', `does not go with -${other}`);
}

function clusterIdOf(flags: FlagValues): Pick<LetoPlan, 'clusterId'> {
  const clusterId = flags.get('cluster-id');
  if (clusterId === undefined) return {};
  if (flags.has('cluster'))
    throw badFlag('cluster-id', 'does not go with --cluster, whose list identifies the cluster');
  if (!/^[\w-]{1,64}$/.test(clusterId))
    throw badFlag('cluster-id', 'must be the id that leto -init prints');
  return { clusterId };
}

function unknownUsersOf(
  flags: FlagValues,
  folder: string,
): Pick<LetoPlan, 'joinsClusterWithUsers'> {
  const joinsAsUser = flags.has('join') && flags.has('user');
  return joinsAsUser && !holdsNodeData(folder) ? { joinsClusterWithUsers: true } : {};
}

function folderOf(flags: FlagValues, id: NodeId | null): string {
  const initial = id !== null && flags.has('node') ? `node-${id}` : defaultValueOf('raftdir');
  return resolve(userPath(flags.get('raftdir') ?? initial));
}

/** Parses -join, which is host:port or a URL. The URL's scheme neither selects the protocol nor turns TLS off. */
function joinAddressOf(flags: FlagValues, { tls }: LetoProtection): Address {
  const text = flags.get('join') ?? '';
  if (text.includes('@'))
    throw badFlag(
      'join',
      'takes no user or password; name the user with -user, and give the password with -password-file',
    );
  const [, secure, place = text] = /^(?:http|redis)(s?):\/\/(.*?)\/?$/i.exec(text) ?? [];
  if (secure && !tls)
    throw badFlag('join', `has a scheme which needs TLS; give -tls-cert, -tls-key and -tls-ca`);
  const address = parseAddress(place);
  if (address) return address;
  throw badFlag(
    'join',
    `is "${shownWord(text)}"; it must be host:port, as in localhost:4001, or such a URL`,
  );
}

/** The default Redis address with --cluster: any free port, because such a cluster's clients normally use HTTP. */
const anyPort: Address = { host: '127.0.0.1', port: 0 };

/** Parses the fixed member list of --cluster, if given. The flag and its error texts come from the goraft project. */
function staticClusterOf(flags: FlagValues): StaticCluster | null {
  if (!flags.has('cluster') && !flags.has('node')) return null;
  if (!flags.has('node')) throw missing('--node $index');
  if (!flags.has('http') && !flags.has('listen')) throw missing('--http $address');
  const text = flags.get('cluster');
  if (text) return parseStaticCluster(text);
  throw missing('--cluster $node1Id,$node1Address;...;$nodeNId,$nodeNAddress');
}

function memberOf(flags: FlagValues, { members }: StaticCluster): NodeId {
  const id = nodeId(matchName(flags.get('node') ?? '', [...members.keys()]));
  if (flags.has('id')) throw badFlag('id', 'and --node mean the same; give only one of them');
  if (flags.has('advertise'))
    throw badFlag('advertise', 'does not go with --cluster, which has the address; leave it out');
  if (members.has(id)) return id;
  const known = [...members.keys()].join(', ');
  throw badOption(
    `--node ${shownWord(id, [...members.keys()])} is not in --cluster, which has ${known}`,
  );
}

function missing(parameter: string): LetoError {
  return badOption(`Missing required parameter: ${parameter}`);
}

function noUsableAddressError(cluster: StaticCluster | null): LetoError {
  if (cluster) throw badFlag('cluster', 'must give an address at which peers reach this node');
  throw badFlag(
    'advertise',
    'is needed when -raftbind is a wildcard: peers must know where to reach this node',
  );
}

function idOf(flags: FlagValues): NodeId {
  const id = flags.get('id') ?? '';
  if (isValidName(id)) return nodeId(id);
  throw badFlag(
    'id',
    'is needed: 1 to 64 letters, digits, - and _, as in -id id1, unless you give -p',
  );
}

function timingOf(flags: FlagValues): LetoPlan['timing'] {
  const electionTimeoutMs = readFlag(flags, 'election-timeout', durationRange);
  const timing = { electionTimeoutMs, heartbeatMs: readFlag(flags, 'heartbeat', durationInMs) };
  // Throws if the two do not fit together.
  planCluster(timing);
  return timing;
}

function masterNameOf(flags: FlagValues): Pick<LetoPlan, 'masterName'> {
  const name = flags.get('master-name');
  return name === undefined ? {} : { masterName: checkMasterName(name) };
}

function keyspaceEventsOf(flags: FlagValues): Pick<LetoPlan, 'notifyKeyspaceEvents'> {
  const letters = flags.get('notify-keyspace-events');
  return letters ? { notifyKeyspaceEvents: checkKeyspaceEvents(letters) } : {};
}

function addressOf(flags: FlagValues, name: FlagName): Address {
  const mustBe = 'host:port, or :port on this machine';
  return readFlag(flags, name, { read: parseAddress, mustBe });
}

function readFlag<T>(
  flags: FlagValues,
  name: FlagName,
  { read, mustBe, choices }: ValueKind<T>,
): T {
  const text = flags.get(name) ?? defaultValueOf(name);
  const value = read(text);
  if (value !== null) return value;
  throw badFlag(name, `is "${shownWord(text, choices)}"; it must be ${mustBe}`);
}

/**
 * Returns warnings for the ports that other machines can use without protection. The ACL rules in a node's data may set or
 * remove the password, so the client ports of a node that `readsUsers` are checked once it has done so (leto-node.ts).
 * @throws {LetoError} LETO_BAD_OPTION for such a port without -insecure
 */
function checkPorts(
  plan: ClientPorts & Pick<LetoPlan, 'raftBind'>,
  isInsecure: boolean,
  readsUsers: boolean,
): string[] {
  const { protection, raftBind } = plan;
  const isOpen = protection.password === null && !readsUsers;
  const endpoints = [...(isOpen ? openEndpoints(plan) : []), peerEndpoint(raftBind, protection)];
  return endpoints.flatMap((each) => exposureWarnings(each, isInsecure));
}

function peerEndpoint(address: Address, { secret }: LetoProtection): ListenEndpoint {
  return {
    flag: 'raftbind',
    address,
    risk: 'anyone there can take over the cluster',
    isProtected: secret !== null,
    missingProtection: 'no secret',
    remedy: 'choose a loopback address, give -secret-file',
  };
}

function badFlag(name: FlagName, message: string): LetoError {
  return badOption(`-${name} ${message}`);
}

/** Returns a new node's initial Raft membership. It is empty for a joining node, which gets it from the leader. */
export function initialMembers({ id, join, cluster, advertised }: LetoPlan) {
  if (join) return { voters: [] };
  const members = cluster?.members ?? new Map([[id, advertised.raft]]);
  const addresses = Object.fromEntries(
    [...members].map(([member, address]) => [member, formatAddress(address)]),
  );
  return { voters: [...members.keys()], addresses };
}

/** Returns the settings in the form that src/node/runtime takes. */
export function toLetoNodeSettings(plan: LetoPlan, clusterId: string): NodeSettings {
  const { id, folder, listen, http, raftBind, cluster, advertised, follower } = plan;
  const { login: _, ...protection } = plan.protection;
  const orPort = plan.usesPortFlag ? ' or -p' : '';
  return {
    ...planCluster({ follower, ...plan.timing }),
    masterName: plan.masterName ?? null,
    notifyKeyspaceEvents: plan.notifyKeyspaceEvents ?? '',
    id,
    cluster: 'leto',
    clusterId,
    host: listen.host,
    respPort: listen.port,
    transport: 'tcp',
    raftHost: raftBind.host,
    raftPort: raftBind.port,
    httpHost: http?.host ?? listen.host,
    httpPort: http?.port ?? null,
    portFlags: {
      resp: `-listen${orPort}`,
      raft: cluster ? '--cluster' : `-raftbind${orPort}`,
      http: plan.usesPortFlag ? '-p' : '-http',
    },
    advertised,
    // A cluster's founding node campaigns at once. With a fixed member list (--cluster), there is no such node.
    campaignsFirst: cluster === null,
    ...protection,
    needsLogin: needsLogin(plan, plan.isInsecure ?? false),
    keepsData: true,
    joinsClusterWithUsers: plan.joinsClusterWithUsers ?? false,
    dataDir: folder,
    prngSeed: randomInt(seedMax),
  };
}
