/** Lists the options that each cluster backend (engine) accepts. The backends are our Raft and Redis Sentinel. */

import { badOption } from '../../base/index.ts';

export const engineNames = ['raft', 'sentinel'] as const;

/** `raft` is our own. `sentinel` is a real Redis or Valkey master with replicas and Sentinels. */
export type EngineName = (typeof engineNames)[number];

/** The options allowed with Redis Sentinel. That backend never shows values, and has one way to fail over. */
const sentinelOptions = [
  'engine',
  'preset',
  'name',
  'nodes',
  'port',
  'primaryPort',
  'keepConnections',
  'masterName',
  'notifyKeyspaceEvents',
  'electionTimeoutMs',
  'failover',
  'hideValues',
  'flush',
  'appendfsync',
];

/** The other options of which one value describes what that backend does anyway. */
const sentinelValues: Readonly<Record<string, unknown>> = { follower: 'readonly', password: false };

/** How error messages name the options whose flag is not simply the option's name in kebab case. */
const optionWords: Readonly<Record<string, string>> = {
  password: 'a password',
  tls: 'TLS',
  heartbeatMs: 'a heartbeat interval',
  maxMemoryBytes: 'a memory limit',
  preVote: 'PreVote',
  checkQuorum: 'CheckQuorum',
};

/**
 * Checks that a real Redis with Sentinel supports every non-default option, given in `changed`.
 * @throws {LetoError} LETO_BAD_OPTION, naming the first unsupported option
 */
export function checkSentinelOptions(changed: readonly (readonly [string, unknown])[]): void {
  const [name] =
    changed.find(
      ([option, value]) => !sentinelOptions.includes(option) && sentinelValues[option] !== value,
    ) ?? [];
  if (name === undefined) return;
  const what =
    optionWords[name] ?? `--${name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
  throw badOption(`the engine sentinel does not support ${what}; leave that option out`);
}
