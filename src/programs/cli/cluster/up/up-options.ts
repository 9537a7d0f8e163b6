/** The options of `up`. Ranges and combinations are checked in src/core/control, by planCluster. */

import { type Command, Option } from 'commander';
import { badOption } from '../../../../core/base/index.ts';
import {
  type ClusterOptions,
  clusterDefaults as defaults,
  engineNames,
  followerModes,
  type LessonOption,
  nodesMax,
  presetNames,
  raftPortOffset,
  readModes,
  sizeWarning,
  transportKinds,
} from '../../../../core/control/index.ts';
import { readPassword } from '../../shell/secret-files.ts';
import { readTls } from '../../shell/tls-files.ts';
import {
  readMs,
  readNumber,
  readRange,
  readRatio,
  readSeconds,
  readSize,
  type TypedSize,
} from '../option-values.ts';
import type { AccessFlags } from '../verbs/node-access.ts';
import { addDisplayOptions, type HostFlags } from './host-cluster.ts';

const waitSecondsMax = 86_400;

/** The flags that are cluster options, under their names on the command line. */
type OptionFlags = {
  readonly [Name in keyof typeof flagsByOption as (typeof flagsByOption)[Name]]?: ClusterOptions[Name];
};

export interface UpFlags extends Omit<OptionFlags, 'maxMemory'>, HostFlags, AccessFlags {
  readonly maxMemory?: TypedSize;
  /** False with --no-password. */
  readonly password?: boolean;
  readonly waitTimeout: number;
  readonly readyFile?: string;
  readonly detach?: boolean;
}

/**
 * Adds the options of `leto-cluster up`. Cluster defaults appear in the help but are not given to commander, because
 * `planCluster`, which fills them in, needs to know which options the user set.
 */
export function addUpOptions(command: Command): Command {
  addClusterOptions(command);
  addRaftOptions(command);
  addAccessOptions(command);
  addDisplayOptions(command)
    .option('--hide-values', 'show commands without their values, also in recordings')
    .option('--record <file>', 'record the run to a new file, for `replay` and `report`');
  return command
    .optionsGroup('Scripts:')
    .option('-d, --detach', 'run in the background, and return when the cluster is ready')
    .option(
      '--wait-timeout <seconds>',
      'how long to wait until the cluster is ready',
      readSeconds(0, waitSecondsMax),
      30,
    )
    .option('--ready-file <file>', 'write what `status --json` prints to this file when ready')
    .optionsGroup('Options:');
}

function choice(flags: string, help: string, choices: readonly string[], fallback: string): Option {
  return new Option(flags, `${help} (default: ${fallback})`).choices(choices);
}

const ports = 'n2 gets the next port, and 0 takes free ports';

export function portOption(): Option {
  const help = `RESP port of n1; ${ports} (default: ${defaults.port})`;
  return new Option('-p, --port <port>', help).argParser(readNumber);
}

export function engineOption(): Option {
  const help = 'with sentinel, run a real Redis master, replicas and Sentinels';
  return choice('--engine <name>', help, engineNames, defaults.engine);
}

export function transportOption(): Option {
  const help = 'transport between nodes';
  return choice('--transport <kind>', help, transportKinds, defaults.transport);
}

export function readsOption(): Option {
  return choice('--reads <mode>', 'consistency of reads', readModes, defaults.reads);
}

export function speedOption(): Option {
  const help = `speed of time: 1 is real time, 0.1 is ten times slower, 0 stops it (default: ${defaults.speed})`;
  return new Option('--speed <factor>', help).argParser(readRatio);
}

function addClusterOptions(command: Command): void {
  command
    .optionsGroup('Cluster:')
    .option(
      '-n, --nodes <count>',
      `1 to ${nodesMax} nodes; an existing data folder keeps its number (default: ${defaults.nodes})`,
      readNumber,
    )
    .option(
      '--data-dir <folder>',
      'folder for the data, kept when the cluster stops (default: a temporary folder)',
    )
    .option('--flush', 'flush temporary data to the device too, as --data-dir always does')
    .addOption(portOption())
    .option('--http-port <port>', `HTTP port of n1; ${ports} (default: off)`, readNumber)
    .addOption(transportOption())
    .option(
      '--raft-port <port>',
      `with tcp: Raft port of n1; ${ports} (default: port + ${raftPortOffset})`,
      readNumber,
    )
    .option(
      '--max-memory <size>',
      `limit for keys and values, as in 512mb or 1.5gb (default: ${defaults.maxMemoryBytes / 1024 ** 2}mb)`,
      readSize,
    )
    .addOption(speedOption())
    .addOption(engineOption());
}

function addRaftOptions(command: Command): void {
  command
    .optionsGroup('Raft:')
    .option(
      '--election-timeout <min-max>',
      `range of the random timeout, in ms (default: ${defaults.electionTimeoutMs.join('-')})`,
      readRange,
    )
    .option(
      '--heartbeat <ms>',
      `heartbeat interval, at most half of the shortest election timeout (default: ${defaults.heartbeatMs})`,
      readMs,
    )
    .addOption(
      choice(
        '--failover <mode>',
        'with fast, a closed connection to the leader counts as an election timeout',
        ['timeout', 'fast'],
        defaults.failover,
      ),
    )
    .option('--no-pre-vote', 'campaign without asking first, to show what PreVote prevents')
    .option('--no-check-quorum', 'lead without a majority, to show what CheckQuorum prevents');
}

function addAccessOptions(command: Command): void {
  command
    .optionsGroup('Clients:')
    .addOption(
      new Option(
        '--preset <name>',
        'the options for testing an application that has one REDIS_URL; other options override them',
      ).choices(presetNames),
    )
    .option(
      '--primary-port <port>',
      'one more port, which follows the leader; 0 takes a free port (default: off)',
      readNumber,
    )
    .option(
      '--keep-connections',
      'the primary port leaves open connections on a former leader; --follower then defaults to readonly',
    )
    .addOption(
      choice(
        '--follower <mode>',
        'how a follower answers a write',
        followerModes,
        defaults.follower,
      ),
    )
    .addOption(readsOption())
    .option(
      '--master-name <name>',
      "name of the master for Sentinel clients, besides mymaster and the cluster's name",
    )
    .option(
      '--notify-keyspace-events <classes>',
      "keyspace events that every node publishes, in Redis's letters, as in Ex or KEA (default: off)",
    )
    .option('--password-file <file>', 'file whose first line is the password for clients')
    .option('--no-password', 'open a --data-dir that had a password to clients without one')
    .option('--tls-cert <file>', 'certificate of the nodes; turns on TLS on all ports')
    .option('--tls-key <file>', 'private key of the nodes')
    .option('--tls-ca <file>', 'certificate of the CA that signs the certificates of clients');
}

/** Maps each option of `startCluster` to its flag, except for options that are read from files or have no flag. */
export const flagsByOption = {
  preset: 'preset',
  engine: 'engine',
  nodes: 'nodes',
  port: 'port',
  raftPort: 'raftPort',
  httpPort: 'httpPort',
  primaryPort: 'primaryPort',
  keepConnections: 'keepConnections',
  transport: 'transport',
  dataDir: 'dataDir',
  flush: 'flush',
  follower: 'follower',
  masterName: 'masterName',
  notifyKeyspaceEvents: 'notifyKeyspaceEvents',
  reads: 'reads',
  electionTimeoutMs: 'electionTimeout',
  heartbeatMs: 'heartbeat',
  failover: 'failover',
  preVote: 'preVote',
  checkQuorum: 'checkQuorum',
  maxMemoryBytes: 'maxMemory',
  speed: 'speed',
  hideValues: 'hideValues',
  record: 'record',
} as const satisfies Record<
  Exclude<keyof ClusterOptions, 'name' | 'password' | LessonOption | 'tls' | 'appendfsync'>,
  string
>;

interface ReadOptions {
  readonly options: ClusterOptions;
  /** Warnings to print about flag values, and about the password file. */
  readonly warnings: readonly string[];
}

/**
 * Converts flags to `startCluster` options. Flags that were not given are omitted.
 * @throws {LetoError} LETO_BAD_OPTION when the password file or a TLS file is invalid, or the TLS files do not match
 */
export function readClusterOptions(flags: UpFlags, name: string): ReadOptions {
  const { tlsCert: cert, tlsKey: key, tlsCa: ca } = flags;
  const tls = readTls({ cert, key, ca }, '--', Date.now());
  const { passwordFile, maxMemory } = flags;
  const isOpen = flags.password === false;
  if (isOpen && passwordFile !== undefined)
    throw badOption('--no-password does not go with --password-file; leave one of them out');
  const password =
    passwordFile === undefined ? null : readPassword(passwordFile, '--password-file');
  const unchanged = Object.entries(flagsByOption).map(([option, flag]) => [option, flags[flag]]);
  const options = {
    name,
    ...Object.fromEntries(unchanged),
    maxMemoryBytes: maxMemory?.bytes,
    password: isOpen ? false : password?.value,
    tls: tls ?? undefined,
  };
  const given = Object.entries(options).filter(([, value]) => value !== undefined);
  const aboutSize = maxMemory && sizeWarning('--max-memory', maxMemory.text);
  const warnings = [...(aboutSize ? [aboutSize] : []), ...(password?.warnings ?? [])];
  return { options: Object.fromEntries(given), warnings };
}
