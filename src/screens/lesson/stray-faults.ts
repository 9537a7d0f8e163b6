/**
 * Tells when a fault that the lesson did not ask for takes away something that a step needs: a node that the step
 * names, its leader, or a majority. This is an estimate that errs towards silence, because a step that cannot finish
 * still runs into its time limit, which any such fault shortens.
 */

import { majority, type NodeId, nodeNamesOf } from '../../core/control/index.ts';
import { diskFaultOf } from './conditions/states.ts';
import type { Action, Step } from './lesson.ts';
import { isCutOff, type LessonScene, leaderIn } from './lesson-scene.ts';

/** For each kind of fault, the verbs that cause it, and those after which it no longer matters. */
const verbs = {
  killed: { cause: ['kill', 'stop', 'remove'], repair: ['restart'] },
  paused: { cause: ['pause'], repair: ['resume', 'kill'] },
  removed: { cause: ['remove'], repair: [] },
  'broke the disk of': { cause: ['disk'], repair: ['kill'] },
  'cut off': { cause: ['isolate', 'partition', 'cut'], repair: ['heal', 'kill'] },
  'cut the link between': { cause: ['isolate', 'partition', 'cut'], repair: ['heal', 'kill'] },
};

interface Fault {
  readonly kind: keyof typeof verbs;
  readonly nodes: readonly string[];
}

/** An action with the nodes that it names. One that names none, such as `heal`, reaches all. */
type Verb = { readonly type: string; readonly nodes: readonly string[] };

export class StrayFaults {
  /** True once the student has acted on this cluster. Until then nothing is blamed on them. */
  isTouched = false;
  /** A fault of the student's that lasts, such as `killed n1`, whether or not the step seems to need what it took. */
  suspect: string | null = null;
  readonly #members = new Set<NodeId>();
  /** The node that `leader` means in the step's actions: the last one that led before they were done. */
  #leader = '';
  /** The current faults that some step has asked for. */
  #intended = new Set<string>();

  /** Returns why the step is impossible, or null. `left` are those of its `actions` that are still to be done. */
  check(scene: LessonScene, step: Step, actions: readonly Action[], left: readonly Action[]) {
    if (left.length > 0) this.#leader = leaderIn(scene)?.id ?? this.#leader;
    const [all, rest] = [this.#verbsIn(actions), this.#verbsIn(left)];
    const faults = this.#faultsIn(scene);
    const isIntended = (fault: Fault) =>
      this.#intended.has(textOf(fault)) || does(all, 'cause', fault);
    this.#intended = new Set(faults.filter(isIntended).map(textOf));
    if (!this.isTouched) return null;
    const lasting = faults.filter((fault) => !does(rest, 'repair', fault));
    const needed = neededNodes(scene, step, rest, lasting);
    const leader = leaderIn({ view: scene.before })?.id;
    const isNeeded = ({ nodes }: Fault) =>
      nodes.every((id) => needed.includes(id) || (nodes.length > 1 && id === leader));
    const strays = lasting.filter((fault) => !isIntended(fault));
    this.suspect = strays.map(textOf)[0] ?? null;
    const stray = strays.find(isNeeded);
    if (stray) return `You ${textOf(stray)}, which this step needs.`;
    const isAsked = left.some((action) => action.type === 'command' && action.node === leader);
    const isDeposed = isAsked && left.length === actions.length && leaderIn(scene)?.id !== leader;
    return isDeposed && step.play ? `This step needs ${leader} to be the only leader.` : null;
  }

  #verbsIn(actions: readonly Action[]): Verb[] {
    return actions.map((action) => {
      if (action.type === 'command') return { type: 'send', nodes: [action.node] };
      const nodes = nodeNamesOf(action.intent).map((id) => (id === 'leader' ? this.#leader : id));
      return { type: action.intent.type, nodes: nodes.includes('all') ? [] : nodes };
    });
  }

  #faultsIn(scene: LessonScene): Fault[] {
    const { nodes, links } = scene.view;
    for (const { id } of nodes) this.#members.add(id);
    const ofNodes = [...this.#members].flatMap((id) => {
      const node = nodes.find((one) => one.id === id);
      const kinds = [
        !node && 'removed',
        ['full', 'failing'].includes(diskFaultOf(scene, id)) && 'broke the disk of',
        node?.state === 'dead' && node.error === null && 'killed',
        node?.state === 'paused' && 'paused',
        isCutOff(scene, id) && 'cut off',
      ] as const;
      return kinds.flatMap((kind) => (kind ? { kind, nodes: [id] } : []));
    });
    const cuts = links.filter(({ cut }) => cut).map(({ from, to }) => [from, to].sort());
    return [...ofNodes, ...cuts.map((nodes): Fault => ({ kind: 'cut the link between', nodes }))];
  }
}

function textOf({ kind, nodes }: Fault): string {
  return `${kind} ${nodes.join(' and ')}`;
}

function does(actions: Verb[], effect: 'cause' | 'repair', fault: Fault): boolean {
  const types: readonly string[] = verbs[fault.kind][effect];
  const reaches = ({ nodes }: Verb) => !nodes[0] || fault.nodes.some((id) => nodes.includes(id));
  return actions.some((verb) => types.includes(verb.type) && reaches(verb));
}

/** Returns the nodes that the rest of a step names, or all nodes if it needs a majority and none is to spare. */
function neededNodes(scene: LessonScene, step: Step, left: Verb[], faults: Fault[]) {
  const ids = scene.view.nodes.map(({ id }) => id);
  const goals = step.until
    .map((condition) => condition(scene))
    .filter(({ holds, needs }) => !holds && !needs?.includes('fault'));
  const needs = new Set(goals.flatMap(({ needs = [] }) => needs));
  const isLost = (id: string) =>
    faults.some(({ nodes }) => String(nodes) === id) ||
    (['killed', 'cut off'] as const).some((kind) => does(left, 'cause', { kind, nodes: [id] }));
  const lacksMajority = ids.filter((id) => !isLost(id)).length < majority(ids.length);
  if (needs.has('allNodes')) return ids;
  if (lacksMajority && (needs.has('majority') || needs.has('election'))) return ids;
  const leader = leaderIn({ view: scene.before })?.id;
  const asked = left.flatMap(({ type, nodes }) => (/send|timeout/.test(type) ? nodes : []));
  return [
    needs.has('replication') && !needs.has('election') && leader,
    ...goals.flatMap(({ names = [] }) => names.map((name) => scene.memory[name] ?? name)),
    // A follower can answer a client without its links and its disk.
    ...asked.filter((id) => id === leader || !scene.contents.has(id)),
  ];
}
