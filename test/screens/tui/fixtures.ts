/** Views of clusters in various states, and a fake cluster. */

import {
  type Answers,
  type ClusterEvent,
  type ClusterHandle,
  type ClusterView,
  foldTelemetry,
  type Intent,
  type NodeReport,
  type NodeView,
  noArmedFaults,
  type Question,
  type Telemetry,
  verbLineOf,
} from '../../../src/core/control/index.ts';
import { type LogIndex, nodeId, type Term } from '../../../src/core/raft/index.ts';
import type { TuiOptions } from '../../../src/screens/tui/index.ts';
import { exampleClusterEvent } from '../../core/control/example-events.ts';
import { droppedHistory } from '../../core/control/example-history.ts';

const index = (value: number) => value as LogIndex;

export function makeReport(change: Partial<NodeReport> = {}): NodeReport {
  return {
    role: 'follower',
    term: 2 as Term,
    votedFor: nodeId('n1'),
    leader: nodeId('n1'),
    lastLogIndex: index(1207),
    lastLogTerm: 2 as Term,
    commitIndex: index(1206),
    lastApplied: index(1206),
    snapshotIndex: index(1000),
    voter: true,
    voters: ['n1', 'n2', 'n3'].map(nodeId),
    learners: [],
    termStartIndex: null,
    votes: null,
    peers: [],
    keys: 42,
    usedBytes: 4096,
    clients: 3,
    sessions: 0,
    firstLogIndex: index(1001),
    logTerms: [
      { from: index(1001), term: 1 as Term },
      { from: index(1100), term: 2 as Term },
    ],
    electionTimer: { leftMs: 260, timeoutMs: 400 },
    syncMsP99: null,
    ...change,
  };
}

export function makeNode(number: number, change: Partial<NodeView> = {}): NodeView {
  return {
    id: nodeId(`n${number}`),
    state: 'running',
    error: null,
    host: '127.0.0.1',
    respPort: 5378 + number,
    raftPort: null,
    httpPort: null,
    dataDir: `/data/n${number}`,
    startedAtMs: Date.UTC(2026, 0, 2, 3, 4, 1),
    report: makeReport(),
    ...change,
  };
}

export function makeEvent(
  second: number,
  node: string | null,
  event: ClusterEvent['event'],
  details: object = {},
): ClusterEvent {
  return exampleClusterEvent(Date.UTC(2026, 0, 2, 3, 4, second), node, event, details);
}

function leading(number: number, nodes: number, term: number): NodeReport {
  const others = Array.from({ length: nodes }, (_, at) => at + 1).filter((one) => one !== number);
  return makeReport({
    role: 'leader',
    term: term as Term,
    votedFor: nodeId(`n${number}`),
    leader: nodeId(`n${number}`),
    termStartIndex: index(1100),
    electionTimer: null,
    peers: others.map((other) => ({
      id: nodeId(`n${other}`),
      nextIndex: index(1208),
      matchIndex: index(1207 - other),
      mode: 'replicate',
    })),
  });
}

const start: readonly ClusterEvent[] = [
  makeEvent(1, 'n1', 'started'),
  makeEvent(1, 'n2', 'started'),
  makeEvent(1, 'n3', 'started'),
  makeEvent(2, 'n1', 'becamePreCandidate', { term: 2 }),
  makeEvent(2, 'n1', 'becameCandidate', { term: 2 }),
  makeEvent(2, 'n2', 'votedFor', { term: 2, candidate: nodeId('n1') }),
  makeEvent(2, 'n1', 'becameLeader', { term: 2 }),
  makeEvent(2, 'n2', 'becameFollower', { term: 2, leader: nodeId('n1') }),
];

/** n1 leads in term 2, and all nodes have applied what it has committed. */
export function healthy(nodes = 3): ClusterView {
  const followers = Array.from({ length: nodes - 1 }, (_, at) => makeNode(at + 2));
  return {
    cluster: 'default',
    speed: 1,
    nodes: [makeNode(1, { report: leading(1, nodes, 2) }), ...followers],
    links: [],
    faults: noArmedFaults,
    lastAct: null,
    // Copy the array, because event summaries are cached by its identity.
    events: [...start],
    notes: [],
    rates: [],
    held: [],
    dropped: [],
  };
}

/** The leader was killed a moment ago, and no follower has noticed. */
export function deadLeader(): ClusterView {
  const view = change(healthy(), 'n1', { state: 'dead', startedAtMs: null });
  return withEvents(view, makeEvent(9, 'n1', 'killed'));
}

/** Term 3: n2 is a candidate, n3 a pre-candidate, and n1 restarts. */
export function election(): ClusterView {
  const term = 3 as Term;
  const alone = { leader: null, term };
  const votes = { granted: 1, needed: 2 };
  const n2 = makeReport({ ...alone, role: 'candidate', votedFor: nodeId('n2'), votes });
  const n3 = makeReport({ ...alone, role: 'preCandidate', votedFor: null, votes });
  const view = withEvents(
    deadLeader(),
    makeEvent(10, 'n2', 'becamePreCandidate', { term }),
    makeEvent(10, 'n2', 'becameCandidate', { term }),
    makeEvent(11, 'n1', 'restarted'),
  );
  const starting = change(view, 'n1', { state: 'starting', report: null, respPort: null });
  return change(change(starting, 'n2', { report: n2 }), 'n3', { report: n3 });
}

const longReason =
  'the disk of n3 failed: ENOSPC: no space left on device, write /data/n3/log/000004.log; ' +
  'nothing acknowledged is lost.\nFree some space, and restart it';

/** A follower has crashed with a long reason, and another one is paused. */
export function crash(): ClusterView {
  const dead = change(healthy(5), 'n3', { state: 'dead', error: longReason, startedAtMs: null });
  const view = change(dead, 'n4', { state: 'paused' });
  return withEvents(view, makeEvent(9, 'n3', 'crashed', { reason: { message: longReason } }));
}

export function change(
  view: ClusterView,
  id: string,
  change: Partial<Omit<NodeView, 'id'>>,
): ClusterView {
  return foldTelemetry(view, { type: 'node', id: nodeId(id), change });
}

export function withEvents(view: ClusterView, ...events: readonly ClusterEvent[]): ClusterView {
  return { ...view, events: [...view.events, ...events] };
}

/** A fake cluster whose state is set by the test. It records the actions, Redis commands and queries that it receives. */
export class FakeCluster implements ClusterHandle {
  readonly intents: Intent[] = [];
  readonly #listeners = new Set<() => void>();
  #view: ClusterView;
  /** The commands that were sent to nodes. */
  readonly commands: (readonly [node: string, words: readonly string[]])[] = [];
  readonly questions: Question[] = [];
  /** Called for each dispatched action. A test can replace it to delay or fail the action. */
  answer: () => Promise<void> = async () => {};

  constructor(view: ClusterView) {
    this.#view = view;
  }

  get listeners(): number {
    return this.#listeners.size;
  }

  view(): ClusterView {
    return this.#view;
  }

  current(): ClusterView {
    return this.#view;
  }

  nowMs(): number {
    return 0;
  }

  subscribe(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  watch(_listener: unknown, onReplaced = () => {}): () => void {
    return this.subscribe(onReplaced);
  }

  become(view: ClusterView): void {
    this.#view = view;
    for (const listener of this.#listeners) listener();
  }

  report(telemetry: Telemetry): void {
    this.become(foldTelemetry(this.#view, telemetry));
  }

  readonly dispatch = async (intent: Intent) => {
    this.intents.push(intent);
    await this.answer();
    this.report({ type: 'act', act: { verb: verbLineOf(intent), nodes: [], atMs: 0 } });
    return [];
  };

  /** Produces the reply to each command. A test can replace it. */
  reply: TuiOptions['sendCommand'] = async () => ({ lines: ['OK'], isFailure: false });

  readonly sendCommand: TuiOptions['sendCommand'] = (line) => {
    for (const words of line.commands) this.commands.push([line.node, words]);
    return this.reply(line);
  };

  /** Answers each typed line with the text of `reply`, in the order of the lines. */
  readonly connect: NonNullable<TuiOptions['connect']> = (_, listener) => {
    let earlier = Promise.resolve();
    return {
      close: () => {},
      send: (line) => {
        const asked = this.sendCommand(line);
        earlier = earlier
          .then(() => asked)
          .then(({ lines }) => ({ type: 'simple', text: lines.join() }) as const)
          .then((reply) =>
            listener.onArrivals(line.commands.map(() => ({ kind: 'answer', reply }))),
          )
          .catch((error) => listener.onLost(error.message, false));
      },
    };
  };

  readonly ask: ClusterHandle['ask'] = async (question) => {
    this.questions.push(question);
    return answerTo(question) as never;
  };
}

function answerTo(question: Question): Answers[Question['type']] {
  switch (question.type) {
    case 'log':
      return { node: nodeId(question.node), firstLogIndex: 1 as LogIndex, entries: [] };
    case 'why':
      return droppedHistory(question.index, 'SET k v', '2026-01-02T03:04:05.000Z');
    case 'lines':
      return { lines: [`03:04:05 ${question.node} listens`, `03:04:06 ${question.node} follows`] };
    case 'keys': {
      const pairs = ['apple', 'banana', 'cherry'].map((key) => ({ key, value: `a ${key}` }));
      const found = pairs.filter(({ key }) => key.startsWith(question.prefix));
      return { pairs: found, count: found.length };
    }
  }
}
