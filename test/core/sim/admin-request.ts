/**
 * Admin commands that operators send in a simulation. For the commands of clients see operation.ts.
 */

import type { AdminCommand, NodeId } from '../../../src/core/raft/index.ts';
import type { AdminAnswer, AdminRequest } from '../../../src/core/replica/index.ts';
import type { SimNode } from './node.ts';

/**
 * An admin command sent to a node, with what the simulated operator and the invariant checkers know about it. `incarnation`
 * tells which run of the node, between two restarts, received it.
 */
export interface SimAdminRequest extends AdminRequest {
  readonly node: SimNode;
  readonly incarnation: number;
  /**
   * When the node handled the command, by its own clock. The next fields record the state at that
   * time.
   */
  handledAtMs: number;
  appliedIndex: number;
  term: number;
  /** The number of the leader's latest round of heartbeats when it handled the command. */
  round: number;
  /** How many writes each node's disk had finished when the command was handled. */
  writeNumbers: ReadonlyMap<NodeId, number>;
  outcome: AdminAnswer['outcome'] | null;
}

export function newAdminRequest(node: SimNode, command: AdminCommand): SimAdminRequest {
  const { incarnation } = node;
  return {
    node,
    incarnation,
    command,
    handledAtMs: 0,
    appliedIndex: 0,
    term: 0,
    round: 0,
    writeNumbers: new Map(),
    outcome: null,
  };
}

/** Returns the member that the command affects, or null if it is not a membership change. */
export function memberOf(command: AdminCommand): NodeId | null {
  return 'id' in command ? command.id : null;
}

export function adminRequestText({ command }: AdminRequest): string {
  if (command.type === 'transfer') return `transfer to ${command.target}`;
  return [command.type, memberOf(command) ?? '', ...(isForced(command) ? ['by force'] : [])].join(
    ' ',
  );
}

export function isForced(command: AdminCommand): boolean {
  return 'force' in command && command.force === true;
}
