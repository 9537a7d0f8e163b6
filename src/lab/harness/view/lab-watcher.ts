/** Converts the steps of a lab run into a cluster view and events, so that the usual UIs can show a student's nodes. */

import {
  assertPresent,
  badOption,
  joinNames,
  withVisibleControls,
} from '../../../core/base/index.ts';
import {
  type Answers,
  type AnswerTo,
  type Capability,
  type ClusterView,
  checkQuestion,
  foldTelemetry,
  isCutFrom,
  type MessageNote,
  type NodeId,
  type NodeView,
  newClusterView,
  newNodeView,
  type Question,
  resolveNodeOrLeader,
  type Telemetry,
  unsupportedText,
} from '../../../core/control/index.ts';
import { deadNode, emptyLabDisk } from '../cluster/node-state.ts';
import type { ProgramFault } from '../cluster/protocol.ts';
import type { LabMoment, LabTurn, WaitingMessage } from '../cluster/state.ts';
import type { StepRecord } from '../judge/harm.ts';
import { ClientNotes } from './client-notes.ts';
import { electionEvents } from './election-events.ts';
import type { LabEvent } from './lab-event.ts';
import { logEvents, unsavedParts } from './log-events.ts';
import { noteOfMessage } from './message-notes.ts';
import { WatchedNode } from './watched-node.ts';

/** The minimum interval between updates of a running timer, in real time. */
const timerUpdateEveryMs = 50;

export class LabWatcher {
  readonly #dateOf: (atMs: number) => number;
  readonly #nodes = new Map<string, WatchedNode>();
  readonly #clients = new ClientNotes();
  #view: ClusterView;
  #changes: Telemetry[] = [];
  #order = 0;

  /** `supports` is what the UIs should offer. `dateOf` maps virtual time, which can slow down or stop, to Unix time. */
  constructor(cluster: string, supports: readonly Capability[], dateOf = (atMs: number) => atMs) {
    this.#dateOf = dateOf;
    this.#view = { ...newClusterView(cluster, 1, []), supports };
  }

  get view(): ClusterView {
    return this.#view;
  }

  /** Applies a lab run's next step to the view, and returns the changes. A node's kill is reported as `end`. */
  see(record: StepRecord, end: 'killed' | 'stopped' = 'killed'): Telemetry[] {
    const { step, turns, message, after, isSkipped } = record;
    this.#changes = [];
    if (this.#nodes.size === 0) this.#addNodes(after);
    if (!isSkipped && (step?.type === 'kill' || step?.type === 'restart')) {
      this.#kill(this.#node(step.node), end, after.nowMs);
    }
    if (step?.type === 'drop' && message) this.#lose(message, after.nowMs);
    for (const turn of turns) this.#seeTurn(turn);
    for (const node of this.#nodes.values()) this.#refresh(node, after.nowMs);
    return this.#changes;
  }

  /** Updates the cluster view with a change from outside the lab run's steps, such as a new speed or a cut link. */
  apply(change: Telemetry): void {
    if (change.type === 'event') this.#order = Math.max(this.#order, change.event.order);
    this.#view = foldTelemetry(this.#view, change);
  }

  /** Marks a client's request as abandoned. The UIs show this after the next step of the lab run. */
  clientGaveUp(client: string): void {
    this.#clients.gaveUp(client);
  }

  /** Returns the date and order of the next event, at virtual time `atMs`. */
  placeOf(node: NodeId | null, atMs: number) {
    return { at: new Date(this.#dateOf(atMs)).toISOString(), node, order: this.#order + 1 };
  }

  /** @throws {LetoError} LETO_BAD_OPTION, LETO_NO_SUCH_NODE, LETO_NODE_STATE */
  answer<Q extends Question>(question: Q): AnswerTo<Q> {
    return this.#answer(question) as AnswerTo<Q>;
  }

  #answer(question: Question): Answers[keyof Answers] {
    checkQuestion(question);
    // `why` explains an entry's history from the rules of Raft, which a student's nodes may break.
    if (question.type === 'why') throw badOption(unsupportedText(question.type));
    const node = this.#node(resolveNodeOrLeader(this.#view, question.node));
    if (question.type === 'log') return node.entries(question.from, question.to);
    return question.type === 'keys'
      ? node.keys(question.prefix, question.max)
      : { lines: node.lines };
  }

  #addNodes({ nodes }: LabMoment): void {
    const ids = nodes.map(({ id }) => id);
    for (const id of ids) {
      const node = new WatchedNode(deadNode(id, emptyLabDisk), ids);
      this.#nodes.set(id, node);
      this.#publish({ type: 'nodeAdded', node: newNodeView(node.id, 'lab', '') });
    }
  }

  #seeTurn(turn: LabTurn): void {
    const { input, after, atMs, fault } = turn;
    const node = this.#node(after.id);
    node.recordStderr(turn.stderr);
    this.#clients.see(turn);
    if (fault) {
      this.#fail(node, fault, atMs);
      return;
    }
    if (input.body.type === 'Init') this.#start(node, turn);
    node.become(after);
    node.traffic.recordInput(turn);
    const nodes = [...this.#nodes.values()].map(({ state }) => state);
    const seen = { ...turn, traffic: node.traffic, nodes };
    for (const event of [...electionEvents(seen), ...logEvents(seen)])
      this.#emit(node, event, atMs);
    node.traffic.recordOutput(turn);
    const notes = turn.sent.flatMap(({ src, dest, body }) =>
      body.type === 'ClientReply'
        ? []
        : [noteOfMessage({ src, dest, body }, isCutFrom(this.#view, src, dest))],
    );
    node.rate.add(notes, atMs);
    if (notes.length > 0) this.#traffic(node, notes, atMs);
  }

  #start(node: WatchedNode, { after, atMs }: LabTurn): void {
    const event = this.#viewOf(node).state === 'starting' ? 'started' : 'restarted';
    this.#change(node, { state: 'running', error: null, startedAtMs: this.#dateOf(atMs) });
    const text = `${node.id} ${event}`;
    this.#emit(node, { event, term: after.currentTerm, reason: { type: 'requested' }, text }, atMs);
  }

  #kill(node: WatchedNode, event: 'killed' | 'stopped', atMs: number): void {
    if (!node.state.isRunning) return;
    const unpersisted = unsavedParts(node.state);
    const loss =
      unpersisted.length === 0 ? '' : `, and had not persisted ${joinNames(unpersisted)}`;
    const text = `${node.id} ${event === 'killed' ? 'was killed' : event}${loss}`;
    this.#die(node, null);
    this.#emit(
      node,
      { event, reason: { type: 'requested' }, text, ...(loss && { unpersisted }) },
      atMs,
    );
  }

  #fail(node: WatchedNode, fault: ProgramFault, atMs: number): void {
    const message = withVisibleControls(fault.text.replace(/\s*\n\s*/g, ' '));
    const reason = { type: 'error', code: 'LETO_UNEXPECTED', message } as const;
    const text = message.startsWith(node.id) ? message : `${node.id} failed: ${message}`;
    this.#die(node, message);
    this.#emit(node, { event: 'crashed', reason, text }, atMs);
  }

  #die(node: WatchedNode, error: string | null): void {
    node.become(deadNode(node.id, node.state.disk));
    this.#clients.nodeDied(node.id);
    this.#change(node, { state: 'dead', error, startedAtMs: null });
  }

  /** Shows a dropped message as lost, unless it was already shown as lost due to a cut link or a dead receiver. */
  #lose(message: WaitingMessage, atMs: number): void {
    const { src, dest } = message;
    if (isCutFrom(this.#view, src, dest) || !this.#node(dest).state.isRunning) return;
    this.#traffic(this.#node(src), [noteOfMessage(message, true)], atMs);
  }

  #refresh(node: WatchedNode, nowMs: number): void {
    const requests = this.#clients.takeSample(node.id);
    const isPaused = this.#viewOf(node).state === 'paused';
    const quietMs = timerUpdateEveryMs * this.#view.speed;
    const change = {
      ...(!isPaused && node.takeChange(nowMs, quietMs)),
      ...(requests && { requests }),
    };
    if (Object.keys(change).length > 0) this.#change(node, change);
    if (node.rate.hasDriedUp(nowMs)) this.#traffic(node, [], nowMs);
  }

  #traffic({ id, rate }: WatchedNode, notes: readonly MessageNote[], atMs: number): void {
    this.#publish({
      type: 'traffic',
      from: id,
      report: rate.report(notes, atMs, this.#view.speed),
    });
  }

  #emit({ id }: WatchedNode, event: LabEvent, atMs: number): void {
    this.#publish({ type: 'event', event: { ...event, ...this.placeOf(id, atMs) } });
  }

  #change({ id }: WatchedNode, change: Partial<NodeView>): void {
    this.#publish({ type: 'node', id, change });
  }

  #publish(change: Telemetry): void {
    this.apply(change);
    this.#changes.push(change);
  }

  #node(id: string): WatchedNode {
    return assertPresent(this.#nodes.get(id), 'a record names only nodes of its run');
  }

  #viewOf({ id }: WatchedNode): NodeView {
    const node = this.#view.nodes.find((one) => one.id === id);
    return assertPresent(node, 'the lab removes no node');
  }
}
