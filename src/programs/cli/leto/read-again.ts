/** Handles SIGHUP in a running `leto`: reloads the certificates, the password and the log level. */

import { toErrorData } from '../../../core/base/index.js';
import { holdsNodeData } from '../../../node/runtime/index.js';
import { withConfigFile } from './config-file.js';
import type { FlagValues } from './flags.js';
import type { LetoNode } from './leto-node.js';
import type { LetoLog } from './log.js';
import { type LetoPlan, planLeto } from './plan.js';

/**
 * Reloads the settings and applies those that can change at run time. If any setting is invalid, nothing changes and
 * the reason is logged.
 * @param given The flags of the command line.
 * @param started The settings with which the node was started.
 */
export function readAgain(
  given: FlagValues,
  started: LetoPlan,
  node: LetoNode,
  log: LetoLog,
): void {
  const { id } = started;
  try {
    const warn = (warning: string) => log.warn(`WARNING: ${warning}`);
    const plan = planLeto(withConfigFile(given, { warn, isInUse: holdsNodeData }), id);
    const { protection, level, warnings } = plan;
    for (const warning of warnings) warn(warning);
    log.setLevel(level);
    node.protect(protection);
    log.notice(`${id} has read its certificates, password and log level again`);
    const fixed = fixedChanges(started, plan);
    if (fixed.length > 0) log.warn(`${id} must be restarted to change ${fixed.join(', ')}`);
  } catch (error) {
    log.warn(`${id} keeps its settings: ${toErrorData(error).message}`);
  }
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
