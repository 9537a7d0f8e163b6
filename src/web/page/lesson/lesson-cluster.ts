/** Gives a lesson access to a simulated cluster, as cli/cluster/lesson/lesson-cluster.ts does to a real one. */

import { toUtf8 } from '../../../base/index.js';
import {
  type ClusterView,
  type Intent,
  keysAskedMax,
  type NodeId,
} from '../../../control/index.js';
import type { Deed, LessonCluster, LessonSettings, NodeContents } from '../../../lesson/index.js';
import { replyLines } from '../../../picture/index.js';
import { createWorld, type World } from '../../../world/index.js';
import { requestAll } from '../sources/world-client.js';

/** Where the world of a lesson is shown. */
interface LessonPlace {
  /** The world as it is now, also while an earlier moment is shown. */
  readonly world: () => World;
  readonly replaceWorld: (world: World) => void;
  /** Resolves when the world may have changed: soon when something is expected. */
  readonly untilChange: (isExpected: boolean) => Promise<void>;
  /** Returns what the student has done since the last call. */
  readonly takeDeeds: () => readonly Deed[];
}

/** Everybody sees the same, and with this seed each lesson goes as its text says. */
const seed = 2;
/** By then a leader is elected. */
const electionMs = 2000;

export class SimulatedLessonCluster implements LessonCluster {
  readonly #place: LessonPlace;

  constructor(place: LessonPlace) {
    this.#place = place;
  }

  view(): ClusterView {
    return this.#place.world().view;
  }

  async dispatch(intent: Intent): Promise<unknown> {
    return this.#place.world().act(intent);
  }

  async readContents(node: NodeId): Promise<NodeContents | null> {
    const world = this.#place.world();
    const isRunning = world.view.nodes.some(({ id, state }) => id === node && state === 'running');
    if (!isRunning) return null;
    const { entries } = world.ask({ type: 'log', node, from: null, to: null });
    const { pairs } = world.ask({ type: 'keys', node, prefix: '', max: keysAskedMax });
    return { entries, values: Object.fromEntries(pairs.map(({ key, value }) => [key, value])) };
  }

  async sendCommands(
    node: NodeId,
    commands: readonly (readonly string[])[],
  ): Promise<readonly string[]> {
    const sent = commands.map((words) => words.map(toUtf8));
    const arrived = requestAll(this.#place.world(), node, sent);
    for (;;) {
      const replies = arrived();
      if (replies) return replies.map((reply) => replyLines(reply).join('\n'));
      await this.untilChange(true);
    }
  }

  untilChange(isExpected: boolean): Promise<void> {
    return this.#place.untilChange(isExpected);
  }

  async renew({ nodes = 3, preVote = true, checkQuorum = true }: LessonSettings): Promise<void> {
    const world = createWorld({ nodes, preVote, checkQuorum, seed });
    world.advance(electionMs);
    this.#place.replaceWorld(world);
  }

  takeDeeds(): readonly Deed[] {
    return this.#place.takeDeeds();
  }
}
