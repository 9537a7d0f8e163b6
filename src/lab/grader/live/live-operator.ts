/** Does to the lab's nodes what users want, as the supervisor of a real cluster does. */

import { badOption, LetoError, unreachable } from '../../../core/base/index.js';
import {
  checkTimeIntent,
  diffLinks,
  FaultHistory,
  type FaultyLink,
  faultyLinksAfter,
  type Intent,
  type LifeState,
  lifeError,
  mayLeaveNodesOpen,
  type NodeId,
  type NodeIntent,
  notHeldError,
  nothingHeldError,
  notStoppedError,
  resolveNode,
  resolveTarget,
  timerError,
  unknownIntent,
  unsupportedText,
  verbLineOf,
  withExactNames,
} from '../../../core/control/index.js';
import { type LabTask, stepsOfIntent } from '../../harness/index.js';
import type { LiveBoard } from './live-board.js';
import type { LiveRun } from './live-run.js';

export class LiveOperator {
  readonly #board: LiveBoard;
  readonly #run: LiveRun;
  readonly #history = new FaultHistory();

  constructor(board: LiveBoard, run: LiveRun) {
    this.#board = board;
    this.#run = run;
  }

  /** Returns the nodes that the intent named or affected. @throws {LetoError} */
  *act(given: Intent): LabTask<readonly NodeId[]> {
    const before = this.#board.view;
    const intent = withExactNames(before, given);
    const nodes = yield* this.#carryOut(intent);
    this.#history.add(intent, before, nodes);
    if (intent.type !== 'undo') {
      this.#board.showAct(verbLineOf(intent), mayLeaveNodesOpen(intent) ? nodes : []);
    }
    return nodes;
  }

  *#carryOut(intent: Intent): LabTask<readonly NodeId[]> {
    const { view } = this.#board;
    switch (intent.type) {
      case 'kill':
      case 'stop':
      case 'restart':
      case 'pause':
      case 'resume':
        return yield* this.#changeLives(intent);
      case 'cut':
      case 'partition':
      case 'heal':
      case 'link':
      case 'isolate':
        yield* this.#changeLinks(faultyLinksAfter(view, intent));
        return intent.type === 'isolate' ? resolveTarget(view, intent) : [];
      case 'speed':
        checkTimeIntent(intent);
        this.#setSpeed(intent.factor);
        return [];
      case 'step':
        checkTimeIntent(intent);
        yield* this.#step(intent.count);
        return [];
      case 'timeout':
        yield* this.#takeSteps(intent);
        return [resolveNode(view, intent.target)];
      case 'run':
      case 'lose':
        this.#checkStopped();
        yield* this.#takeSteps({ type: intent.type, event: intent.event });
        return [];
      case 'delay':
        this.#delay(intent.event);
        return [];
      case 'undo':
        return yield* this.#undoLast();
      case 'add':
      case 'promote':
      case 'remove':
      case 'transfer':
      case 'snapshot':
      case 'disk':
      case 'align':
      case 'record':
        throw badOption(unsupportedText(intent.type));
      default:
        throw unknownIntent(intent);
    }
  }

  *#undoLast(): LabTask<readonly NodeId[]> {
    const { verb, undo } = this.#history.takeLast(this.#board.view);
    const nodes: NodeId[] = [];
    if (undo.type === 'links') yield* this.#changeLinks(undo.links);
    for (const intent of undo.type === 'intents' ? undo.intents : []) {
      nodes.push(...(yield* this.#carryOut(intent)));
    }
    this.#board.showAct(`undo ${verb}`, nodes);
    return nodes;
  }

  #stateOf(node: string): LifeState {
    if (this.#run.isPaused(node)) return 'paused';
    const isRunning = this.#run.moment.nodes.some(({ id, isRunning }) => id === node && isRunning);
    return isRunning ? 'running' : 'dead';
  }

  *#changeLives({ type, target }: NodeIntent): LabTask<readonly NodeId[]> {
    const errorOf = (id: NodeId) => lifeError(type, id, this.#stateOf(id));
    const named = resolveTarget(this.#board.view, { type, target });
    const ids = target === 'all' ? named.filter((id) => errorOf(id) === null) : named;
    for (const id of ids) {
      const error = errorOf(id);
      if (error) throw error;
      yield* this.#changeLife(type, id);
    }
    return ids;
  }

  *#changeLife(type: NodeIntent['type'], node: NodeId): LabTask<void> {
    switch (type) {
      // Figure 2 has no transfer of leadership, and a node has nothing to save.
      case 'stop':
      case 'kill':
        yield* this.#run.take(
          { type: 'kill', node },
          { end: type === 'stop' ? 'stopped' : 'killed' },
        );
        break;
      case 'restart': {
        const [turn] = yield* this.#run.take({ type, node });
        if (turn?.fault) throw new LetoError('LETO_NODE_STATE', turn.fault.text);
        break;
      }
      case 'pause':
      case 'resume': {
        const state = type === 'pause' ? 'paused' : 'running';
        this.#board.publish({ type: 'node', id: node, change: { state } });
        this.#board.record(node, { type: type === 'pause' ? 'paused' : 'resumed' });
        break;
      }
      default:
        unreachable(type);
    }
  }

  *#changeLinks(links: readonly FaultyLink[]): LabTask<void> {
    const changes = diffLinks(this.#board.view.links, links);
    this.#board.publish({ type: 'links', links });
    for (const change of changes) this.#board.record(null, { type: 'linkChanged', ...change });
    yield* this.#run.setLinks(links);
  }

  #setSpeed(speed: number): void {
    if (speed === this.#board.view.speed) return;
    this.#board.publish({ type: 'speed', speed });
    this.#board.record(null, { type: 'speedChanged', speed });
  }

  *#step(count: number): LabTask<void> {
    this.#checkStopped();
    if (!(yield* this.#run.step())) throw nothingHeldError();
    for (let done = 1; done < count; done += 1) yield* this.#run.step();
  }

  *#takeSteps(intent: Parameters<typeof stepsOfIntent>[0]): LabTask<void> {
    for (const step of stepsOfIntent(intent, this.#run.unpaused, this.#board.view)) {
      yield* this.#run.take(step);
    }
  }

  #delay(event: string): void {
    this.#checkStopped();
    if (this.#stateOf(event) === 'running') throw timerError('delay');
    const message = this.#run.moment.messages.find(({ number }) => String(number) === event);
    if (!message) throw notHeldError(event);
    this.#run.delay(message);
  }

  #checkStopped(): void {
    const { speed, cluster } = this.#board.view;
    if (speed !== 0) throw notStoppedError(cluster);
  }
}
