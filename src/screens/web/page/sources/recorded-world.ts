/** A recording in place of a cluster. It can be played and searched, and nothing in it can be changed. */

import { LetoError } from '../../../../core/base/index.js';
import { type AnswerTo, biographyInView, type Question } from '../../../../core/control/index.js';
import { linesOfText, Player, Recording } from '../../../../engines/recording/index.js';
import { timeOfDay } from '../../../picture/index.js';
import type { ShownState, ShownWorld } from './shown-world.js';

export class RecordedWorld implements ShownWorld {
  readonly player: Player;
  readonly commands: Map<string, string>;
  readonly #durationMs: number;
  #rewinds = 0;
  #state: ShownState;

  /**
   * Plays from `t` on, in milliseconds since the recording began. It holds no commands: `commands` are those
   * that are known from elsewhere.
   * @throws {LetoError} LETO_DATA_FOREIGN, LETO_DATA_DAMAGED
   */
  constructor(name: string, text: string, t = 0, commands = new Map<string, string>()) {
    this.commands = commands;
    const recording = new Recording(linesOfText(name, text));
    this.#durationMs = recording.durationMs;
    this.player = new Player(recording, Math.min(t, recording.durationMs));
    this.#state = this.#current();
    this.player.subscribe(() => {
      if (this.player.positionMs < (this.#state.playback?.positionMs ?? 0)) this.#rewinds += 1;
      this.#state = this.#current();
    });
  }

  readonly state = () => this.#state;
  readonly nowMs = () => this.player.nowMs();
  readonly timeText = timeOfDay;
  readonly dateMs = () => this.player.dateMs();

  readonly subscribe = (listener: () => void) => {
    this.player.start();
    const unsubscribe = this.player.subscribe(listener);
    return () => {
      unsubscribe();
      this.player.stop();
    };
  };

  /** Shows the moment of a date, and waits there. */
  readonly pauseAtDate = (dateMs: number) => {
    const { player } = this;
    player.pauseAt(player.positionMs + dateMs - player.dateMs());
  };

  act(): Promise<never> {
    return refuse();
  }

  /** A recording can tell what happened to entries. No node is there to answer anything else. */
  async ask<Q extends Question>(question: Q): Promise<AnswerTo<Q>> {
    if (question.type !== 'why') return refuse();
    return biographyInView(this.player.view(), question.index) as AnswerTo<Q>;
  }

  send(): Promise<never> {
    return refuse();
  }

  #current(): ShownState {
    const { positionMs, isPlaying, speed } = this.player;
    const playback = { positionMs, isPlaying, speed, durationMs: this.#durationMs };
    return {
      view: this.player.view(),
      mayAct: false,
      trouble: null,
      timersRun: false,
      course: `recorded ${this.#rewinds}`,
      playback,
      lessons: null,
      foretold: null,
    };
  }
}

async function refuse(): Promise<never> {
  throw new LetoError('LETO_NODE_STATE', 'this is a recording: nothing in it can be changed');
}
