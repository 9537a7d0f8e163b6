/** Maps keyboard shortcuts (key-table.ts) to actions on the cluster, for both the terminal UI and the web page. */

import type { Intent } from '../intents/intents.ts';
import { fasterThan, slowerThan, speedText } from '../values/speeds.ts';
import { isIsolated } from '../view/cut-links.ts';
import { inEngineWords } from '../view/support.ts';
import { type ClusterView, leaderOf, type NodeView } from '../view/view.ts';
import { type KeyAction, keyOf, keyRefusal } from './key-table.ts';
import { cutOffLeader, minorityWriteObstacle } from './minority.ts';

/** The state of the UI at the moment a key is pressed. */
export interface KeyContext {
  readonly view: ClusterView;
  /** The selected node. Null in a cluster without nodes. */
  readonly node: NodeView | null;
  /** The last non-zero speed of the cluster's clock that this UI saw, for resuming after time was stopped. */
  readonly speedBefore: number;
}

export type KeyOutcome =
  | {
      readonly type: 'act';
      readonly intent: Intent;
      /** The node to select, so that the next key press targets it too. */
      readonly selects?: NodeView['id'];
      /** The node that gets one write as soon as the action is done. */
      readonly writesTo?: NodeView['id'];
    }
  | { readonly type: 'refuse'; readonly why: string };

type Outcome = (context: KeyContext) => KeyOutcome | null;

const outcomes = {
  kill: onTarget('kill'),
  killLeader,
  restart: onNode(restart),
  pauseOrResume: onNode(({ id, state }) =>
    act({ type: state === 'paused' ? 'resume' : 'pause', target: id }, id),
  ),
  transfer: onTarget('transfer'),
  snapshot: onTarget('snapshot'),
  timeout: onTarget('timeout'),
  promote: onTarget('promote'),
  add: () => act({ type: 'add', learner: false }),
  addLearner: () => act({ type: 'add', learner: true }),
  isolate: onNode(isolate),
  minorityWrite,
  heal: () => act({ type: 'heal' }),
  undo: () => act({ type: 'undo' }),
  slower: ({ view }) => setSpeed(view, slowerThan(view.speed)),
  faster: ({ view }) => setSpeed(view, fasterThan(view.speed)),
  stopTime,
  step,
  align: () => act({ type: 'align' }),
  record: ({ view }) => act({ type: 'record', isOn: view.faults.recording === null }),
} satisfies Partial<Record<KeyAction, Outcome>>;

/** Keyboard actions that act on the cluster at once, unlike those that open a prompt or only affect the UI. */
export type DirectAction = keyof typeof outcomes;

export function isDirectAction(action: KeyAction): action is DirectAction {
  return Object.hasOwn(outcomes, action);
}

/** Returns what a keyboard shortcut should do, or null if the shortcut needs a node and none is selected. */
export function keyOutcomeOf(action: DirectAction, context: KeyContext): KeyOutcome | null {
  const refusal = keyRefusal(action, context.view);
  return refusal === null ? outcomes[action](context) : refuse(refusal);
}

function act(intent: Intent, selects?: NodeView['id']): KeyOutcome {
  return selects === undefined ? { type: 'act', intent } : { type: 'act', intent, selects };
}

function refuse(why: string): KeyOutcome {
  return { type: 'refuse', why };
}

function onNode(outcome: (node: NodeView, view: ClusterView) => KeyOutcome): Outcome {
  return ({ node, view }) => node && outcome(node, view);
}

function onTarget(type: 'kill' | 'transfer' | 'snapshot' | 'timeout' | 'promote'): Outcome {
  return onNode(({ id }) => act({ type, target: id }, id));
}

function killLeader({ view }: KeyContext): KeyOutcome {
  return act({ type: 'kill', target: 'leader' }, leaderOf(view)?.id);
}

/** Returns the node that the restart key acts on: the selected one if it is dead, or else the first dead one. */
export function nodeToRestart({ nodes }: ClusterView, selected: NodeView | null): NodeView | null {
  return [selected, ...nodes].find((node) => node?.state === 'dead') ?? null;
}

function restart(selected: NodeView, view: ClusterView): KeyOutcome {
  const dead = nodeToRestart(view, selected);
  if (dead) return act({ type: 'restart', target: dead.id }, dead.id);
  const { id, state } = selected;
  const way = `${keyOf('kill', 'cluster')} kills it`;
  return refuse(`${id} is ${state}: only a dead node can be restarted; ${way}`);
}

function isolate({ id }: NodeView, view: ClusterView): KeyOutcome {
  if (!isIsolated(view, id)) return act({ type: 'isolate', target: id }, id);
  return refuse(`${id} is already isolated; ${keyOf('heal', 'cluster')} heals all links`);
}

/** A leader without a majority steps down within an election timeout, which is too soon for a second key press. */
function minorityWrite({ view }: KeyContext): KeyOutcome | null {
  const [leader, why] = [leaderOf(view), minorityWriteObstacle(view)];
  if (why !== null) return refuse(inEngineWords(view, why));
  return leader && { type: 'act', intent: cutOffLeader(view), writesTo: leader.id };
}

function setSpeed({ speed }: ClusterView, factor: number): KeyOutcome {
  if (factor !== speed) return act({ type: 'speed', factor });
  if (speed > 0) return refuse(`${speedText(speed)} is the limit`);
  return refuse(`time is stopped; ${keyOf('faster', 'cluster')} starts it slowly`);
}

/** Stops time, or resumes it at its previous speed, even if it was stopped from the CLI or another UI. */
function stopTime({ view, speedBefore }: KeyContext): KeyOutcome {
  if (view.speed > 0) return act({ type: 'speed', factor: 0 });
  const last = view.events.findLast((one) => one.event === 'speedChanged' && Number(one.speed) > 0);
  const factor = last?.event === 'speedChanged' ? Number(last.speed) : speedBefore;
  return act({ type: 'speed', factor });
}

function step({ view }: KeyContext): KeyOutcome {
  if (view.speed === 0) return act({ type: 'step', count: 1 });
  // A lesson's key for the clock also works outside lessons.
  const [stop, next] = [keyOf('stopTime', 'lesson'), keyOf('step', 'cluster')];
  return refuse(`time is running; press ${stop} to stop it, then ${next} to step`);
}
