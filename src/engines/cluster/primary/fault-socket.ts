/**
 * The loopback socket through which tests call the relay's thread, from this process or another. It carries lines of
 * JSON. The control socket would not do: `loseNextReply()` cannot wait for an answer, so its message must be written at
 * once, and to a thread that the test cannot block.
 *
 * The relay reads this socket before it handles any command. `cluster.client()` also connects through the relay, so that
 * a single thread sees all commands, and each `loseNextReply()` drops exactly one reply.
 */

import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';
import { createInterface } from 'node:readline';
import { type ErrorData, fromErrorData, LetoError, toErrorData } from '../../../core/base/index.ts';
import { listen } from '../../../node/platform/index.ts';
import { loopback } from '../threads/node-settings.ts';
import { PendingRequests } from '../threads/pending-requests.ts';
import type { Board } from '../watch/board.ts';
import type { RelayServer } from './relay-server.ts';
import { RelaySession } from './relay-session.ts';

export interface FaultAddress {
  readonly port: number;
  /** The first line that a client must send, so that only those who control the cluster can arm faults. */
  readonly token: string;
}

type Method = keyof RelaySession;

/** Calls a method of this connection's session in the relay. @throws {LetoError} LETO_CLUSTER_GONE */
export type CallRelay = <M extends Method>(
  method: M,
  ...args: Parameters<RelaySession[M]>
) => Promise<Awaited<ReturnType<RelaySession[M]>>>;

interface Request {
  readonly id: number;
  readonly method: Method;
  readonly args: readonly unknown[];
}

/** The first answer has the id 0, and says that the token was accepted. */
interface Answer {
  readonly id: number;
  readonly result?: unknown;
  readonly error?: ErrorData;
}

const connectionsMax = 1000;
const tokenMsMax = 30_000;

export async function serveFaults(relay: RelayServer): Promise<FaultAddress> {
  const token = randomUUID();
  const server = createServer({ noDelay: true }, (socket) => {
    socket.on('error', () => {}).setTimeout(tokenMsMax, () => socket.destroy());
    socket.once('data', (first) => {
      if (String(first) === token) answerRequests(socket.setTimeout(0), new RelaySession(relay));
      else socket.destroy();
    });
  });
  server.maxConnections = connectionsMax;
  const port = await listen(server, { host: loopback, port: 0, flag: '--primary-port' });
  return { port, token };
}

function answerRequests(socket: Socket, session: RelaySession): void {
  readLines<Request>(socket, ({ id, method, args }) => {
    Promise.try(() => Reflect.apply(session[method], session, args)).then(
      (result) => writeLine<Answer>(socket, { id, result }),
      (error) => writeLine<Answer>(socket, { id, error: toErrorData(error) }),
    );
  });
  socket.once('close', () => void session.close());
  writeLine<Answer>(socket, { id: 0 });
}

/**
 * The connection ends with the cluster, and does not keep the process alive.
 * @throws {LetoError} LETO_CLUSTER_GONE
 */
export async function connectToRelay(
  board: Board,
  { port, token }: FaultAddress,
): Promise<CallRelay> {
  const socket = connect({ host: loopback, port, noDelay: true }).on('error', () => {});
  const requests = new PendingRequests<Answer>();
  readLines<Answer>(socket, (answer) => requests.settle(answer.id, answer));
  socket.once('close', () => requests.end()).write(token);
  const goneError = () => new LetoError('LETO_CLUSTER_GONE', 'the cluster is closed');
  await Promise.race([once(socket, 'data'), once(socket, 'close')]).catch(() => {});
  if (socket.destroyed) throw goneError();
  socket.unref();
  board.onChange(() => board.isClosing && socket.destroy());
  return async (method, ...args): Promise<never> => {
    const post = (id: number) => writeLine<Request>(socket, { id, method, args });
    const answer = socket.destroyed ? null : await requests.send(post);
    if (!answer) throw goneError();
    if (answer.error) throw fromErrorData(answer.error);
    return answer.result as never;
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
