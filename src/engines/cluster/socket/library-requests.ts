/** Answers one client of the control socket that is a `ConnectedCluster` (connected-cluster.ts). */

import type { MessageConnection, RequestType } from 'vscode-jsonrpc/node';
import { badOption, type ErrorData } from '../../../core/base/index.ts';
import { faultsKeptMax, type HostedCluster } from '../../../core/control/index.ts';
import { LocalCluster } from '../local-cluster.ts';
import type { ControlFeed } from './control-feed.ts';
import { methods, toResponseError } from './control-protocol.ts';

export function answerLibraryRequests(
  connection: MessageConnection,
  feed: ControlFeed,
  hosted: Promise<HostedCluster>,
): void {
  /** The client's copy of the view gets all changes before the answer, so it shows what the request did. */
  function answer<Params, Result>(
    method: RequestType<Params, Result, ErrorData>,
    handle: (cluster: LocalCluster, params: Params) => Result | Promise<Result>,
  ): void {
    connection.onRequest<unknown, ErrorData>(method.method, async (params: Params) => {
      try {
        return await handle(checkLocal(await hosted), params);
      } catch (error) {
        return toResponseError(error);
      } finally {
        feed.flushChanges();
      }
    });
  }

  const undos = new Map<number, () => Promise<void>>();
  let faultCount = 0;
  let thread = '';
  answer(methods().join, async (cluster, joiner) => {
    thread = joiner.thread;
    cluster.joinedThreads.add(connection, thread);
    connection.onDispose(() => cluster.joinedThreads.delete(connection));
    const clientSettings = await cluster.clientSettings();
    feed.collectChanges(cluster);
    const { dataDir, isTemporary, isStartedByTest } = cluster;
    const facts = { dataDir, isTemporary, isStartedByTest, clientSettings };
    return { view: cluster.view(), nowMs: cluster.nowMs(), ...facts };
  });
  answer(methods().isAlone, (cluster, { waitMsMax }) =>
    cluster.joinedThreads.isAlone(thread, waitMsMax),
  );
  answer(methods().follow, (cluster, subscription) => feed.follow(cluster, subscription));
  answer(methods().refresh, (cluster) => cluster.board.refreshRows());
  answer(methods().untilReady, (cluster, { timeoutMs }) => cluster.waitForReady(timeoutMs));
  answer(methods().endFaults, (cluster) => cluster.endFaults());
  answer(methods().restoreDefaultUser, (cluster) => cluster.restoreDefaultUser());
  answer(methods().drainClients, (cluster) => cluster.drainClients());
  answer(methods().clearNode, (cluster, { id, isLeader }) => cluster.clearNode(id, isLeader));
  answer(methods().undoFault, (_, fault) => undos.get(fault)?.());
  answer(methods().dispatchFault, async (cluster, intent) => {
    const { nodes, undo } = await cluster.dispatchFault(intent);
    if (!undo) return { nodes, fault: null };
    faultCount += 1;
    undos.set(faultCount, undo);
    undos.delete(faultCount - faultsKeptMax);
    return { nodes, fault: faultCount };
  });
}

function checkLocal(cluster: HostedCluster): LocalCluster {
  if (cluster instanceof LocalCluster) return cluster;
  const name = cluster.view().cluster;
  throw badOption(`cluster ${name} belongs to a lesson or to the lab; choose another --name`);
}
