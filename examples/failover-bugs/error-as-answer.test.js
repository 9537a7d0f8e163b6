import { expect, test } from 'vitest';
import * as versions from './apps/error-as-answer.js';
import { cluster } from './cluster.js';
import { start } from './start.js';

test('an outage is not reported as a bad login', async () => {
  const app = start(versions);
  await app.logIn('guest');

  await cluster.kill('all');

  expect(await app.visit('guest')).toBe(503);
});
