/** Drives the terminal UI of a real cluster with key presses, and reads the cluster's state through its control socket. */

import assert from 'node:assert/strict';
import { type ClusterView, isReady, leaderOf } from '../../../src/core/control/index.ts';
import { ControlClient } from '../../../src/engines/cluster/index.ts';
import { shortPause } from '../../helpers/load.ts';
import { reservePorts } from '../../helpers/ports.ts';
import { type Program, programFile } from '../../helpers/program.ts';
import { type CleanupScope, endWithTest } from '../../helpers/resources.ts';
import { steadyFlags } from '../../helpers/timing.ts';
import { allServing, lastAction, selected } from './screen-patterns.ts';
import { Terminal } from './terminal.ts';

interface TuiDriverOptions {
  readonly program: Program;
  readonly nodes: number;
  readonly columns: number;
  readonly rows: number;
  readonly env?: NodeJS.ProcessEnv;
  /** The command-line flags that set the cluster's timeouts. The default is `steadyFlags`. */
  readonly timing?: readonly string[];
}

const refusal = /^ (failed: leto-cluster|this is a timer)/m;

export class TuiDriver {
  readonly terminal: Terminal;
  /** All keys that were pressed, by their tmux names. */
  readonly pressed = new Set<string>();
  readonly #seen: { view(): ClusterView };

  private constructor(terminal: Terminal, seen: { view(): ClusterView }) {
    this.terminal = terminal;
    this.#seen = seen;
  }

  static async open(t: CleanupScope, options: TuiDriverOptions): Promise<TuiDriver> {
    const { program, nodes, columns, rows, timing = steadyFlags } = options;
    const env = { ...program.env, TERM: 'xterm-256color', ...options.env };
    const terminal = new Terminal(t, columns, rows, env);
    const port = await reservePorts(nodes + 1);
    const command = `${process.execPath} ${programFile} up -n ${nodes} -p ${port} ${timing.join(' ')}`;
    terminal.keys(`${command} 2>${program.home}/stderr; echo ended with $?`, 'Enter');
    await terminal.shows(allServing);
    process.env.LETO_CLUSTER_HOME = program.env.LETO_CLUSTER_HOME;
    const client = await endWithTest(t, ControlClient.connect('default'));
    return new TuiDriver(terminal, await client.watch());
  }

  view(): ClusterView {
    return this.#seen.view();
  }

  leader(): string {
    return leaderOf(this.view())?.id ?? '';
  }

  press(...keys: string[]): void {
    for (const key of keys) this.pressed.add(key);
    this.terminal.keys(...keys);
  }

  /** Presses the keys, and resolves with the screen once it matches the pattern. */
  async waitForScreen(pattern: RegExp, ...keys: string[]): Promise<string> {
    this.press(...keys);
    return this.terminal.shows(pattern);
  }

  /** Resolves when the state that the cluster reports satisfies the condition. */
  async until(holds: (view: ClusterView) => boolean): Promise<void> {
    while (!holds(this.view())) await shortPause();
  }

  untilReady(): Promise<void> {
    return this.until(isReady);
  }

  /** Selects a node with the keys: to the top of the list, then down. */
  async select(id: string): Promise<void> {
    const at = this.view().nodes.findIndex((node) => node.id === id);
    this.press('1', ...Array.from({ length: 9 }, () => 'k'));
    await this.waitForScreen(selected(id), ...Array.from({ length: at }, () => 'j'));
  }

  /**
   * Presses keys, and resolves with whether their action succeeded. `verb` is a pattern for the `leto-cluster`
   * subcommand, with arguments, that the screen shows for the action.
   */
  async tryPerform(verb: string, ...keys: string[]): Promise<boolean> {
    const before = this.view().lastAct;
    const outcome = new RegExp(`${lastAction(verb).source}|${refusal.source}`, 'm');
    this.press(...keys);
    for (;;) {
      if (refusal.test(await this.terminal.shows(outcome))) return false;
      // The screen alone cannot distinguish this action from an identical earlier one.
      if (this.view().lastAct !== before) return true;
      await shortPause();
    }
  }

  /** Presses keys, and checks that their action succeeds. */
  async perform(verb: string, ...keys: string[]): Promise<void> {
    if (!(await this.tryPerform(verb, ...keys))) assert.fail(this.terminal.screen());
  }

  async performWhenReady(verb: string, ...keys: string[]): Promise<void> {
    await this.untilReady();
    await this.perform(verb, ...keys);
  }
}
