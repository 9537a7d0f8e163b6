/** Suggests what to try next. It depends only on the current state, so it also follows verbs from other terminals. */

import {
  type ClusterEvent,
  type ClusterView,
  inEngineWords,
  type KeyAction,
  keyRefusal,
  leaderOf,
  type NodeView,
  nodeToRestart,
} from '../../core/control/index.ts';
import { dropsOf } from './log-facts.ts';

export interface Suggestion {
  readonly action: KeyAction;
  /** Such as `restart n1`. */
  readonly purpose: string;
  /** What to look at afterwards. */
  readonly watch?: string;
  /** A command to try. */
  readonly example?: string;
  /** The node that must be selected first. */
  readonly node?: string;
}

/** What the user has done on this screen. */
interface UserProgress {
  readonly selected: NodeView | null;
  readonly hasWritten: boolean;
  readonly hasOpenedEntry: boolean;
  readonly hasTypedCommand: boolean;
}

export function suggestionFor(view: ClusterView, user: UserProgress): Suggestion | null {
  const all = [...repairs(view, user), ...experiments(view, user)];
  return all.find(({ action }) => keyRefusal(action, view) === null) ?? null;
}

function* repairs(view: ClusterView, { selected }: UserProgress): Generator<Suggestion> {
  if (view.speed === 0 && view.held.length > 0)
    yield { action: 'step', purpose: 'run the next message or timer' };
  for (const { node } of view.faults.disks)
    yield { action: 'disk', purpose: `repair ${node}'s disk`, node };
  const dead = nodeToRestart(view, selected);
  if (dead) {
    yield {
      action: 'restart',
      purpose: `restart ${dead.id}`,
      ...(leaderOf(view) && { watch: 'it catch up' }),
    };
  }
  const paused = [selected, ...view.nodes].find((node) => node?.state === 'paused');
  if (paused) yield { action: 'pauseOrResume', purpose: `resume ${paused.id}`, node: paused.id };
  if (view.links.length > 0) yield { action: 'heal', purpose: 'heal the network' };
  if (view.speed === 0) yield { action: 'stopTime', purpose: 'let time run again' };
}

function* experiments(view: ClusterView, user: UserProgress): Generator<Suggestion> {
  const leader = leaderOf(view)?.id;
  if (!leader) return;
  const hasSeen = (type: ClusterEvent['event']) => view.events.some(({ event }) => event === type);
  if (dropsOf(view).length > 0 && !user.hasOpenedEntry) {
    yield { action: 'explain', purpose: 'see why an entry was dropped' };
  }
  const kill: Suggestion = {
    action: 'killLeader',
    purpose: inEngineWords(view, 'kill the leader'),
    watch: 'another node take over',
  };
  if (view.faults.alignArmed) yield { ...kill, watch: 'the vote split' };
  if (!user.hasWritten) yield { action: 'backgroundWrites', purpose: 'start writing' };
  if (view.nodes.length < 3) yield { action: 'add', purpose: 'add a node' };
  else if (!hasSeen('killed')) yield kill;
  else if (!hasSeen('linkChanged'))
    yield { action: 'isolate', purpose: inEngineWords(view, 'isolate the leader'), node: leader };
  if (!user.hasTypedCommand)
    yield { action: 'command', purpose: 'type a command', example: `${leader}> set x 1` };
  if (view.nodes.length >= 3) yield kill;
}
