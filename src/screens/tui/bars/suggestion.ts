/** Suggests what to try next. It depends only on the current state, so it also follows verbs from other terminals. */

import {
  type ClusterEvent,
  inEngineWords,
  type KeyAction,
  keyOf,
  keyRefusal,
  leaderOf,
  nodeToRestart,
} from '../../../core/control/index.js';
import { dropsOf } from '../../picture/index.js';
import { type Scene, selectedNode } from '../scene.js';
import type { Line } from '../terminal/paint.js';
import { firstThatFits, quiet, strong } from '../text/format.js';

interface Suggestion {
  readonly action: KeyAction;
  readonly purpose: string;
  /** What to look at afterwards. */
  readonly watch?: string;
  /** The node that must be selected first. */
  readonly node?: string;
}

export function suggestionOf(scene: Scene): Suggestion | null {
  const { view, ui, isReadOnly, isGuided } = scene;
  if (isReadOnly || isGuided || ui.isHelpOpen || ui.entryHistory) return null;
  const all = [...repairs(scene), ...experiments(scene)];
  return all.find(({ action }) => keyRefusal(action, view) === null) ?? null;
}

function* repairs({ view, ui }: Scene): Generator<Suggestion> {
  if (view.speed === 0 && view.held.length > 0)
    yield { action: 'step', purpose: 'run the next message or timer' };
  for (const { node } of view.faults.disks)
    yield { action: 'disk', purpose: `repair ${node}'s disk`, node };
  const dead = nodeToRestart(view, selectedNode(view, ui));
  if (dead) {
    yield {
      action: 'restart',
      purpose: `restart ${dead.id}`,
      ...(leaderOf(view) && { watch: 'it catch up' }),
    };
  }
  const paused = [selectedNode(view, ui), ...view.nodes].find((node) => node?.state === 'paused');
  if (paused) yield { action: 'pauseOrResume', purpose: `resume ${paused.id}`, node: paused.id };
  if (view.links.length > 0) yield { action: 'heal', purpose: 'heal the network' };
  if (view.speed === 0) yield { action: 'stopTime', purpose: 'let time run again' };
}

function* experiments({ view, ui }: Scene): Generator<Suggestion> {
  const leader = leaderOf(view)?.id;
  if (!leader) return;
  const hasSeen = (type: ClusterEvent['event']) => view.events.some(({ event }) => event === type);
  if (dropsOf(view).length > 0 && ui.entry === null) {
    yield { action: 'explain', purpose: 'see why an entry was dropped' };
  }
  const kill: Suggestion = {
    action: 'killLeader',
    purpose: inEngineWords(view, 'kill the leader'),
    watch: 'another node take over',
  };
  if (view.faults.alignArmed) yield { ...kill, watch: 'the vote split' };
  if (!ui.isWriting && ui.writes.acknowledged === 0)
    yield { action: 'backgroundWrites', purpose: 'start writing' };
  if (view.nodes.length < 3) yield { action: 'add', purpose: 'add a node' };
  else if (!hasSeen('killed')) yield kill;
  else if (!hasSeen('linkChanged'))
    yield { action: 'isolate', purpose: inEngineWords(view, 'isolate the leader'), node: leader };
  if (ui.history.length === 0)
    yield { action: 'command', purpose: `type a command, such as ${leader}> set x 1` };
  if (view.nodes.length >= 3) yield kill;
}

export function suggestionLine(
  { view, ui }: Scene,
  { action, purpose, watch, node }: Suggestion,
  columns: number,
): Line {
  const select = node && node !== selectedNode(view, ui)?.id ? `select ${node} and ` : '';
  const start = [quiet('Next: '), { text: `${select}press ` }, strong(keyOf(action, 'cluster'))];
  const endings = watch ? [`, and watch ${watch}.`, '.'] : ['.'];
  return firstThatFits(
    endings.map((end) => [...start, { text: ` to ${purpose}${end}` }]),
    columns,
  );
}
