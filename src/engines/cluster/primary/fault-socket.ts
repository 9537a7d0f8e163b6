/**
 * The loopback socket through which tests arm faults in the relay's thread, from this process or another. It carries
 * lines of JSON. The control socket would not do: `loseNextReply()` cannot wait for an answer, so its message must be
 * written at once, and to a thread that the test cannot block.
 *
 * The relay reads this socket before it handles any command. If the cluster has a primary port, `cluster.client()` also
 * connects through that port, so that a single relay sees all commands, and each `loseNextReply()` drops exactly one
 * reply.
 */

import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';
import { createInterface } from 'node:readline';
import { LetoError } from '../../../core/base/index.ts';
import { listen } from '../../../node/platform/index.ts';
import { loopback } from '../threads/node-settings.ts';
import type { Board } from '../watch/board.ts';
import type { Aim, FaultEnd, ReplyFaults, ReplyLoss } from './reply-loss.ts';

export interface FaultAddress {
  readonly port: number;
  /** The first line that a client must send, so that only those who control the cluster can arm faults. */
  readonly token: string;
}

type Request = { readonly id: number; readonly aim: Aim } | 'disarmAll';
type Answer = ({ readonly id: number } & FaultEnd) | 'ready';

const connectionsMax = 1000;
const tokenMsMax = 30_000;

export async function serveFaults(loss: ReplyLoss): Promise<FaultAddress> {
  const token = randomUUID();
  const server = createServer({ noDelay: true }, (socket) => {
    socket.on('error', () => {}).setTimeout(tokenMsMax, () => socket.destroy());
    socket.once('data', (first) => {
      if (String(first) === token) answerRequests(socket.setTimeout(0), loss);
      else socket.destroy();
    });
  });
  server.maxConnections = connectionsMax;
  const port = await listen(server, { host: loopback, port: 0, flag: '--primary-port' });
  return { port, token };
}

function answerRequests(socket: Socket, loss: ReplyLoss): void {
  readLines<Request>(socket, (request) => {
    if (request === 'disarmAll') return loss.disarmAll();
    const { id, aim } = request;
    void loss.arm(aim, socket).then((end) => writeLine<Answer>(socket, { id, ...end }));
  });
  socket.once('close', () => loss.close(socket));
  writeLine<Answer>(socket, 'ready');
}

/** The connection does not keep the process alive. @throws {LetoError} LETO_CLUSTER_GONE */
export async function connectToRelay(
  board: Board,
  { port, token }: FaultAddress,
): Promise<ReplyFaults> {
  const socket = connect({ host: loopback, port, noDelay: true }).on('error', () => {});
  const armed = new Map<number, (end: FaultEnd) => void>();
  let lastId = 0;
  const end = (id: number, how: FaultEnd) => {
    armed.get(id)?.(how);
    armed.delete(id);
  };
  readLines<Answer>(socket, (answer) => answer !== 'ready' && end(answer.id, answer));
  socket
    .once('close', () => [...armed.keys()].map((id) => end(id, { hit: 'closed' })))
    .write(token);
  await Promise.race([once(socket, 'data'), once(socket, 'close')]).catch(() => {});
  if (socket.destroyed) throw new LetoError('LETO_CLUSTER_GONE', 'the primary port has closed');
  socket.unref();
  board.onChange(() => board.isClosing && socket.destroy());
  return {
    arm(aim) {
      if (socket.destroyed) return Promise.resolve({ hit: 'closed' });
      lastId += 1;
      writeLine<Request>(socket, { id: lastId, aim });
      return new Promise((resolve) => armed.set(lastId, resolve));
    },
    disarmAll: () => writeLine<Request>(socket, 'disarmAll'),
    close: () => socket.destroy(),
  };
}

function readLines<T>(input: Socket, take: (message: T) => void): void {
  createInterface({ input })
    .on('error', () => {})
    .on('line', (line) => {
      try {
        take(JSON.parse(decodeURI(line)));
      } catch {
        // A process that is killed may leave half a line.
        input.destroy();
      }
    });
}

/** The encoding hides the Unicode separators that `readline` also takes for the end of a line. */
function writeLine<T>(socket: Socket, message: T): void {
  if (socket.writable) socket.write(`${encodeURI(JSON.stringify(message))}\n`);
}
