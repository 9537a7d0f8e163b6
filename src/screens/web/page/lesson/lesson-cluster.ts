/** Gives a lesson access to a simulated cluster, as programs/cli/cluster/lesson/lesson-cluster.ts does to a real one. */

import { toUtf8 } from '../../../../core/base/index.js';
import {
  type ClusterView,
  type Intent,
  keysAskedMax,
  type NodeId,
} from '../../../../core/control/index.js';
import { createWorld, passStoppedTime, type World } from '../../../../engines/world/index.js';
import type {
  LessonCluster,
  LessonSettings,
  NodeContents,
  SentCommands,
  StudentAction,
} from '../../../lesson/index.js';
import { replyLines } from '../../../picture/index.js';
import { requestAll } from '../sources/world-client.js';

/** Where the world of a lesson is shown. */
interface LessonPlace {
  /** The world as it is now, also while an earlier moment is shown. */
  readonly world: () => World;
  readonly replaceWorld: (world: World) => void;
  /** Resolves when the world may have changed: soon when something is expected. */
  readonly untilChange: (isExpected: boolean) => Promise<void>;
  /** Returns what the student has done since the last call. */
  readonly takeStudentActions: () => readonly StudentAction[];
}

/** Everybody sees the same, and with this seed each lesson goes as its text says. */
const seed = 2;
/** By then a leader is elected. */
const electionMs = 1000;

export class SimulatedLessonCluster implements LessonCluster {
  readonly #place: LessonPlace;
  /** The commands that wait for their replies. */
  readonly #waiting = new Map<
    ReturnType<typeof requestAll>,
    (replies: readonly string[]) => void
  >();

  constructor(place: LessonPlace) {
    this.#place = place;
  }

  view(): ClusterView {
    return this.#place.world().view;
  }

  async dispatch(intent: Intent): Promise<readonly string[]> {
    const nodes = this.#place.world().act(intent);
    this.#deliverReplies();
    return nodes;
  }

  async passTime(ms: number): Promise<void> {
    passStoppedTime(this.#place.world(), ms);
    this.#deliverReplies();
  }

  async readContents(node: NodeId): Promise<NodeContents | null> {
    const world = this.#place.world();
    const isRunning = world.view.nodes.some(({ id, state }) => id === node && state === 'running');
    if (!isRunning) return null;
    const { entries } = world.ask({ type: 'log', node, from: null, to: null });
    const { pairs } = world.ask({ type: 'keys', node, prefix: '', max: keysAskedMax });
    return { entries, values: Object.fromEntries(pairs.map(({ key, value }) => [key, value])) };
  }

  sendCommands(node: NodeId, commands: readonly (readonly string[])[]): SentCommands {
    const sent = commands.map((words) => words.map(toUtf8));
    const replies = new Promise<readonly string[]>((resolve) => {
      this.#waiting.set(requestAll(this.#place.world(), node, sent), resolve);
    });
    this.#deliverReplies();
    return { arrived: Promise.resolve(), replies };
  }

  /** Called whenever time may have passed, so that a reply arrives at the same event at any pace. */
  #deliverReplies(): void {
    for (const [arrived, resolve] of this.#waiting) {
      const replies = arrived();
      if (!replies) continue;
      this.#waiting.delete(arrived);
      resolve(replies.map((reply) => replyLines(reply).join('\n')));
    }
  }

  async untilChange(isExpected: boolean): Promise<void> {
    await this.#place.untilChange(isExpected);
    this.#deliverReplies();
  }

  /** The leases of a world outlast steps and forced timeouts anyway. It is given no lesson that needs Redis. */
  async renew({
    trustClocks: _trustClocks,
    engine: _engine,
    ...settings
  }: LessonSettings): Promise<void> {
    const world = createWorld({ ...settings, seed });
    this.#waiting.clear();
    // As in a real cluster, n1 is the first to campaign.
    if (world.view.nodes.length > 1) world.act({ type: 'timeout', target: 'n1' });
    world.advance(electionMs);
    this.#place.replaceWorld(world);
  }

  takeStudentActions(): readonly StudentAction[] {
    return this.#place.takeStudentActions();
  }
}
