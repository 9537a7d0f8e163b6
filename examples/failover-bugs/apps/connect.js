import { Redis } from 'ioredis';

const clients = [];

/** Connects to `REDIS_URL`, as each of these applications does. */
export function connect(options = {}, url = process.env.REDIS_URL) {
  const client = new Redis(url, options).on('error', () => {});
  clients.push(client);
  return client;
}

export function disconnectAll() {
  for (const client of clients.splice(0)) client.disconnect();
}
