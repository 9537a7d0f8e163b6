import { fork } from 'node:child_process';
import { once } from 'node:events';
import { expect, onTestFinished, test } from 'vitest';
import { cluster } from './cluster.js';
import { version } from './start.js';

test('the process survives a restart of Redis', async () => {
  const app = fork(new URL('apps/unhandled-error.js', import.meta.url), [version], {
    silent: true,
  });
  onTestFinished(() => app.kill());
  const exit = once(app, 'exit').then(() => ['the process has ended']);
  await once(app, 'message');

  await cluster.kill('all');
  await cluster.restart('all');

  app.send('ping', () => {});
  expect(await Promise.race([once(app, 'message'), exit])).toContain('PONG');
});
