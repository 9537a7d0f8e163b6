/** Removes what a test has left on a node besides its keys and scripts, for a reset of the cluster. */

import { forgetSessionsCommand } from '../../core/kv/index.ts';
import { restoreConfig } from './commands/config-commands.ts';
import type { NodeContext } from './node-context.ts';
import { ownRequest } from './node-request.ts';

/**
 * Restores the node's settings and empties its statistics. With `isLeader`, also makes the cluster forget its sessions,
 * and resolves with false if that write fails. Only the thread that started the node can ask for this.
 */
export async function clearNode(node: NodeContext, isLeader: boolean): Promise<boolean> {
  const { statistics, counters, access, replica } = node;
  restoreConfig(node);
  statistics.reset(counters);
  statistics.slowLog.clear();
  statistics.latency.reset([]);
  access.log.clear();
  const { sessions } = replica.machine;
  if (!isLeader || sessions.size + sessions.forgotten.size === 0) return true;
  const command = { spec: forgetSessionsCommand, args: [] };
  return new Promise((resolve) =>
    node.submit(ownRequest(command, ({ type }) => resolve(type === 'simple'))),
  );
}
