// A client that goes on using a connection after a timeout takes the late reply for that of its next command. ioredis and
// node-redis do not have this bug, so this application has a small client of its own.

import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';

function stock({ reconnectsAfterTimeout }) {
  const { hostname, port } = new URL(process.env.REDIS_URL);
  let connection = null;
  function open() {
    const socket = connect(port, hostname).setEncoding('utf8').unref();
    const replies = [];
    socket.on('data', (text) => replies.push(...text.trim().split('\r\n'))).on('error', () => {});
    return { socket, replies };
  }
  async function add(item, count) {
    connection ??= open();
    const { socket, replies } = connection;
    socket.write(`INCRBY ${item} ${count}\r\n`);
    for (let waitedMs = 0; replies.length === 0 && waitedMs < 2000; waitedMs += 20) await sleep(20);
    if (replies.length > 0) return replies.shift().slice(1);
    if (reconnectsAfterTimeout) {
      socket.destroy();
      connection = null;
    }
    throw new Error('Redis did not answer');
  }
  return { add };
}

export const wrong = () => stock({ reconnectsAfterTimeout: false });

export const right = () => stock({ reconnectsAfterTimeout: true });
