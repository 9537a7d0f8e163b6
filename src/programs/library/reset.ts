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
import { delay, type TestCluster } from '../../engines/cluster/index.js';
import { ClientConnection, itemsIn, logIn, stringIn } from '../../node/client/index.js';

const retryMs = 20;
/** Refusals that no change of leader explains, so that another attempt would get them again. */
const lastingRefusal = /^(NOPERM|NOAUTH|WRONGPASS)/;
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
    const { view } = cluster.board;
    const obstacle = isReady(view) ? await clearNodes(view, access, msLeft()) : 'a node is dead';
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
  view: ClusterView,
  access: ClientAccess,
  timeoutMs: number,
): Promise<string | null> {
  const leader = leaderOf(view);
  const clear = (node: NodeView) =>
    withConnection(node, access, timeoutMs, async (ask) => {
      // A test may have forbidden this command, and then cannot have paused the clients since.
      await ask('client', 'unpause').catch(() => {});
      // Redis does not replicate its users.
      if (node === leader || !isSupported(view, 'raft')) await restoreDefaultUser(ask);
      if (node === leader) await ask('flushall');
    });
  const results = await Promise.allSettled(view.nodes.map(clear));
  const failure = results.find((result) => result.status === 'rejected');
  return failure ? thrownMessage(failure.reason) : null;
}

type Ask = (...words: string[]) => ReturnType<ClientConnection['ask']>;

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
  const connection = await ClientConnection.open(endpoint, Math.min(timeoutMs, 2 ** 31 - 1));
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
