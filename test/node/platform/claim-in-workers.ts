/** A program in which two workers of node:cluster claim the folder in its argument. It prints whether each succeeded. */

import cluster from 'node:cluster';
import { once } from 'node:events';
import { claimFolder } from '../../../src/node/platform/index.ts';

if (cluster.isPrimary) {
  for (let count = 0; count < 2; count += 1) {
    const [hasClaim] = await once(cluster.fork(), 'message');
    process.stdout.write(`${hasClaim}\n`);
  }
  cluster.disconnect();
} else {
  process.send?.((await claimFolder(process.argv[2] ?? '')) !== null);
}
