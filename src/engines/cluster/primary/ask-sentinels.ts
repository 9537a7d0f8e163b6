/** Finds the master of the engine `sentinel` without the main thread, through which all other news of it comes. */

import type { ClusterView, NodeView } from '../../../core/control/index.ts';
import { ClientConnection, itemsIn, stringIn } from '../../../node/client/index.ts';

const answerMsMax = 500;

/** Returns the running node that all running Sentinels name as the master, or null if there is none. */
export async function askSentinels(view: ClusterView, name: string): Promise<NodeView | null> {
  const running = view.nodes.filter(({ state }) => state === 'running');
  const ports = await Promise.all(running.map((node) => askForPort(node, name).catch(() => null)));
  return running.find(({ respPort }) => ports.every((port) => port === respPort)) ?? null;
}

async function askForPort({ host, sentinelPort = 0 }: NodeView, name: string): Promise<number> {
  using connection = await ClientConnection.open({ host, port: sentinelPort }, answerMsMax);
  const [, port] = itemsIn(await connection.ask(['SENTINEL', 'GET-MASTER-ADDR-BY-NAME', name]));
  return Number(stringIn(port));
}
