/** Gives a lesson access to a simulated cluster, as programs/cli/cluster/lesson/lesson-cluster.ts does to a real one. */

import { type Reply, toUtf8 } from '../../../../core/base/index.ts';
import {
  type ClusterView,
  type Intent,
  keysAskedMax,
  type NodeId,
} from '../../../../core/control/index.ts';
import { createWorld, passStoppedTime, type World } from '../../../../engines/world/index.ts';
import {
  type LessonCluster,
  type LessonSettings,
  type NodeContents,
  noReply,
  type SentCommands,
  type StudentAction,
} from '../../../lesson/index.ts';
import { replyLines } from '../../../picture/index.ts';
import { requestAll } from '../sources/world-client.ts';

/** Callbacks into the page that hosts the lesson's simulation. */
interface LessonPlace {
  /** Returns the simulation at its latest time, even while the user has rewound. */
  readonly world: () => World;
  readonly replaceWorld: (world: World) => void;
  /** Resolves when it is time to poll the simulation again, sooner if a change is expected. */
  readonly untilChange: (isExpected: boolean) => Promise<void>;
  readonly takeStudentActions: () => readonly StudentAction[];
}

/** A fixed seed, so that everyone sees the same run and each lesson unfolds as its text describes. */
const seed = 2;
/** Without a first leader, a class watches the first timers. With this seed, none of them is over at once. */
const leaderlessSeed = 13;
/** Enough simulated time for the first election to complete. */
const electionMs = 1000;

export class SimulatedLessonCluster implements LessonCluster {
  readonly #place: LessonPlace;
  readonly #otherSeed: number | undefined;
  /** Commands in flight. Each key polls for the replies, and its value resolves the caller's promise with them. */
  readonly #waiting = new Map<ReturnType<typeof requestAll>, (replies: readonly Reply[]) => void>();

  /** `otherSeed` gives another run than the one that everyone sees. */
  constructor(place: LessonPlace, otherSeed?: number) {
    this.#place = place;
    this.#otherSeed = otherSeed;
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
    const world = this.#place.world();
    const isDead = () => world.view.nodes.some(({ id, state }) => id === node && state === 'dead');
    const wasDead = isDead();
    // The simulation puts an error in the place of each reply that a node's death has prevented.
    const textOf = (reply: Reply) =>
      reply.type === 'error' && isDead() && !wasDead ? noReply : replyLines(reply).join('\n');
    const replies = new Promise<readonly string[]>((resolve) => {
      this.#waiting.set(requestAll(world, node, sent), (all) => resolve(all.map(textOf)));
    });
    this.#deliverReplies();
    return { arrived: Promise.resolve(), replies };
  }

  /**
   * Resolves the promises of commands whose replies have arrived. Call it whenever simulated time advances, so that the
   * point at which a lesson sees a reply does not depend on the playback speed.
   */
  #deliverReplies(): void {
    for (const [arrived, resolve] of this.#waiting) {
      const replies = arrived();
      if (!replies) continue;
      this.#waiting.delete(arrived);
      resolve(replies);
    }
  }

  async untilChange(isExpected: boolean): Promise<void> {
    await this.#place.untilChange(isExpected);
    this.#deliverReplies();
  }

  /**
   * Starts a new simulation. Two settings do not apply: `trustClocks` (keep read leases across clock steps and forced
   * timeouts), because a simulation always does that, and `engine`, because a real Redis is never simulated.
   */
  async renew({
    trustClocks: _trustClocks,
    engine: _engine,
    firstLeader = true,
    ...settings
  }: LessonSettings): Promise<void> {
    const world = createWorld({
      ...settings,
      seed: this.#otherSeed ?? (firstLeader ? seed : leaderlessSeed),
    });
    this.#waiting.clear();
    // As in a real cluster, n1 is the first to campaign.
    if (firstLeader && world.view.nodes.length > 1) world.act({ type: 'timeout', target: 'n1' });
    if (firstLeader) world.advance(electionMs);
    this.#place.replaceWorld(world);
  }

  takeStudentActions(): readonly StudentAction[] {
    return this.#place.takeStudentActions();
  }
}
