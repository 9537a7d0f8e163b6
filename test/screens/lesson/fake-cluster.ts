/** A fake cluster and a fake student, with which the runner of lessons is tested. */

import type { ClusterView, Intent } from '../../../src/core/control/index.js';
import type {
  LessonCluster,
  LessonEvent,
  LessonRequest,
  LessonSettings,
  LessonUi,
  StudentAction,
} from '../../../src/screens/lesson/index.js';
import { clusterView } from '../../core/control/fixtures.js';
import { turn } from '../../helpers/load.js';

/** A cluster whose view and replies the test decides; every node holds the same values. */
export class FakeCluster implements LessonCluster {
  readonly values: Record<string, string> = {};
  readonly dispatched: Intent[] = [];
  /** The commands that were sent, as text. */
  readonly sent: string[] = [];
  readonly renewed: LessonSettings[] = [];
  /** What the student has done, until the lesson looks at it. */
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
    return turn();
  }

  /** A new cluster has no values. */
  async renew(settings: LessonSettings): Promise<void> {
    this.renewed.push(settings);
    for (const key of Object.keys(this.values)) delete this.values[key];
  }

  takeStudentActions(): readonly StudentAction[] {
    return this.studentActions.splice(0);
  }
}

/** A student's terminal: the test makes the requests, and reads the events. */
export class FakeLessonUi implements LessonUi {
  readonly events: LessonEvent[] = [];
  pausesAfterSteps = false;
  #request: LessonRequest | null = null;
  readonly #isEager: boolean;

  /** An eager student asks for help at once at every step, as `--auto` does. */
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

  /** Makes a request. Without one the student presses Enter. */
  press(request: LessonRequest = 'go'): void {
    this.#request = request;
  }

  /** Resolves once the step of that number, or its evidence, is shown. */
  async shows(type: 'step' | 'evidence', number: number, times = 1): Promise<void> {
    const matches = (event: LessonEvent) => event.type === type && event.number === number;
    while (this.events.filter(matches).length < times) await turn();
  }

  /** Resolves once a line of `lines` is there. */
  async says(line: string): Promise<void> {
    while (!this.lines().includes(line)) await turn();
  }

  /** The events, one a line: `step 1: command`, `did ...`, `student 1: evidence`. */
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
