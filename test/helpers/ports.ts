/**
 * Allocates ports for tests. A test either holds its port open or takes it from a range that no
 * other test process uses. A port next to one that the OS assigned may belong to another program.
 */
import { once } from 'node:events';
import { createServer, type Server } from 'node:net';
import type { TestContext } from 'node:test';

/** The test ports lie below the ephemeral ports that the OS assigns. */
const lowestPort = 20_000;
const rangeCount = 120;
/** The first port of each range is used as the lock for that range. */
const portsInRange = 100;

/** The port range of this process, and the next unused port in it. */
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
  // The range is used up. Start over, because earlier tests have closed their ports by now.
  own.next = first + 1;
  return reservePorts(count);
}

/** Enough ports for five nodes and two that are added later. */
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
 * Returns the first of `count` consecutive ports for `leto -p`, which also uses the ports 100 and
 * 200 above each. Those lie in the next two ranges, so all three ranges are locked.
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

/** Occupies `port` for the rest of the test, as another program would. Zero means any free port. */
export async function holdPort(t: TestContext, port = 0): Promise<number> {
  const server = await tryListen(port);
  if (!server) throw new Error(`port ${port} is in use`);
  t.after(() => server.close());
  return portOf(server);
}

/** Locks a range until this process exits, by listening on its first port. */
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
