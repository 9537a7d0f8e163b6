/** A real terminal of a given size, run by a separate tmux server. */

import { execFileSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';
import { atEnd, type CleanupScope } from '../../helpers/resources.ts';

/**
 * The polling interval. Each screen capture starts a process, which takes CPU time from the program
 * under test.
 */
const pollIntervalMs = 25;

/** Force a UTF-8 locale, because in the host's locale the terminal UI might fall back to ASCII. */
const utf8Locale = { LC_ALL: 'C.UTF-8' };

export class Terminal {
  /**
   * The name of the tmux server. It is unique, because an earlier server of that name that is still shutting down would
   * kill the new session.
   */
  readonly #server = `leto-test-${randomUUID()}`;
  #awaited: RegExp | null = null;

  constructor(t: CleanupScope, columns: number, rows: number, env: NodeJS.ProcessEnv) {
    const size = ['-x', String(columns), '-y', String(rows)];
    const session = ['-f', '/dev/null', 'new-session', '-d', ...size, 'sh'];
    execFileSync('tmux', ['-L', this.#server, ...session], { env: { ...env, ...utf8Locale } });
    atEnd(t, () => this.#tmux('kill-server'));
    atEnd(t, () => {
      if (this.#awaited)
        process.stderr.write(`The terminal never showed ${this.#awaited}:\n${this.screen()}`);
    });
    // The tmux server is a daemon and would outlive a killed test, so make it exit when this process is gone.
    const wait = `while kill -0 ${process.pid} && tmux -L ${this.#server} has-session; do sleep 1; done`;
    this.#tmux('run-shell', '-b', `(${wait}; tmux -L ${this.#server} kill-server) >/dev/null 2>&1`);
  }

  /**
   * Before the next call, wait for something that only these keys can cause. Otherwise the UI may read the keys of both
   * calls at once, and ignore them as pasted text.
   */
  keys(...keys: string[]): void {
    this.#tmux('send-keys', '-t', '0', ...keys);
  }

  /** Pastes text, as a bracketed paste if the program has enabled that mode. */
  paste(text: string): void {
    this.#tmux('set-buffer', text);
    this.#tmux('paste-buffer', '-p', '-t', '0');
  }

  resize(columns: number, rows: number): void {
    this.#tmux('resize-window', '-t', '0', '-x', String(columns), '-y', String(rows));
  }

  screen(): string {
    return this.#tmux('capture-pane', '-t', '0', '-p');
  }

  /** Returns the terminal modes that a program may have failed to reset. */
  modes(): Readonly<Record<'isAlternate' | 'hasCursor' | 'hasMouse', boolean>> {
    const format = '#{alternate_on} #{cursor_flag} #{mouse_any_flag}';
    const flags = this.#tmux('display-message', '-p', '-t', '0', format).trim().split(' ');
    const [isAlternate = false, hasCursor = false, hasMouse = false] = flags.map(
      (it) => it === '1',
    );
    return { isAlternate, hasCursor, hasMouse };
  }

  /** Returns the screen with its escape sequences. */
  colouredScreen(): string {
    return this.#tmux('capture-pane', '-t', '0', '-p', '-e', '-N');
  }

  /** Writes to the terminal as another program would. */
  overwrite(text: string): void {
    writeFileSync(this.#tmux('display-message', '-p', '-t', '0', '#{pane_tty}').trim(), text);
  }

  /** Resolves with the screen when it matches the pattern. */
  async shows(pattern: RegExp): Promise<string> {
    this.#awaited = pattern;
    let screen = this.screen();
    while (!pattern.test(screen)) {
      await pause(pollIntervalMs);
      screen = this.screen();
    }
    this.#awaited = null;
    return screen;
  }

  #tmux(...args: string[]): string {
    return execFileSync('tmux', ['-L', this.#server, ...args], { encoding: 'utf8' });
  }
}
