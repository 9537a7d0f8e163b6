import { createServer, type Socket } from 'node:net';
import type { TestContext } from 'node:test';
import { listen } from '../../../src/node/platform/index.ts';
import { RequestDecoder, requestLimits } from '../../../src/node/resp/index.ts';
import { Changes } from '../transport/changes.ts';

/** A fake server that acts as the leader for a proxy. The test supplies its replies. */
export class FakeLeader {
  /** The received commands, one line each, without the proxy's AUTH and RAFT commands. */
  readonly commands: string[] = [];
  readonly greetings: string[] = [];
  readonly sockets = new Set<Socket>();
  port = 0;
  readonly #changes = new Changes();
  #latest: Socket | null = null;
  /** The unanswered requests of the latest connection, in order. */
  #open: ('greeting' | 'command')[] = [];

  static async start(t: TestContext): Promise<FakeLeader> {
    const leader = new FakeLeader();
    const server = createServer((socket) => leader.#accept(socket));
    leader.port = await listen(server, { host: '127.0.0.1', port: 0, flag: '--port' });
    t.after(() => {
      leader.hangUp();
      server.close();
    });
    return leader;
  }

  get address() {
    return { host: '127.0.0.1', port: this.port };
  }

  /** Resolves when `count` commands have arrived since the start. */
  async received(count: number): Promise<void> {
    await this.#changes.until(() => this.commands.length >= count);
  }

  async connections(count: number): Promise<void> {
    await this.#changes.until(() => this.sockets.size === count);
  }

  /** Replies to the oldest unanswered commands of the latest connection. */
  answer(...replies: readonly string[]): void {
    const [socket, open] = [this.#latest, this.#open];
    for (const bytes of replies) {
      socket?.write(bytes, 'latin1');
      open.shift();
      this.#greet();
    }
  }

  /** Closes all connections without an answer. */
  hangUp(): void {
    for (const socket of this.sockets) socket.destroy();
  }

  #accept(socket: Socket): void {
    const decoder = new RequestDecoder(requestLimits);
    this.sockets.add(socket);
    this.#changes.happened();
    socket.on('error', () => {});
    socket.once('close', () => {
      this.sockets.delete(socket);
      this.#changes.happened();
    });
    socket.on('data', (chunk: Buffer) => {
      for (const request of decoder.decode(chunk).requests) this.#receive(socket, request);
      this.#changes.happened();
    });
  }

  #receive(socket: Socket, request: readonly string[]): void {
    const [name = ''] = request;
    if (this.#latest !== socket) this.#open = [];
    this.#latest = socket;
    const isGreeting = name === 'auth' || name === 'raft';
    (isGreeting ? this.greetings : this.commands).push(request.join(' '));
    this.#open.push(isGreeting ? 'greeting' : 'command');
    this.#greet();
  }

  /** Replies OK to the AUTH and RAFT commands that are not queued behind an unanswered command. */
  #greet(): void {
    for (; this.#open[0] === 'greeting'; this.#open.shift()) this.#latest?.write('+OK\r\n');
  }
}
