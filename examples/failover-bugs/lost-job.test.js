import { expect, test } from 'vitest';
import * as versions from './apps/lost-job.js';
import { cluster } from './cluster.js';
import { start } from './start.js';

test('a job is done although its first delivery was lost', async () => {
  const app = start(versions);

  const lost = cluster.loseNextReply({ command: ['brpop', 'blmove'] });
  await app.add('send the invoice');
  await lost;

  await expect.poll(() => app.done).toContain('send the invoice');
});
