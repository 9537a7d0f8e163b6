/** Conditions that a lesson step can check, such as `n1 is dead`: on nodes, links, disks, time and recent events. */

import type { ClusterEvent, NodeId } from '../../../core/control/index.ts';
import { speedText } from '../../../core/control/index.ts';
import type { Finding } from '../lesson.ts';
import { isCutOff, type LessonScene, newEventsIn } from '../lesson-scene.ts';
import { idsCalled, nodesCalled } from '../nouns.ts';
import {
  type ConditionForms,
  countNodes,
  isCount,
  missing,
  needing,
  readEachNode,
} from './condition-form.ts';

export const stateForms: ConditionForms = {
  'time is <stopped|slow|running>': ({ view: { speed } }, state) => {
    const now = speed === 0 ? 'stopped' : speed < 1 ? 'slow' : 'running';
    const text = now === 'slow' ? `time runs at ${speedText(speed)}` : `time is ${now}`;
    return { holds: now === state, text };
  },
  '<node> is <dead|paused|running|cut off>': (scene, name = '', state = '') => {
    const nodes = nodesCalled(scene, name);
    if (nodes.length === 0) return missing(`there is no ${name}`);
    const inState = idsInState(scene, state);
    const texts = nodes.map(
      (node) => `${node.id} is ${node.state}${isCutOff(scene, node.id) ? ' and cut off' : ''}`,
    );
    return { holds: nodes.every(({ id }) => inState.includes(id)), text: texts.join('; ') };
  },
  '<count> nodes are <dead|paused|running|cut off>': (scene, count = '', state = '') => {
    const ids = idsInState(scene, state);
    return countNodes(count, ids, scene.view.nodes.length, [`is ${state}`, `are ${state}`]);
  },
  'the timer of <node> is below <number> ms': (scene, name = '', ms = '') =>
    readEachNode(scene, name, ({ id, report: { electionTimer } }) => {
      // A node reports its timer only to a screen, but stopped time always says when it is due.
      const held = scene.view.held.find((one) => one.type === 'timer' && one.node === id);
      const leftMs = electionTimer && (held?.type === 'timer' ? held.inMs : electionTimer.leftMs);
      if (leftMs === null) return missing(`${id} has no election timer`);
      return {
        holds: leftMs < Number(ms),
        text: `${id}'s timer has ${Math.round(leftMs)} ms left`,
      };
    }),
  'all links work': ({ view: { links } }) => {
    const [first] = links;
    if (!first) return { holds: true, text: 'all links work' };
    const fault = first.cut ? 'is cut' : 'is slow or loses messages';
    return { holds: false, text: `the link from ${first.from} to ${first.to} ${fault}` };
  },
  '<count> disks are <ok|slow|full|failing|lying>': needing(
    ['fault'],
    (scene, count = '', fault = '') => {
      const { nodes } = scene.view;
      const ids = nodes.map(({ id }) => id).filter((id) => diskFaultOf(scene, id) === fault);
      const [one, many] = [`has a disk that is ${fault}`, `have disks that are ${fault}`];
      return countNodes(count, ids, nodes.length, [one, many]);
    },
  ),
  '<event> happened on <node>': readEvent,
  '<event> happened on <count> nodes': (scene, type = '', count = '') => {
    const ids = scene.view.nodes.map(({ id }) => id);
    const found = latestEvents(scene, type, ids);
    const holds = isCount(count, found.length, ids.length);
    return { holds, text: textOfEvents(found, type) };
  },
};

function idsInState(scene: LessonScene, state: string): readonly NodeId[] {
  return scene.view.nodes
    .filter((node) => (state === 'cut off' ? isCutOff(scene, node.id) : node.state === state))
    .map(({ id }) => id);
}

export function diskFaultOf({ view }: LessonScene, id: NodeId): string {
  const isOfDisk = ({ event, node }: ClusterEvent) => event === 'diskChanged' && node === id;
  return view.events.findLast(isOfDisk)?.fault ?? 'ok';
}

/** Holds when an event of `type` has occurred during this step on every node that `name` refers to. */
function readEvent(scene: LessonScene, type = '', name = ''): Finding {
  const isAny = name === 'any';
  const ids = isAny ? scene.view.nodes.map(({ id }) => id) : idsCalled(scene, name);
  const found = latestEvents(scene, type, ids);
  const holds = found.length > 0 && (isAny || found.length === ids.length);
  return { holds, text: textOfEvents(found, type) };
}

/** Returns each node's latest event of the given type since the current lesson step began. */
function latestEvents(
  scene: LessonScene,
  type: string,
  ids: readonly NodeId[],
): readonly ClusterEvent[] {
  const events = newEventsIn(scene);
  return ids.flatMap(
    (id) => events.findLast(({ event, node }) => event === type && node === id) ?? [],
  );
}

function textOfEvents(found: readonly ClusterEvent[], type: string): string {
  return found.length === 0 ? `no node reports ${type}` : found.map(({ text }) => text).join('; ');
}
