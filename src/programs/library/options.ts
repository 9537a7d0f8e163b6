/** Defines the options of `startCluster`, and validates their names and types. src/core/control checks ranges. */

import * as v from 'valibot';
import { badOption } from '../../core/base/index.ts';
import {
  type ClusterOptions,
  engineNames,
  followerModes,
  type LessonOption,
  presetNames,
  readModes,
  type TlsSettings,
  transportKinds,
} from '../../core/control/index.ts';
import { abortSignalOption, optionComplaint, optionsObject } from './option-checks.ts';

/** The options of `startCluster`. By default, `preset` is `managed-redis`, and `port` is 0, which takes free ports. */
export interface StartOptions extends ClusterOptions {
  /**
   * Aborting this signal closes the cluster immediately.
   * @example await startCluster({ signal: t.signal });
   */
  readonly signal?: AbortSignal;
}

const port = v.number('a port number');
const milliseconds = v.number('a number of milliseconds');
const text = v.string('a string');
const flag = v.boolean('true or false');

function oneOf<const T extends readonly string[]>(...names: T) {
  return v.picklist(names, `one of ${names.join(', ')}`);
}

/** The schema of each option. Its message completes the sentence "<option> is <value>; it must be ...". */
const checks = {
  preset: oneOf(...presetNames),
  name: text,
  engine: oneOf(...engineNames),
  nodes: v.number('a number from 1 to 9'),
  port,
  raftPort: port,
  httpPort: v.nullable(port),
  primaryPort: v.nullable(port),
  keepConnections: flag,
  transport: oneOf(...transportKinds),
  dataDir: v.nullable(text),
  flush: flag,
  appendfsync: oneOf('always', 'no'),
  follower: oneOf(...followerModes),
  masterName: v.nullable(text),
  notifyKeyspaceEvents: v.string("a string of Redis's letters, such as 'Ex'"),
  reads: oneOf(...readModes),
  electionTimeoutMs: v.custom<readonly [number, number]>(
    (value) => v.is(v.strictTuple([v.number(), v.number()]), value),
    'a pair of numbers, such as [300, 600]',
  ),
  heartbeatMs: milliseconds,
  failover: oneOf('timeout', 'fast'),
  preVote: flag,
  checkQuorum: flag,
  maxMemoryBytes: v.number('a number of bytes'),
  speed: v.number('a number'),
  password: v.nullable(v.union([v.string(), v.literal(false)], 'a string, or false')),
  tls: v.custom<TlsSettings>(
    (value) => v.is(v.strictObject({ cert: v.string(), key: v.string(), ca: v.string() }), value),
    'an object of the PEM texts cert, key and ca',
  ),
  hideValues: flag,
  record: text,
  signal: abortSignalOption,
} satisfies Record<Exclude<keyof StartOptions, LessonOption>, v.GenericSchema>;

const schema = v.pipe(
  optionsObject,
  v.strictObject(v.entriesFromObjects([v.partial(v.object(checks))])),
);

/**
 * Validates option names and types, and returns the options without those that are undefined or null.
 * @throws {LetoError} LETO_BAD_OPTION
 */
export function checkOptions(options: StartOptions): StartOptions {
  const result = v.safeParse(schema, options);
  if (!result.success) throw badOption(optionComplaint(result.issues[0], Object.keys(checks)));
  const given = Object.entries(result.output).filter(
    ([, value]) => value !== undefined && value !== null,
  );
  return Object.fromEntries(given);
}
