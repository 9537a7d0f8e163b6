/** Runs the real program in tmux, and records its screen while a scene plays. */

import { setTimeout as pause } from 'node:timers/promises';
import { type Status, toStatus } from '../../src/core/control/index.ts';
import { ControlClient } from '../../src/engines/cluster/index.ts';
import { Program, programFile } from '../../test/helpers/program.ts';
import { type CleanupScope, endWithTest } from '../../test/helpers/resources.ts';
import { Terminal } from '../../test/product/e2e/terminal.ts';

export interface Scene {
  /** A GIF shows the whole recording, and a PNG its last frame. */
  readonly file: `${string}.${'gif' | 'png'}`;
  readonly columns: number;
  readonly rows: number;
  /** The arguments of `leto-cluster`. */
  readonly command: string;
  readonly cluster: string;
  play(recorder: Recorder): Promise<void>;
}

export interface Frame {
  /** The lines of the screen, with their escape sequences. */
  readonly screen: string;
  readonly durationMs: number;
}

const frameMs = 100;
const waitMsMax = 60_000;
const capturesPerFrameMax = 5;

export class Recorder {
  readonly #program: Program;
  readonly #terminal: Terminal;
  #frames: Frame[] = [];
  #status: () => Status | undefined = () => undefined;

  private constructor(t: CleanupScope, { columns, rows }: Scene) {
    this.#program = Program.create(t);
    const { NO_COLOR, NODE_DISABLE_COLORS, ...env } = this.#program.env;
    const display = { FORCE_COLOR: '3', COLORTERM: 'truecolor' };
    this.#terminal = new Terminal(t, columns, rows, { ...env, ...display, COLORFGBG: '15;0' });
  }

  static async record(t: CleanupScope, scene: Scene): Promise<readonly Frame[]> {
    const recorder = new Recorder(t, scene);
    await recorder.#start(t, scene);
    await scene.play(recorder);
    return recorder.#frames;
  }

  press(...keys: string[]): void {
    this.#terminal.keys(...keys);
  }

  /** Drops what was recorded so far. */
  discard(): void {
    this.#frames = [];
  }

  async hold(durationMs: number): Promise<void> {
    const endMs = performance.now() + durationMs;
    while (performance.now() < endMs) await this.#recordFrame();
  }

  /**
   * Records until the cluster's status satisfies `holds`. `what` describes the condition in the
   * timeout error.
   */
  until(what: string, holds: (status: Status) => boolean): Promise<Status> {
    return this.#waitFor(what, () => {
      const status = this.#status();
      return status && holds(status) ? status : undefined;
    });
  }

  /**
   * Records until the screen shows `text`. Use this for state that the status does not include,
   * such as a lesson's step.
   */
  async untilShown(text: string): Promise<void> {
    await this.#waitFor(`"${text}"`, () => this.#terminal.screen().includes(text));
  }

  async #start(t: CleanupScope, { command, cluster }: Scene): Promise<void> {
    this.press(`"${process.execPath}" "${programFile}" ${command}`, 'Enter');
    await this.#waitFor('the terminal UI', () => this.#terminal.modes().isAlternate);
    process.env.LETO_CLUSTER_HOME = this.#program.env.LETO_CLUSTER_HOME;
    const client = await this.#waitFor('the control socket', () =>
      endWithTest(t, ControlClient.connect(cluster)).catch(() => undefined),
    );
    const watched = await client.watch();
    this.#status = () => toStatus(watched.view(), Date.now());
  }

  async #waitFor<T>(what: string, find: () => T | Promise<T>): Promise<NonNullable<T>> {
    const endMs = performance.now() + waitMsMax;
    while (performance.now() < endMs) {
      const found = await find();
      if (found) return found;
      await this.#recordFrame();
    }
    throw new Error(`Timed out waiting for ${what}. The screen:\n${this.#terminal.screen()}`);
  }

  async #recordFrame(): Promise<void> {
    const startMs = performance.now();
    const screen = this.#capture();
    await pause(Math.max(0, startMs + frameMs - performance.now()));
    this.#frames.push({ screen, durationMs: Math.round(performance.now() - startMs) });
  }

  /** A single capture may catch the program halfway through drawing, so this looks for two that agree. */
  #capture(): string {
    let screen = '';
    for (let count = 0; count < capturesPerFrameMax; count += 1) {
      const previous = screen;
      screen = this.#terminal.colouredScreen();
      if (screen === previous) break;
    }
    return screen;
  }
}
