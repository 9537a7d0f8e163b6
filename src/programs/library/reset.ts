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
/** A node that takes longer to answer counts as stuck. */
const answerMsMax = 2000;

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
    // This comes before the wait, because Redis's replicas and Sentinels are clients too, and may have been locked out.
    const isRestored = await cluster
      .restoreDefaultUser()
      .catch((error) => restoreAsClient(cluster, access, error));
    await cluster.waitUntil(isReadyOrCrashed, msLeft(), 'the cluster to be ready');
    const failure = isReady(cluster.board.view)
      ? await clearNodes(cluster, access, msLeft())
      : 'a node is dead';
    const obstacle = failure ?? (isRestored ? null : 'no leader has restored the default user');
    if (obstacle === null) return cluster.waitForReady(msLeft());
    const message = `the cluster cannot be reset: ${obstacle}`;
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
    await withConnection(node, access, answerMsMax, (ask) => ask('client', 'unpause')).catch(
      async (error) => {
        if (error instanceof ConnectionClosed || thrownMessage(error).startsWith('BUSY'))
          await cluster.dispatchFault({ type: 'kill', target: node.id });
        throw error;
      },
    );
    if (node === leader) await withConnection(node, access, timeoutMs, (ask) => ask('flushall'));
  };
  const results = await Promise.allSettled(view.nodes.map(clear));
  const failure = results.find((result) => result.status === 'rejected');
  return failure ? thrownMessage(failure.reason) : null;
}

type Ask = (...words: string[]) => ReturnType<ClientConnection['ask']>;

/**
 * A cluster that still runs release 0.4.0 cannot restore the default user as its owner, so that user has to do it.
 * @throws {LetoError} `refusal`, which asks to restart the cluster, if that user may not
 */
async function restoreAsClient(
  cluster: TestCluster,
  access: ClientAccess,
  refusal: unknown,
): Promise<boolean> {
  if (!(refusal instanceof LetoError) || refusal.code !== 'LETO_DATA_FOREIGN') throw refusal;
  const { view } = cluster.board;
  const restore = async (ask: Ask) => {
    const users = itemsIn(await ask('acl', 'list')).map(stringIn);
    if (!users.some((line) => /^user default .* ~\* &\* \+@all$/.test(line)))
      await ask('acl', 'setuser', 'default', 'allkeys', 'allchannels', 'allcommands');
  };
  const nodes = isSupported(view, 'raft')
    ? view.nodes.filter((node) => node === leaderOf(view))
    : view.nodes;
  try {
    for (const node of nodes) await withConnection(node, access, answerMsMax, restore);
  } catch (error) {
    if (/^(NOPERM|NOAUTH|WRONGPASS)/.test(thrownMessage(error))) throw refusal;
    return false;
  }
  return nodes.length > 0;
}

/** The `ask` that `use` gets rejects for an error reply. */
async function withConnection(
  { host, respPort }: NodeView,
  { password, tls }: ClientAccess,
  timeoutMs: number,
  use: (ask: Ask) => Promise<unknown>,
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
