// node-redis reports a lost connection with an `error` event, which ends the process unless something listens for it.

import { createClient } from 'redis';

const redis = createClient({ url: process.env.REDIS_URL });
if (process.argv[2] === 'right') redis.on('error', () => {});
await redis.connect();

process.on('message', async () => process.send(await redis.ping().catch(String)));
process.send('started');
