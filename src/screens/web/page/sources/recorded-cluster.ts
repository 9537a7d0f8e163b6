import type { ClusterView } from '../../../../core/control/index.ts';
import { linesOfText, Player, Recording } from '../../../../engines/recording/index.ts';
import { timeOfDay } from '../../../picture/index.ts';
import { blankState, type ShownCluster, type ShownState } from './shown-cluster.ts';

/** Counts the recordings, so that one which replaces another has a course of its own. */
let openedCount = 0;

export class RecordedCluster implements ShownCluster {
  readonly name: string;
  readonly player: Player;
  readonly commands: Map<string, string>;
  readonly durationMs: number;
  readonly endView: ClusterView;
  readonly #number = ++openedCount;
  #jumps = 0;
  #state: ShownState;

  /**
   * Starts playing `t` milliseconds into the recording. A recording does not contain the commands of log entries, so
   * `commands` supplies any that are already known.
   * @throws {LetoError} LETO_DATA_FOREIGN, LETO_DATA_DAMAGED
   */
  constructor(name: string, text: string, t = 0, commands = new Map<string, string>()) {
    this.name = name;
    this.commands = commands;
    const recording = new Recording(linesOfText(name, text));
    this.durationMs = recording.durationMs;
    this.endView = recording.viewAt(recording.durationMs);
    this.player = new Player(recording, Math.min(t, recording.durationMs));
    this.#state = this.#current();
    let shownMs = this.player.positionMs;
    this.player.subscribe(() => {
      const { positionMs, isPlaying } = this.player;
      if (positionMs < shownMs || (positionMs > shownMs && !isPlaying)) this.#jumps += 1;
      shownMs = positionMs;
      this.#state = this.#current();
    });
  }

  readonly state = () => this.#state;
  readonly nowMs = () => this.player.nowMs();
  readonly timeText = timeOfDay;
  readonly dateMs = () => this.player.dateMs();
  readonly ask: ShownCluster['ask'] = (question) => this.player.ask(question);
  readonly dispatch = () => this.player.dispatch();
  readonly send = this.dispatch;

  readonly subscribe = (listener: () => void) => {
    this.player.start();
    const unsubscribe = this.player.subscribe(listener);
    return () => {
      unsubscribe();
      this.player.stop();
    };
  };

  /** Seeks to a wall-clock time and pauses there. */
  readonly pauseAtDate = (dateMs: number) => {
    const { player } = this;
    player.pauseAt(player.positionMs + dateMs - player.dateMs());
  };

  #current(): ShownState {
    const course = `recorded ${this.#number} ${this.#jumps}`;
    return { ...blankState, view: this.player.view(), course, isRecording: true };
  }
}
