/** Drives a headless Firefox over WebDriver BiDi. */

import { on, once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { WebSocket } from 'ws';
import { type CleanupScope, endWithTest } from '../../helpers/resources.ts';
import { BrowserPrograms, type DrivenBrowser, type Motion, viewport } from './driven-browser.ts';

/** Keep Firefox's background services off the network. */
const offlinePreferences = {
  'network.dns.disabled': true,
  'network.proxy.type': 0,
  'network.trr.mode': 5,
  'network.captive-portal-service.enabled': false,
  'network.connectivity-service.enabled': false,
};

type Evaluation =
  | { readonly type: 'success'; readonly result: { readonly value: string } }
  | { readonly type: 'exception'; readonly exceptionDetails: { readonly text: string } };

export async function openFirefox(t: CleanupScope, motion: Motion): Promise<DrivenBrowser> {
  const send = await connect(t, await startFirefox(t, motion));
  await send('session.new', { capabilities: {} });
  const { context } = await send<{ context: string }>('browsingContext.create', { type: 'tab' });
  await send('browsingContext.setViewport', { context, viewport });
  return {
    goTo: (url) => send('browsingContext.navigate', { context, url, wait: 'complete' }),
    async evaluate(expression) {
      const evaluation = await send<Evaluation>('script.evaluate', {
        expression: `(async () => JSON.stringify((await (${expression})) ?? null))()`,
        target: { context },
        awaitPromise: true,
      });
      if (evaluation.type === 'exception') throw new Error(evaluation.exceptionDetails.text);
      return JSON.parse(evaluation.result.value);
    },
    async screenshot() {
      const shot = await send<{ data: string }>('browsingContext.captureScreenshot', { context });
      return Buffer.from(shot.data, 'base64');
    },
  };
}

/** Returns the address at which Firefox accepts a session. */
async function startFirefox(t: CleanupScope, motion: Motion): Promise<string> {
  const programs = new BrowserPrograms(t);
  const preferences = Object.entries({
    ...offlinePreferences,
    'ui.prefersReducedMotion': motion === 'reduced' ? 1 : 0,
  }).map(([name, value]) => `user_pref("${name}", ${value});\n`);
  writeFileSync(join(programs.home, 'user.js'), preferences.join(''));
  const flags = ['--headless', '--no-remote', '--remote-debugging-port=0'];
  const listening = /WebDriver BiDi listening on (\S+)\n/;
  const output = await programs.start(
    ['firefox-esr', ...flags, '--profile', programs.home, 'about:blank'],
    (text) => listening.test(text),
  );
  return `${listening.exec(output)?.[1]}/session`;
}

/** Returns a function that sends a command and resolves with its result. */
async function connect(t: CleanupScope, address: string) {
  const socket = endWithTest(t, new WebSocket(address));
  const closing = new AbortController();
  socket.once('close', () => closing.abort('Firefox closed the connection'));
  await once(socket, 'open');
  let lastId = 0;
  return async <T>(method: string, params: object): Promise<T> => {
    lastId += 1;
    const id = lastId;
    socket.send(JSON.stringify({ id, method, params }));
    for await (const [data] of on(socket, 'message', { signal: closing.signal })) {
      const reply = JSON.parse(String(data));
      if (reply.id !== id) continue;
      if (reply.error) throw new Error(`${method}: ${reply.error}: ${reply.message}`);
      return reply.result;
    }
    throw new Error(`Firefox did not answer ${method}`);
  };
}
