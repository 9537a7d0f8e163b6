/**
 * The network between the Redis nodes. Each TCP port is a relay to a process's Unix socket, so links can be cut without
 * root or a firewall. All connections come from 127.0.0.1, so nodes are identified by their handshake. Any other
 * connection is a client's, and is never cut.
 *
 * Clients go through the relay too, because Sentinel knows each server only by its address on the relay, and gives that
 * address to clients.
 */

import { connect, createServer, type Server, type Socket } from 'node:net';
import { type FaultyLink, isLinkCut, type NodeId } from '../../core/control/index.ts';
import { listen, RelayQueue, relay } from '../../node/platform/index.ts';
import { clientStandIn, type RedisMember, redisHost, sentinelIdOf } from './config-files.ts';

/** How much of a connection's start is searched for the handshake that identifies a replica or a Sentinel. */
const greetingBytesMax = 512;
const sentinelGreeting = /^\*3\r\n\$\d+\r\n\w+\r\n\$7\r\nSETNAME\r\n\$\d+\r\nsentinel-(\w{8})-/;
const replicaGreeting = /\r\nREPLCONF\r\n[\s\S]*\r\nlistening-port\r\n\$\d+\r\n(\d+)\r\n/;
const disarmedKill = `\r\n${clientStandIn}\r\n$4\r\nKILL\r\n`;

interface Call {
  readonly to: NodeId;
  /** The path of the socket of that node's server or Sentinel. */
  readonly path: string;
  readonly caller: Socket;
  readonly program: Socket;
  /** The connecting node. Null for a client, and until a node's handshake has identified it. */
  from: NodeId | null;
  /** True once a network fault has cut this connection. It may have lost bytes, so it is closed when the fault ends. */
  isCut: boolean;
}

export class RelayedNetwork {
  readonly #members: () => readonly RedisMember[];
  readonly #calls = new Set<Call>();
  #links: readonly FaultyLink[] = [];

  constructor(members: () => readonly RedisMember[]) {
    this.#members = members;
  }

  isCut(one: NodeId | null, other: NodeId): boolean {
    return one !== null && isLinkCut({ links: this.#links }, one, other);
  }

  setLinks(links: readonly FaultyLink[]): void {
    this.#links = links;
    for (const call of this.#calls) {
      if (this.isCut(call.from, call.to)) cut(call);
      else if (call.isCut) hangUp(call);
    }
  }

  /**
   * Relays `port` to the socket at `path`, until the server is closed.
   * @throws {LetoError} LETO_PORT_TAKEN
   */
  async open(to: NodeId, port: number, path: string): Promise<{ server: Server; port: number }> {
    const queue = new RelayQueue();
    const server = createServer({ noDelay: true, allowHalfOpen: true }, (caller) => {
      const program = connect({ path, allowHalfOpen: true });
      this.#relay({ to, path, caller, program, from: null, isCut: false }, queue);
    });
    return { server, port: await listen(server, { host: redisHost, port, flag: '--port' }) };
  }

  #relay(call: Call, queue: RelayQueue): void {
    const { caller, program } = call;
    this.#calls.add(call);
    let greeting = '';
    caller.on('data', (chunk: Buffer) => {
      if (call.from !== null || greeting.length >= greetingBytesMax) return;
      greeting += chunk.toString('latin1', 0, greetingBytesMax - greeting.length);
      call.from = this.#callerOf(greeting);
      if (this.isCut(call.from, call.to)) cut(call);
    });
    caller.once('close', () => this.#calls.delete(call));
    relay(caller, program, () => !call.isCut, queue);
    caller.on('data', (chunk: Buffer) => {
      if (call.from !== null && !call.isCut && chunk.includes(disarmedKill))
        this.#killClients(call);
    });
  }

  /** Does what a Sentinel's CLIENT KILL would have done, to the clients of this relay. See `clientStandIn`. */
  #killClients({ path }: Call): void {
    for (const call of this.#calls) if (call.path === path && call.from === null) hangUp(call);
  }

  #callerOf(greeting: string): NodeId | null {
    const [, name] = sentinelGreeting.exec(greeting) ?? [];
    const [, port] = replicaGreeting.exec(greeting) ?? [];
    const isCaller = (member: RedisMember) =>
      name === undefined ? member.port === Number(port) : sentinelIdOf(member.id).startsWith(name);
    return this.#members().find(isCaller)?.id ?? null;
  }
}

/** Silently discards traffic in both directions. As in a real partition, neither end is notified. */
function cut(call: Call): void {
  call.isCut = true;
  call.caller.resume();
  call.program.resume();
}

function hangUp({ caller, program }: Call): void {
  caller.destroy();
  program.destroy();
}
