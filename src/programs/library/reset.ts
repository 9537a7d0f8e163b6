/** Brings a cluster back to a clean state between two tests. */

import { LetoError, thrownMessage } from '../../core/base/index.js';
import {
  type ClientAccess,
  type ClusterView,
  isReady,
  isSupported,
  leaderOf,
  type NodeView,
} from '../../core/control/index.js';
import { delay, type TestCluster, timeoutMsMax } from '../../engines/cluster/index.js';
import {
  ClientConnection,
  ConnectionClosed,
  itemsIn,
  logIn,
  stringIn,
} from '../../node/client/index.js';

const retryMs = 20;
/** Refusals that no change of leader explains, so that another attempt would get them again. */
const lastingRefusal = /^(NOPERM|NOAUTH|WRONGPASS)/;
/** A node that takes longer to answer counts as stuck. */
const answerMsMax = 2000;
const allPermissions = ['~*', '&*', '+@all'];

/** @throws {LetoError} LETO_TIMED_OUT, LETO_NODE_STATE, LETO_CLUSTER_GONE, or what keeps a node from starting */
export async function resetCluster(
  cluster: TestCluster,
  access: ClientAccess,
  timeoutMs: number,
): Promise<void> {
  const deadlineMs = performance.now() + timeoutMs;
  const msLeft = () => Math.max(1, Math.round(deadlineMs - performance.now()));
  // The faults of the last test may still cost a leader its term, or crash a node whose write was failing.
  for (;;) {
    await cluster.endFaults();
    await cluster.waitUntil(isReadyOrCrashed, msLeft(), 'the cluster to be ready');
    const obstacle = isReady(cluster.board.view)
      ? await clearNodes(cluster, access, msLeft())
      : 'a node is dead';
    if (obstacle === null) return cluster.waitForReady(msLeft());
    const message = `the cluster cannot be reset: ${obstacle}`;
    if (lastingRefusal.test(obstacle))
      throw new LetoError('LETO_NODE_STATE', `${message}; let the default user run ACL again`);
    if (performance.now() > deadlineMs) throw new LetoError('LETO_TIMED_OUT', message);
    await delay(retryMs);
  }
}

function isReadyOrCrashed(view: ClusterView): boolean {
  return isReady(view) || view.nodes.some(({ state }) => state === 'dead');
}

/** Ends the faults that a test injects with commands, and deletes the keys. Returns what prevented that, or null. */
async function clearNodes(
  cluster: TestCluster,
  access: ClientAccess,
  timeoutMs: number,
): Promise<string | null> {
  const { view } = cluster.board;
  const leader = leaderOf(view);
  const clear = async (node: NodeView) => {
    // Only a restart ends CLIENT PAUSE ALL, which holds CLIENT UNPAUSE too, or a script that Redis cannot finish.
    await withConnection(node, access, answerMsMax, unpause).catch(async (error) => {
      if (error instanceof ConnectionClosed || thrownMessage(error).startsWith('BUSY'))
        await cluster.dispatchFault({ type: 'kill', target: node.id });
      throw error;
    });
    await withConnection(node, access, timeoutMs, async (ask) => {
      // Redis does not replicate its users.
      if (node === leader || !isSupported(view, 'raft')) await restoreDefaultUser(ask);
      if (node === leader) await ask('flushall');
    });
  };
  const results = await Promise.allSettled(view.nodes.map(clear));
  const failure = results.find((result) => result.status === 'rejected');
  return failure ? thrownMessage(failure.reason) : null;
}

type Ask = (...words: string[]) => ReturnType<ClientConnection['ask']>;

async function unpause(ask: Ask): Promise<void> {
  await ask('client', 'unpause').catch((error) => {
    // A test may have forbidden the command.
    if (!thrownMessage(error).startsWith('NOPERM')) throw error;
  });
}

async function restoreDefaultUser(ask: Ask): Promise<void> {
  const users = itemsIn(await ask('acl', 'list')).map(stringIn);
  const rules = users.find((line) => line?.startsWith('user default '));
  if (!rules?.endsWith(allPermissions.join(' ')))
    await ask('acl', 'setuser', 'default', 'resetkeys', 'resetchannels', ...allPermissions);
}

/** The `ask` that `use` gets rejects for an error reply. */
async function withConnection(
  { host, respPort }: NodeView,
  { password, tls }: ClientAccess,
  timeoutMs: number,
  use: (ask: Ask) => Promise<void>,
): Promise<void> {
  const secure = tls ? { ...tls, checkServerIdentity: () => undefined } : null;
  const endpoint = { host, port: respPort ?? 0, tls: secure };
  const connection = await ClientConnection.open(endpoint, Math.min(timeoutMs, timeoutMsMax));
  const ask: Ask = async (...words) => {
    const reply = await connection.ask(words);
    if (reply.type === 'error') throw new Error(reply.text);
    return reply;
  };
  try {
    await logIn({ password: password ?? null, passwordAlias: null }, (words) => ask(...words));
    await use(ask);
  } finally {
    connection.close();
  }
}
