/**
 * Ports for tests. A port that a test uses is either held by the test, or taken from a range that no
 * other test process draws from; a neighbour of a port that the system gave belongs to somebody else.
 */
import { once } from 'node:events';
import { createServer, type Server } from 'node:net';
import type { TestContext } from 'node:test';

/** Below the ports that the system gives to clients and to servers that take any port. */
const lowestPort = 20_000;
const rangeCount = 120;
/** The first port of a range is its lock. */
const portsInRange = 100;

/** The range of this process, and the next port in it that was not given yet. */
interface PortRange {
  readonly first: number;
  next: number;
}

let range: Promise<PortRange> | null = null;

/**
 * Returns the first of `count` consecutive ports that are free now and that no other test process
 * will take. Each port is given once in a process.
 */
export async function reservePorts(count: number): Promise<number> {
  range ??= lockRange();
  const { first } = await range;
  const own = await range;
  while (own.next + count <= first + portsInRange) {
    const start = own.next;
    own.next += count;
    if (await areFree(start, count)) return start;
  }
  // All are given: begin again, as those of the tests before are closed by now.
  own.next = first + 1;
  return reservePorts(count);
}

/** Room for five nodes, and for some that are added. */
const portsOfCluster = 7;

/**
 * Ports for a cluster whose nodes restart. With port 0 the system may give the port of a dead node to
 * another program, and the node cannot come back.
 */
export async function clusterPorts(): Promise<{ port: number; raftPort: number }> {
  const port = await reservePorts(2 * portsOfCluster);
  return { port, raftPort: port + portsOfCluster };
}

/**
 * Returns the first of some consecutive ports for `leto -p`, which also takes the ports 100 and 200 above each.
 * These lie in the next two ranges, so all three are locked.
 */
export async function reserveRaftdPorts(count: number): Promise<number> {
  for (let at = 0; at < rangeCount; at += 1) {
    const first = lowestPort + ((process.pid + at) % (rangeCount - 2)) * portsInRange;
    const starts = [0, 1, 2].map((step) => first + step * portsInRange);
    const locks = await Promise.all(starts.map(tryListen));
    for (const lock of locks) lock?.unref();
    const areAllFree = async () =>
      (await Promise.all(starts.map((start) => areFree(start + 1, count)))).every(Boolean);
    if (!locks.includes(null) && (await areAllFree())) return first + 1;
    for (const lock of locks) lock?.close();
  }
  throw new Error('no three neighbouring ranges of test ports are free');
}

/** Holds `port` for the rest of the test, as another program would; zero: any port. */
export async function holdPort(t: TestContext, port = 0): Promise<number> {
  const server = await tryListen(port);
  if (!server) throw new Error(`port ${port} is in use`);
  t.after(() => server.close());
  return portOf(server);
}

/** A listening socket on the first port of a range locks it for the life of this process. */
async function lockRange(): Promise<PortRange> {
  for (let at = 0; at < rangeCount; at += 1) {
    const first = lowestPort + ((process.pid + at) % rangeCount) * portsInRange;
    const lock = await tryListen(first);
    if (!lock) continue;
    lock.unref();
    return { first, next: first + 1 };
  }
  throw new Error('every range of test ports is taken');
}

async function areFree(first: number, count: number): Promise<boolean> {
  for (let at = 0; at < count; at += 1) {
    const server = await tryListen(first + at);
    if (!server) return false;
    server.close();
    await once(server, 'close');
  }
  return true;
}

async function tryListen(port: number): Promise<Server | null> {
  const server = createServer();
  server.listen(port, '127.0.0.1');
  try {
    await once(server, 'listening');
    return server;
  } catch {
    return null;
  }
}

function portOf(server: Server): number {
  const address = server.address();
  if (address === null || typeof address === 'string') throw new Error('the server has no port');
  return address.port;
}
