/**
 * Runs a web shop while the leader is killed repeatedly: `npm run tool -- application --seconds 300
 * --every 10`. The shop connects to a learner, which never leads and proxies requests to the
 * leader. The exit code is 1 if an order was lost or processed twice.
 */

import { setTimeout as pause } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { startCluster } from '../../src/programs/library/index.ts';
import { Cleanups, endWithTest } from '../../test/helpers/resources.ts';
import { quickElections } from '../../test/helpers/timing.ts';
import { Shop } from '../../test/product/libraries/application.ts';

const { values } = parseArgs({
  options: {
    seconds: { type: 'string', default: '300' },
    every: { type: 'string', default: '10' },
  },
});
const downMs = 1000;

const cleanups = new Cleanups();
const cluster = await endWithTest(cleanups, startCluster({ ...quickElections, follower: 'proxy' }));
const { nodes } = await cluster.add({ learner: true });
const gateway = cluster.node(nodes[0] as string);
await cluster.waitForReady();

const shop = await Shop.open(cleanups, gateway.port);
const endMs = performance.now() + Number(values.seconds) * 1000;
let killCount = 0;
while (performance.now() < endMs) {
  await pause(Number(values.every) * 1000 - downMs);
  const leader = await cluster.leader();
  await leader.kill();
  killCount += 1;
  await pause(downMs);
  await leader.restart();
  const { confirmed, failed } = shop.figures;
  process.stdout.write(
    `\r${killCount} leaders killed, ${confirmed} orders confirmed, ${failed} failed `,
  );
}
const { confirmed, failed, lost, twice, gapMsMax } = await shop.close();
process.stdout.write(
  `\r${killCount} leaders killed in ${values.seconds} s, ${confirmed} orders confirmed, ${failed} failed, ` +
    `${lost} lost, ${twice} done twice, longest gap ${Math.round(gapMsMax)} ms\n`,
);
await cleanups.run();
process.exitCode = lost + twice === 0 ? 0 : 1;
