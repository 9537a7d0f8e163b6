/** A fake cluster that changes only when a test changes it, and records the actions it receives. */

import { LetoError } from '../../../src/core/base/index.ts';
import type { Intent, Telemetry } from '../../../src/core/control/index.ts';
import type { ControllerRequest, ControllerState } from '../../../src/screens/lesson/index.ts';
import type { PageBackend } from '../../../src/screens/web/index.ts';
import { healthy } from '../tui/fixtures.ts';

const lessonState: ControllerState = {
  lessons: [{ name: 'election', title: 'Who leads?', track: 'core' }],
  step: 1,
  predictions: {},
  current: 'election',
  isOver: false,
  card: null,
  report: null,
  notes: [{ label: 'Say', text: 'The first one.' }],
};

export class FakeSource implements PageBackend {
  readonly cluster = this;
  readonly actions: Intent[] = [];
  readonly lessonRequests: ControllerRequest[] = [];
  readonly lessons = {
    state: () => lessonState,
    viewerState: () => ({ ...lessonState, notes: [] }),
    vote: () => {},
    subscribe: () => () => true,
    take: (request: ControllerRequest) => {
      this.lessonRequests.push(request);
    },
  };
  readonly #listeners = new Set<(telemetry: Telemetry) => void>();
  readonly view = () => healthy();
  readonly nowMs = () => 0;
  readonly connect = () => ({ send: () => {}, close: () => {} });
  readonly sendCommand = async () => ({ lines: ['OK'], isFailure: false });

  get isWatched(): boolean {
    return this.#listeners.size > 0;
  }

  change(telemetry: Telemetry): void {
    for (const listener of this.#listeners) listener(telemetry);
  }

  /** Tells the watcher that another cluster has taken over. */
  replace = () => {};

  watch(listener: (telemetry: Telemetry) => void, onReplaced = () => {}) {
    this.replace = onReplaced;
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  async dispatch(intent: Intent) {
    this.actions.push(intent);
    return ['n1'];
  }

  async ask(): Promise<never> {
    throw new LetoError('LETO_NODE_STATE', 'n1 is dead');
  }
}
