/** A fake cluster and a fake student interface for testing the lesson runner. */

import type { TestContext } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import type { ClusterView, Intent } from '../../../src/core/control/index.ts';
import type {
  LessonCluster,
  LessonEvent,
  LessonRequest,
  LessonSettings,
  LessonUi,
  StudentAction,
} from '../../../src/screens/lesson/index.ts';
import { clusterView } from '../../core/control/fixtures.ts';
import { shortPause } from '../../helpers/load.ts';

/** A cluster whose view and replies are set by the test. Every node holds the same values. */
export class FakeCluster implements LessonCluster {
  readonly values: Record<string, string> = {};
  readonly dispatched: Intent[] = [];
  /** The commands that were sent, as text. */
  readonly sent: string[] = [];
  readonly renewed: LessonSettings[] = [];
  /** The student's actions that the lesson has not consumed yet. */
  readonly studentActions: StudentAction[] = [];
  currentView: ClusterView = clusterView();
  onDispatch: (intent: Intent) => void = () => {};
  /** Returns the reply to a command. */
  onCommand: (words: string) => string | Promise<string> = () => 'OK';

  view(): ClusterView {
    return this.currentView;
  }

  async dispatch(intent: Intent) {
    this.dispatched.push(intent);
    this.onDispatch(intent);
    return [];
  }

  async readContents() {
    return { entries: [], values: { ...this.values } };
  }

  async passTime(): Promise<void> {}

  sendCommands(_node: string, commands: readonly (readonly string[])[]) {
    return { arrived: Promise.resolve(), replies: this.#repliesTo(commands) };
  }

  async #repliesTo(commands: readonly (readonly string[])[]): Promise<string[]> {
    const replies: string[] = [];
    for (const words of commands) {
      this.sent.push(words.join(' '));
      replies.push(await this.onCommand(words.join(' ')));
    }
    return replies;
  }

  untilChange(): Promise<void> {
    return shortPause();
  }

  /** Simulates replacing the cluster with a new, empty one. */
  async renew(settings: LessonSettings): Promise<void> {
    this.renewed.push(settings);
    for (const key of Object.keys(this.values)) delete this.values[key];
  }

  takeStudentActions(): readonly StudentAction[] {
    return this.studentActions.splice(0);
  }
}

/** Spares a test the seconds in which a lesson ignores Next. Returns a function that lets mocked time pass. */
export function mockTime(t: TestContext, cluster: FakeCluster): () => Promise<void> {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  cluster.untilChange = () => setImmediate();
  return () => {
    t.mock.timers.tick(500);
    return setImmediate();
  };
}

/**
 * A fake student terminal. The test sends requests through it and reads the lesson's events from
 * it.
 */
export class FakeLessonUi implements LessonUi {
  readonly events: LessonEvent[] = [];
  pausesAfterSteps = false;
  #request: LessonRequest | null = null;
  readonly #isEager: boolean;

  /**
   * With `isEager`, the student immediately asks the program to perform every step, as `--auto`
   * does.
   */
  constructor(isEager = false) {
    this.#isEager = isEager;
  }

  emit(event: LessonEvent): void {
    this.events.push(event);
  }

  takeRequest(): LessonRequest | null {
    const request = this.#isEager ? 'go' : this.#request;
    this.#request = null;
    return request;
  }

  /** Sends a request. The default is the same as pressing Enter. */
  press(request: LessonRequest = 'go'): void {
    this.#request = request;
  }

  /** Resolves once step `number` (for 'step') or its result (for 'evidence') has been shown `times` times. */
  async shows(type: 'step' | 'evidence', number: number, times = 1): Promise<void> {
    const matches = (event: LessonEvent) => event.type === type && event.number === number;
    while (this.events.filter(matches).length < times) await shortPause();
  }

  /** Resolves once `lines()` contains the given line. */
  async says(line: string): Promise<void> {
    while (!this.lines().includes(line)) await shortPause();
  }

  /** Returns one line per event, such as `step 1: command`, `did ...` or `student 1: evidence`. */
  lines(): string[] {
    return this.events.map(toLine);
  }
}

function toLine(event: LessonEvent): string {
  switch (event.type) {
    case 'lesson':
      return event.name;
    case 'step':
      return `step ${event.number}: ${event.commands.join('; ')}`;
    case 'playing':
      return 'playing';
    case 'predicted':
    case 'voted':
    case 'summary':
      return event.type;
    case 'commands':
      return `commands: ${event.commands.join('; ')}`;
    case 'did':
      return `${event.by === 'student' ? 'student ' : ''}did ${event.command}`;
    case 'notYet':
      return `not yet: ${event.why}`;
    case 'spoiled':
      return `spoiled: ${event.why}`;
    case 'hint':
      return `hint: ${event.text}`;
    case 'newCluster':
      return `new cluster for step ${event.number}${event.isReplayed ? ', replayed' : ''}`;
    case 'reply':
      return `reply ${event.text}`;
    case 'trouble':
      return `trouble ${event.message}`;
    case 'evidence':
      return `${event.by} ${event.number}: ${event.text}`;
    case 'end':
      return event.outcome.type;
  }
}
