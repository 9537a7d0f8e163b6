import { expect, test } from 'vitest';
import * as versions from './apps/demoted-primary.js';
import { cluster } from './cluster.js';
import { start } from './start.js';

test('a session can be saved after a planned failover', async () => {
  const app = start(versions);
  await app.save('first');

  await cluster.transfer();

  await expect(app.save('second')).resolves.toBe('OK');
});
