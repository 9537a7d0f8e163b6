/**
 * What the drivers of Firefox and WebKit share. The tests speak WebDriver to Debian's builds of these browsers, because
 * Playwright needs its own patched builds.
 */

import { spawn } from 'node:child_process';
import { until } from '../../helpers/leto.ts';
import { atEnd, type CleanupScope, temporaryFolder } from '../../helpers/resources.ts';

export const viewport = { width: 1280, height: 720 };

export interface DrivenBrowser {
  /** Loads another document, and waits until it has loaded. */
  goTo(address: string): Promise<unknown>;
  /** Evaluates an expression in the page, and awaits it. The result must survive JSON. */
  evaluate<T>(expression: string): Promise<T>;
  /** Returns a PNG of the viewport. */
  screenshot(): Promise<Buffer>;
}

export type Motion = 'full' | 'reduced';
export type BrowserOpener = (t: CleanupScope, motion: Motion) => Promise<DrivenBrowser>;

/** Keep a browser from using or starting desktop services, which could outlive it. */
const noDesktop = {
  NO_AT_BRIDGE: '1',
  DBUS_SESSION_BUS_ADDRESS: 'disabled:',
  DBUS_SYSTEM_BUS_ADDRESS: 'disabled:',
};

/** Runs a browser's programs in a temporary home folder, and ends them with the test. */
export class BrowserPrograms {
  readonly home: string;
  readonly #stops: (() => Promise<unknown>)[] = [];

  constructor(t: CleanupScope) {
    this.home = temporaryFolder(t, 'browser');
    // Stop them together: WebKit outlives its driver, and exits only when it loses its display.
    atEnd(t, () => Promise.all(this.#stops.map((stop) => stop())));
  }

  /** Starts a program. Resolves with its output so far, once `isReady` holds. */
  async start(
    [program, ...args]: readonly [string, ...string[]],
    isReady: (output: string) => boolean | Promise<boolean>,
    variables: NodeJS.ProcessEnv = {},
  ): Promise<string> {
    // Inherit only PATH, so that the browser finds neither the user's desktop nor a proxy.
    const env = {
      PATH: process.env.PATH,
      HOME: this.home,
      TMPDIR: this.home,
      ...noDesktop,
      ...variables,
    };
    const child = spawn(program, args, { env });
    let output = '';
    const append = (text: unknown) => {
      output += text;
    };
    child.on('error', append);
    child.stdout.on('data', append);
    child.stderr.on('data', append);
    // The program's children inherit its pipes, so `close` also waits for them.
    const closed = new Promise((resolve) => child.once('close', resolve));
    this.#stops.push(() => {
      // After SIGKILL, Xvfb would leave its socket file behind.
      child.kill('SIGTERM');
      return closed;
    });
    await until(() => {
      const end = child.exitCode ?? child.signalCode;
      if (end !== null) throw new Error(`${program} ended with ${end}: ${output}`);
      return isReady(output);
    });
    return output;
  }
}
