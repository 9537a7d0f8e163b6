import { Redis } from 'ioredis';

const clients = [];

/** With 2, ioredis reconnects and sends the command again. */
export const leaveDemotedPrimary = ({ message }) =>
  /^(READONLY|UNBLOCKED)/.test(message) ? 2 : false;

/** Connects to `REDIS_URL`, as each of these applications does. */
export function connect(options = {}, url = process.env.REDIS_URL) {
  const client = new Redis(url, { reconnectOnError: leaveDemotedPrimary, ...options }).on(
    'error',
    () => {},
  );
  clients.push(client);
  return client;
}

export function disconnectAll() {
  for (const client of clients.splice(0)) client.disconnect();
}
