/** Checks whether a node can be killed, stopped, restarted, paused or resumed in its current state. */

import { LetoError } from '../../base/index.js';
import type { NodeId } from '../../raft/index.js';
import type { NodeIntent } from '../intents/intents.js';
import type { NodeState } from '../view/view.js';

/** A node's state, as far as kill, restart and pause are concerned. A starting node counts as `running`. */
export type LifeState = 'running' | 'paused' | 'dead';

type Complaints = { readonly [S in NodeState]?: string };

const complaints: { readonly [T in NodeIntent['type']]: Complaints } = {
  kill: { dead: 'is already dead' },
  stop: { dead: 'is already dead' },
  restart: { paused: 'is paused; resume it, or kill it first', running: 'is already running' },
  pause: { dead: 'is dead; restart it', paused: 'is already paused' },
  resume: { dead: 'is not paused', running: 'is not paused' },
};

export function lifeError(
  type: NodeIntent['type'],
  id: NodeId,
  state: NodeState,
): LetoError | null {
  const complaint = complaints[type][state];
  return complaint === undefined ? null : new LetoError('LETO_NODE_STATE', `${id} ${complaint}`);
}
