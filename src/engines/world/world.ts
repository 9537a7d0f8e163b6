/**
 * A whole cluster in simulated time, for web pages and tests: production replicas on simulated links, disks and clocks.
 * It accepts the same actions (intents) as a real cluster, and reports the same telemetry.
 */

import {
  assert,
  badOption,
  isWithin,
  LetoError,
  splitWords,
  thrownMessage,
  toUtf8,
  unreachable,
} from '../../core/base/index.ts';
import {
  type Answers,
  type AnswerTo,
  type ClusterView,
  checkQuestion,
  type Intent,
  type MessageNote,
  type NodeId,
  type Question,
  resolveNodeOrLeader,
  type Telemetry,
} from '../../core/control/index.ts';
import type { Replica } from '../../core/replica/index.ts';
import { findKeys, readLog, toMessageNote } from '../../core/telemetry/index.ts';
import { passedTimeVersion, recipeVersion } from './behaviours.ts';
import { buildWorld } from './build-world.ts';
import { checkRecipe, checkReplayTime, replayMsMaxOf } from './check-recipe.ts';
import { planWorld, type WorldOptions } from './options.ts';
import { actsMax, type WorldAct, type WorldRecipe } from './recipe.ts';
import { sendRequest } from './send-request.ts';
import { finished, type Work } from './work.ts';
import { WorldEngine, type WorldParts } from './world-engine.ts';
import type { WorldNode } from './world-node.ts';
import { checkRequestOptions, type RequestOptions, type WorldRequest } from './world-request.ts';

/** A message in flight between two simulated nodes. */
export interface MessageInFlight extends MessageNote {
  /** The message's id. Use it with `world.act` to deliver (`run`), drop (`lose`) or postpone (`delay`) it. */
  readonly number: number;
  /** When the message was sent, in simulated milliseconds since the simulation began. */
  readonly sentAtMs: number;
  readonly dueAtMs: number;
}

/** A replay in progress: a generator that yields the simulated time reached, and returns the rebuilt `World`. */
export type WorldReplay = Work<World, number>;

/** The limit on simulated time in `replayWorld`, which blocks its caller while it runs. */
export const replayMsMax = 24 * 3_600_000;
/** The most time that one call of `world.advance` may cover: an hour. */
export const advanceMsMax = 3_600_000;
/** Times are rounded to microseconds, to keep a saved `WorldRecipe` short. */
const stepsPerMs = 1000;

/**
 * A cluster in which time advances only when you advance it. All times are simulated milliseconds since it began.
 * Nothing in it depends on the machine, on the real time, or on whether it is observed.
 *
 * @example
 * const world = createWorld({ nodes: 3, seed: 7 });
 * world.advance(2000);
 * const write = world.request('leader', 'SET lamp on');
 * world.act({ type: 'kill', target: 'leader' });
 * world.advance(1000);
 * write.state; // 'uncertain': the leader died before it answered
 */
export class World {
  readonly #options: WorldOptions;
  #version: number;
  readonly #parts: WorldParts;
  readonly #engine: WorldEngine;
  readonly #acts: WorldAct[] = [];

  constructor(options: WorldOptions = {}, version = recipeVersion) {
    this.#version = version;
    this.#options = options;
    this.#parts = buildWorld(planWorld(options), version);
    this.#engine = new WorldEngine(this.#parts);
  }

  get nowMs(): number {
    return this.#parts.cluster.nowMs;
  }

  /** The current view of the cluster. `foldTelemetry` builds the same view from the changes. */
  get view(): ClusterView {
    this.#parts.watch.refresh();
    return this.#parts.board.view;
  }

  /**
   * Returns the changes of the view since the last call, oldest first. Only the latest 10,000 are kept, so a
   * watcher that falls further behind must start again from `view`.
   * @example const view = world.takeChanges().reduce(foldTelemetry, before);
   */
  takeChanges(): readonly Telemetry[] {
    this.#parts.watch.refresh();
    return this.#parts.board.takeChanges();
  }

  /**
   * Returns the messages in flight, in the order in which they were sent, and the lost ones.
   * @example const votes = world.messages().filter(({ type }) => type === 'RequestVote');
   */
  messages(): readonly MessageInFlight[] {
    const flights = [...this.#parts.cluster.links.flights];
    return flights.map(({ number, message, sentAtMs, dueAtMs, isLost }) => {
      return { ...toMessageNote(message, isLost), number, sentAtMs, dueAtMs };
    });
  }

  /**
   * Advances simulated time by `ms` multiplied by the speed: at speed 0.1 by a tenth of `ms`, and at 0 not at all. A
   * web page calls this once per frame, with the real time that has elapsed.
   * @throws {LetoError} LETO_BAD_OPTION when `ms` is negative or more than an hour
   * @example world.advance(1000);
   */
  advance(ms: number): void {
    if (!isWithin(ms, 0, advanceMsMax)) {
      throw badOption(`can't advance ${ms} ms; give 0 to ${advanceMsMax}`);
    }
    this.#parts.watch.timePasses(ms);
    const { speed } = this.#parts.board.view;
    const untilMs = Math.round((this.nowMs + ms * speed) * stepsPerMs) / stepsPerMs;
    if (speed > 0) this.#parts.cluster.runUntil(untilMs);
  }

  /**
   * Executes an action, such as a kill, and returns the affected nodes. Most actions take effect immediately.
   * Membership changes and leadership transfers continue as time advances, and end with an event, of type `warned` if
   * they fail.
   * @throws {LetoError} as `Cluster.dispatch` does
   * @example const [old] = world.act({ type: 'kill', target: 'leader' });
   */
  act(intent: Intent): readonly NodeId[] {
    return finished(this.#acting(intent));
  }

  *#acting(intent: Intent): Work<readonly NodeId[], number> {
    const atMs = this.#settle();
    const { intent: exact, nodes } = yield* this.#engine.act(intent);
    this.#acts.push({ atMs, intent: exact });
    return nodes;
  }

  /**
   * Sends a command to a node, or to the `leader`, as `redis-cli` would: as one line, or as words. The
   * commands are those that go through the log or read the keys, on database 0. The reply arrives as time advances.
   * A command that could wait for data, such as BLPOP, replies immediately that there is none.
   * @throws {LetoError} LETO_NO_SUCH_NODE, and LETO_BAD_OPTION for unbalanced quotes or a wrong option
   * @example const write = world.request('leader', 'SET lamp on');
   */
  request(
    node: string,
    command: string | readonly string[],
    options: RequestOptions = {},
  ): WorldRequest {
    const words = typeof command === 'string' ? splitWords(toUtf8(command)) : command.map(toUtf8);
    if (!words) throw badOption('a quote is missing in the command');
    return this.#request(node, words, options);
  }

  #request(node: string, words: readonly string[], options: RequestOptions): WorldRequest {
    checkRequestOptions(options);
    const atMs = this.#settle();
    const request = sendRequest(this.#parts.cluster, this.#nodeOf(node), words, options);
    const isPlain = Object.keys(options).length === 0;
    this.#acts.push({ atMs, node, words, ...(isPlain ? {} : { options }) });
    return request;
  }

  /**
   * Answers a question that the view cannot, such as one about a node's keys or log.
   * @throws {LetoError} as `Cluster.ask` does
   * @example const { entries } = world.ask({ type: 'log', node: 'n1', from: null, to: null });
   */
  ask<Q extends Question>(question: Q): AnswerTo<Q> {
    checkQuestion(question);
    return this.#answerTo(question) as AnswerTo<Q>;
  }

  #answerTo(question: Question): Answers[Question['type']] {
    switch (question.type) {
      case 'why': {
        const { index, node } = question;
        return this.#parts.watch.historyOf(index, node === null ? null : this.#nodeOf(node).id);
      }
      case 'lines': {
        const { id } = this.#nodeOf(question.node);
        const own = this.#parts.board.view.events.filter(({ node }) => node === id);
        return { lines: own.map(({ at, text }) => `${at} ${text}`) };
      }
      case 'log':
        return readLog(this.#replicaOf(question.node), question, false);
      case 'keys': {
        const { store } = this.#replicaOf(question.node).machine;
        return finished(findKeys(store, question.prefix, question.max));
      }
      default:
        return unreachable(question);
    }
  }

  #replicaOf(name: string): Replica {
    const { id, replica } = this.#nodeOf(name);
    if (replica) return replica;
    throw new LetoError('LETO_NODE_STATE', `${id} is dead; restart it`);
  }

  #nodeOf(name: string): WorldNode {
    const { view } = this;
    const id = resolveNodeOrLeader(view, name);
    const node = this.#parts.cluster.nodes.get(id);
    assert(node !== undefined, 'the view shows a node that does not exist', id);
    return node;
  }

  /** This simulation's options and timed actions so far, from which `replayWorld` rebuilds it. */
  get recipe(): WorldRecipe {
    const acts = [...this.#acts];
    return { version: this.#version, options: this.#options, acts, nowMs: this.nowMs };
  }

  /**
   * Returns an independent copy of this world as it was at a given moment, by default now.
   * @throws {LetoError} LETO_BAD_OPTION when this world has not reached that moment
   * @example const before = world.fork(world.nowMs - 500);
   */
  fork(atMs = this.nowMs): World {
    return finished(forkInSteps(this, atMs));
  }

  /**
   * Replays a saved simulation up to `untilMs`, or beyond it if a recorded action itself advances the clock that far.
   * Throws if the simulated time exceeds `msMax` after an action.
   */
  static *again(recipe: WorldRecipe, untilMs: number, msMax: number): WorldReplay {
    const world = new World(recipe.options, recipe.version ?? 1);
    yield* world.#following(recipe, untilMs, msMax);
    return world;
  }

  /** Takes those acts of `recipe` that this world has not taken yet, up to `untilMs`. */
  *#following({ acts }: WorldRecipe, untilMs: number, msMax: number): Work<void, number> {
    for (let at = this.#acts.length; at < acts.length; at += 1) {
      const act = acts[at];
      if (!act || act.atMs > untilMs) break;
      yield* this.#runningUntil(act.atMs);
      try {
        if ('intent' in act) yield* this.#acting(act.intent);
        else this.#request(act.node, act.words, act.options ?? {});
      } catch (error) {
        if (error instanceof LetoError) throw error;
        throw badOption(`act ${at + 1} of the world is not valid (${thrownMessage(error)})`);
      }
      checkReplayTime(this.nowMs, msMax);
      yield this.nowMs;
    }
    yield* this.#runningUntil(untilMs);
    this.takeChanges();
  }

  /** @internal See `followWorld`. */
  static follow(copy: World, recipe: WorldRecipe, untilMs: number, watchedMs: number): void {
    copy.#parts.watch.timePasses(watchedMs);
    finished(copy.#following(recipe, untilMs, Number.POSITIVE_INFINITY));
  }

  /** @internal See `showAsStopped`. */
  static showAsStopped(world: World, isStopped: boolean): void {
    world.#parts.watch.looksStopped = isStopped;
  }

  /**
   * Runs all due messages and timers, and returns the simulated time. Call it before each user action, so that due
   * events precede the action both in the original run and in a replay.
   */
  #settle(): number {
    if (this.#acts.length >= actsMax) {
      throw badOption(`this world has taken ${actsMax} acts; begin a new one`);
    }
    finished(this.#runningUntil(this.nowMs));
    return this.nowMs;
  }

  *#runningUntil(ms: number): Work<void, number> {
    const { board, cluster } = this.#parts;
    const hasPassed = this.#version >= passedTimeVersion && ms > cluster.nowMs;
    if (board.view.speed > 0 || hasPassed) yield* cluster.runningUntil(ms);
  }

  /** @internal Moves a stopped clock forward by at most `ms`, without reaching the next message or timer. */
  static pass(world: World, ms: number): void {
    if (world.#parts.board.view.speed > 0) return;
    world.#version = Math.max(world.#version, passedTimeVersion);
    world.#parts.cluster.pass(ms);
  }
}

/**
 * Creates a cluster in simulated time. It has no leader yet: the first election takes up to a simulated second.
 * @throws {LetoError} LETO_BAD_OPTION, with the option's name and its allowed values
 * @example const world = createWorld({ nodes: 5, seed: 7 });
 */
export function createWorld(options: WorldOptions = {}): World {
  return new World(options);
}

/**
 * Rebuilds a world from its recipe, as it was at a moment: by default at its end.
 * @throws {LetoError} LETO_BAD_OPTION when the recipe is invalid or ends before that moment, or when the moment is
 * beyond 24 simulated hours (at the default heartbeat, and in proportion to another); LETO_DATA_FOREIGN when a newer build made it
 * @example const again = replayWorld(JSON.parse(JSON.stringify(world.recipe)));
 */
export function replayWorld(recipe: WorldRecipe, atMs?: number): World {
  return finished(replayInSteps(recipe, { atMs, msMax: replayMsMax }));
}

interface ReplayBounds {
  /** The simulated time to replay to. Defaults to the time at which the simulation was saved. */
  readonly atMs?: number | undefined;
  /** The most simulated time to replay, at the default heartbeat interval. Doubling the interval doubles it. */
  readonly msMax: number;
}

/**
 * Validates a saved simulation immediately, and returns a generator that replays it incrementally.
 * @throws {LetoError} as `replayWorld` does
 */
export function replayInSteps(recipe: WorldRecipe, bounds: ReplayBounds): WorldReplay {
  checkRecipe(recipe);
  const { atMs = recipe.nowMs } = bounds;
  const msMax = replayMsMaxOf(recipe, bounds.msMax);
  checkMoment(atMs, recipe.nowMs);
  checkReplayTime(atMs, msMax);
  return World.again(recipe, atMs, msMax);
}

/** Returns a generator that incrementally builds a copy of the simulation as it was at `atMs`. */
export function forkInSteps(world: World, atMs: number): WorldReplay {
  checkMoment(atMs, world.nowMs);
  return World.again(world.recipe, atMs, Number.POSITIVE_INFINITY);
}

/**
 * Moves an untouched copy of a world on to `untilMs`, along the original's recipe. `watchedMs` is how long that takes
 * for the viewer.
 */
export function followWorld(
  copy: World,
  recipe: WorldRecipe,
  untilMs: number,
  watchedMs: number,
): void {
  World.follow(copy, recipe, untilMs, watchedMs);
}

/** Makes the view list the waiting messages and timers, as it does while time is stopped. The run does not change. */
export function showAsStopped(world: World, isStopped: boolean): void {
  World.showAsStopped(world, isStopped);
}

/** Lets a lesson move a stopped clock forward by at most `ms`, without reaching the next message or timer. */
export function passStoppedTime(world: World, ms: number): void {
  World.pass(world, ms);
}

function checkMoment(atMs: number, nowMs: number): void {
  if (!isWithin(atMs, 0, nowMs)) throw badOption(`the moment is ${atMs} ms; give 0 to ${nowMs}`);
}
