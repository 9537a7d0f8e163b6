/** Displays a node's role or state: a glyph and a name. */

import {
  type Capabilities,
  inEngineWords,
  type NodeReport,
  type NodeState,
  type NodeView,
} from '../../core/control/index.ts';

/** A node's Raft role while it is running, and otherwise its state, such as `paused` or `dead`. */
export type NodePhase = NodeReport['role'] | Exclude<NodeState, 'running'>;

/** Glyphs that make a role or state recognisable without colour. */
export const phaseGlyphs: Readonly<Record<NodePhase, string>> = {
  leader: '★',
  follower: '●',
  candidate: '▲',
  preCandidate: '△',
  learner: '○',
  starting: '…',
  paused: '‖',
  dead: '✗',
  unreachable: '?',
};

/** A node that runs but has not reported yet counts as starting. */
export function phaseOf({ state, report }: Pick<NodeView, 'state' | 'report'>): NodePhase {
  return state === 'running' ? (report?.role ?? 'starting') : state;
}

/** Returns the glyph and the name, as in `★ leader`. */
export function phaseText(phase: NodePhase, view: Capabilities = {}): string {
  return `${phaseGlyphs[phase]} ${phaseName(phase, view)}`;
}

export function phaseName(phase: NodePhase, view: Capabilities = {}): string {
  return phase === 'preCandidate' ? 'pre-candidate' : inEngineWords(view, phase);
}
