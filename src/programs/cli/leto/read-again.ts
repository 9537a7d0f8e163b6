/** Handles SIGHUP in a running `leto`: reloads the certificates, the passwords, -user and the log level. */

import { statSync } from 'node:fs';
import { badOption, toErrorData } from '../../../core/base/index.ts';
import {
  checkLoginKept,
  formatAddress,
  isLoopback,
  loginChoiceOf,
} from '../../../core/control/index.ts';
import { loginIn } from '../../../node/runtime/index.ts';
import { withConfigFile } from './config-file.ts';
import type { FlagValues } from './flags.ts';
import type { LetoNode } from './leto-node.ts';
import type { LetoLog } from './log.ts';
import { type LetoPlan, planLeto } from './plan.ts';
import { checkSecret, exposureWarnings, openEndpoints } from './protection.ts';

/** The settings with which the node was started. */
export interface StartSettings {
  /** The flags of the command line. */
  readonly given: FlagValues;
  /** Those flags together with the settings of the -config file. */
  readonly flags: FlagValues;
  readonly plan: LetoPlan;
}

/**
 * Reloads the settings and applies those that can change at run time. If any setting is invalid, nothing changes and
 * the reason is logged.
 */
export function readAgain(
  started: StartSettings,
  node: Pick<LetoNode, 'protection' | 'protect' | 'isUnprotectedWith'>,
  log: LetoLog,
): void {
  const { id, folder } = started.plan;
  try {
    const warn = (warning: string) => log.warn(`WARNING: ${warning}`);
    const flags = currentFlags(started);
    const plan = planLeto(flags, id);
    const { protection, level } = plan;
    checkSecret({ ...protection, secret: node.protection.secret });
    const exposed = node.isUnprotectedWith(protection)
      ? checkOpenPorts(started.plan, plan, node)
      : [];
    checkLoginKept(folder, loginIn(folder), loginChoiceOf(protection, '-'));
    // This is the last step that can fail, and it then changes nothing.
    node.protect(protection);
    log.setLevel(level);
    for (const warning of new Set([...plan.warnings, ...exposed])) warn(warning);
    log.notice(`${id} has read its certificates, password and log level again`);
    const fixed = fixedChanges(started.plan, plan);
    if (fixed.length > 0) log.warn(`${id} must be restarted to change ${fixed.join(', ')}`);
  } catch (error) {
    log.warn(`${id} keeps its settings: ${toErrorData(error).message}`);
  }
}

/** Reads the -config file again. A pipe is empty once it has been read, so its settings from the start still apply. */
function currentFlags(started: StartSettings): FlagValues {
  const flags = withConfigFile(started.given);
  const file = flags.get('config');
  const addsNothing = flags.size === started.given.size;
  return file !== undefined && addsNothing && statSync(file).isFIFO() ? started.flags : flags;
}

/**
 * Returns the warnings for a reload after which clients need no password. It checks the ports that are in use: the new
 * settings may turn TLS on or name loopback addresses, but those changes need a restart.
 * @throws {LetoError} LETO_BAD_OPTION if the reload would open a port that other machines can reach
 */
function checkOpenPorts(
  started: LetoPlan,
  plan: LetoPlan,
  node: Pick<LetoNode, 'protection' | 'isUnprotectedWith'>,
): string[] {
  const { listen, http } = started;
  const { tls } = node.protection;
  const exposed = [listen, http].find((address) => address && !isLoopback(address));
  const opensNow = !node.isUnprotectedWith(node.protection);
  if (opensNow && exposed && tls === null && !plan.isInsecure)
    throw badOption(
      `the new settings have no password, but other machines can still reach ${formatAddress(exposed)}; ` +
        'put password-file back, or restart the node',
    );
  // Settings with which the node could not start again are invalid.
  if (plan.protection.password === null)
    for (const endpoint of openEndpoints(plan))
      exposureWarnings(endpoint, plan.isInsecure ?? false);
  const inUse = openEndpoints({ listen, http, protection: { ...plan.protection, tls } });
  return inUse.flatMap((endpoint) => exposureWarnings(endpoint, true));
}

/** Returns the names of the changed settings that only take effect after a restart. */
function fixedChanges(started: LetoPlan, plan: LetoPlan): string[] {
  const texts = (of: LetoPlan): (readonly [name: string, text: string | null])[] => [
    ['its id', of.id],
    ['its folder', of.folder],
    ['its cluster', of.clusterId ?? null],
    ['its addresses', JSON.stringify([of.listen, of.http, of.raftBind, of.advertised])],
    ['its timing', JSON.stringify(of.timing)],
    ['its follower mode', of.follower],
    ["the master's name", of.masterName ?? null],
    ['its keyspace events', of.notifyKeyspaceEvents ?? null],
    ['its secret', of.protection.secret],
    ['whether it uses TLS', `${of.protection.tls !== null}`],
  ];
  const before = texts(started);
  return texts(plan).flatMap(([name, text], at) => (text === before[at]?.[1] ? [] : [name]));
}
