/** The words by which a lesson file names nodes, such as `leader` or `n2`. */

import { matchName, type NodeId, type NodeView } from '../../core/control/index.ts';
import { isCutOff, type LessonScene, leaderIn, runningIn } from './lesson-scene.ts';

interface Noun {
  readonly means: string;
  readonly find: (scene: LessonScene) => readonly NodeView[];
}

const roleIs = (scene: LessonScene, role: string) =>
  runningIn(scene).filter(({ report }) => report.role === role);

/**
 * The words that select nodes in a lesson file, in the order of docs/teaching/writing-lessons.md. A singular word, such
 * as `follower`, selects at most one node.
 */
export const nouns: Readonly<Record<string, Noun>> = {
  leader: { means: 'the leader', find: (scene) => [leaderIn(scene) ?? []].flat() },
  follower: {
    means: 'the first follower that is not cut off',
    find: (scene) =>
      roleIs(scene, 'follower')
        .filter(({ id }) => !isCutOff(scene, id))
        .slice(0, 1),
  },
  followers: { means: 'all followers', find: (scene) => roleIs(scene, 'follower') },
  candidate: {
    means: 'the first candidate',
    find: (scene) => roleIs(scene, 'candidate').slice(0, 1),
  },
  learner: { means: 'the first learner', find: (scene) => roleIs(scene, 'learner').slice(0, 1) },
  running: { means: 'the first running node', find: (scene) => runningIn(scene).slice(0, 1) },
  paused: {
    means: 'the first paused node',
    find: ({ view }) => view.nodes.filter(({ state }) => state === 'paused').slice(0, 1),
  },
  dead: {
    means: 'the first dead node',
    find: ({ view }) => view.nodes.filter(({ state }) => state === 'dead').slice(0, 1),
  },
  isolated: {
    means: 'the first node whose links are all cut',
    find: (scene) => scene.view.nodes.filter(({ id }) => isCutOff(scene, id)).slice(0, 1),
  },
  nodes: { means: 'all nodes', find: ({ view }) => view.nodes },
};

/** Resolves a selector (`leader`), an alias or a node id to the nodes that currently match, possibly none. */
export function nodesCalled(scene: LessonScene, word: string): readonly NodeView[] {
  const ids = scene.view.nodes.map(({ id }) => id);
  const name = matchName(word, [
    ...new Set([...Object.keys({ ...nouns, ...scene.memory }), ...ids]),
  ]);
  const noun = Object.hasOwn(nouns, name) ? nouns[name] : undefined;
  if (noun) return noun.find(scene);
  const id = scene.memory[name] ?? name;
  return scene.view.nodes.filter((node) => node.id === id);
}

export function idsCalled(scene: LessonScene, name: string): readonly NodeId[] {
  return nodesCalled(scene, name).map(({ id }) => id);
}
