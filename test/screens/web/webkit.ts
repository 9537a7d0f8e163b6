/** Drives WebKitGTK over WebDriver. It has no headless mode, so it draws on a virtual X display. */

import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { until } from '../../helpers/leto.ts';
import { reservePorts } from '../../helpers/ports.ts';
import type { CleanupScope } from '../../helpers/resources.ts';
import { BrowserPrograms, type DrivenBrowser, type Motion, viewport } from './driven-browser.ts';

export async function openWebKit(t: CleanupScope, motion: Motion): Promise<DrivenBrowser> {
  const programs = new BrowserPrograms(t);
  setMotion(programs.home, motion);
  const display = await startDisplay(programs);
  const session = await startSession(programs, display);
  const evaluate = <T>(expression: string) =>
    post<T>(`${session}/execute/sync`, { script: `return (${expression});`, args: [] });

  // WebDriver sizes the window, which has a toolbar above the viewport.
  const { width, height } = viewport;
  await until(() => evaluate('innerHeight > 1'));
  const toolbarHeight = await evaluate<number>('outerHeight - innerHeight');
  await post(`${session}/window/rect`, { x: 0, y: 0, width, height: height + toolbarHeight });
  await until(() => evaluate(`innerWidth === ${width} && innerHeight === ${height}`));
  const crop = ['-crop', `${width}x${height}+0+${toolbarHeight}`, '+repage'];
  const env = { ...process.env, DISPLAY: display };
  return {
    async goTo(url) {
      await evaluate('window.isPreviousPage = true');
      await post(`${session}/url`, { url });
      const isLoaded = `!window.isPreviousPage && document.readyState === 'complete'`;
      await until(() => evaluate<boolean>(isLoaded).catch(falseIfUnloaded));
    },
    evaluate,
    // Read the display, because the driver's own screenshot command sometimes hangs.
    screenshot: async () =>
      execFileSync('import', ['-silent', '-window', 'root', ...crop, 'png:-'], { env }),
  };
}

/** A script fails if it reaches the previous page just as that page unloads. */
function falseIfUnloaded(error: Error): false {
  if (error.message.includes('no such frame')) return false;
  throw error;
}

/** WebKit takes `prefers-reduced-motion` from GTK's settings. */
function setMotion(home: string, motion: Motion): void {
  const folder = join(home, '.config', 'gtk-3.0');
  mkdirSync(folder, { recursive: true });
  const settings = `[Settings]\ngtk-enable-animations=${motion === 'full'}\n`;
  writeFileSync(join(folder, 'settings.ini'), settings);
}

/** Lets Xvfb choose a free display, and returns its name. */
async function startDisplay(programs: BrowserPrograms): Promise<string> {
  // The pointer rests in the middle of the screen. On a screen this wide, it hovers over nothing in the page.
  const screen = `${3 * viewport.width}x${2 * viewport.height}x24`;
  const number = /^(\d+)\n/m;
  const output = await programs.start(
    ['Xvfb', '-displayfd', '1', '-nolisten', 'tcp', '-screen', '0', screen],
    (text) => number.test(text),
  );
  return `:${number.exec(output)?.[1]}`;
}

/** Starts the driver, which starts WebKit's MiniBrowser. Returns the address of the session. */
async function startSession(programs: BrowserPrograms, display: string): Promise<string> {
  const port = await reservePorts(1);
  const driver = `http://127.0.0.1:${port}`;
  await programs.start(
    ['WebKitWebDriver', '--host=127.0.0.1', `--port=${port}`],
    async () => (await fetch(`${driver}/status`).catch(() => null)) !== null,
    { DISPLAY: display, WEBKIT_DISABLE_COMPOSITING_MODE: '1' },
  );
  const { sessionId } = await post<{ sessionId: string }>(`${driver}/session`, {
    // The driver sometimes hangs with the default strategy, so `goTo` waits for the page itself.
    capabilities: { alwaysMatch: { pageLoadStrategy: 'none' } },
  });
  return `${driver}/session/${sessionId}`;
}

async function post<T>(address: string, body: object): Promise<T> {
  const response = await fetch(address, { method: 'POST', body: JSON.stringify(body) });
  const { value } = (await response.json()) as { value: T };
  if (!response.ok) throw new Error(`${address}: ${JSON.stringify(value)}`);
  return value;
}
