/** Leadership transfer for Redis with Sentinel: gives the target the best replica priority, and forces a failover. */

import { setTimeout as sleep } from 'node:timers/promises';
import { LetoError } from '../../core/base/index.ts';
import { majority, type NodeId, type NodeReport } from '../../core/control/index.ts';
import { fieldsIn, itemsIn, stringIn } from '../../node/client/index.ts';
import type { RedisHost } from './redis-host.ts';

const transferMsMax = 20_000;
const retryMs = 25;
/** Values of `replica-priority`. Sentinel promotes the replica with the lowest. */
const priorities = { best: '1', usual: '100' };

interface FailoverContext {
  readonly hosts: readonly RedisHost[];
  readonly masterName: string;
  readonly reportOf: (id: NodeId) => NodeReport | null;
  readonly isCut: (one: NodeId, other: NodeId) => boolean;
}

/**
 * Resolves when the target is the only master among the running nodes that it can reach.
 * @throws {LetoError} LETO_NODE_STATE, LETO_TIMED_OUT
 */
export async function forceFailover(target: RedisHost, context: FailoverContext): Promise<void> {
  const { hosts, masterName, reportOf, isCut } = context;
  const reached = () =>
    hosts.filter(({ id, state }) => state === 'running' && !isCut(id, target.id));
  const deadlineMs = performance.now() + transferMsMax;
  const until = async (holds: () => boolean | Promise<boolean>) => {
    for (;;) {
      checkTarget(target, reached().length >= majority(hosts.length));
      if (await Promise.race([holds(), sleep(transferMsMax, false, { ref: false })])) return;
      if (performance.now() > deadlineMs) throw lateError(target.id);
      await sleep(retryMs);
    }
  };
  const isMaster = (id: NodeId) => reportOf(id)?.role === 'leader';
  const termOf = (id: NodeId) => reportOf(id)?.term ?? 0;
  // If the target is a stale master from an earlier epoch, wait until Sentinel demotes it.
  await until(
    () => !isMaster(target.id) || hosts.every(({ id }) => termOf(id) <= termOf(target.id)),
  );
  if (isMaster(target.id)) return;
  try {
    await until(() => setPriority(target, priorities.best));
    // Sentinel passes over a replica that it has not heard from lately, and then promotes another one or gives up. So keep
    // asking. It refuses while its failover is in progress, and afterwards no longer lists the target as a replica.
    await until(async () => {
      if (!isMaster(target.id)) await startFailover(target, masterName);
      return isMaster(target.id);
    });
    // A replica that was promoted by mistake is a master too, although no Sentinel may have named it.
    const isInPlace = ({ id }: RedisHost) =>
      id === target.id ? isMaster(id) : !isMaster(id) && reportOf(id)?.role !== 'candidate';
    await until(() => reached().every(isInPlace));
  } finally {
    void setPriority(target, priorities.usual);
  }
}

/** Throws unless the failover target is running and can reach a majority. This prevents having two masters. */
function checkTarget({ id, state }: RedisHost, hasMajority: boolean): void {
  const refuse = (why: string) => new LetoError('LETO_NODE_STATE', `can't transfer: ${id} ${why}`);
  if (state !== 'running')
    throw refuse(state === 'dead' ? 'is dead; restart it' : 'is paused; resume it');
  if (!hasMajority) throw refuse('reaches no majority; heal the links, or restart a node');
}

/** Sets `replica-priority`. Also rewrites the config file, because a failover may have saved the old value there. */
async function setPriority(host: RedisHost, priority: string): Promise<boolean> {
  const commands = [
    ['CONFIG', 'SET', 'replica-priority', priority],
    ['CONFIG', 'REWRITE'],
  ];
  return (await host.ask('server', commands)) !== null;
}

/** Sends SENTINEL FAILOVER, unless Sentinel does not yet prefer `target`. */
async function startFailover(target: RedisHost, name: string): Promise<void> {
  const [replicas] = (await target.ask('sentinel', [['SENTINEL', 'REPLICAS', name]])) ?? [];
  const seen = itemsIn(replicas).map(fieldsIn);
  const best = seen.filter((fields) => stringIn(fields.get('slave-priority')) === priorities.best);
  const isChosen =
    best.length === 1 &&
    stringIn(best[0]?.get('port')) === String(target.member.port) &&
    stringIn(best[0]?.get('flags')) === 'slave' &&
    stringIn(best[0]?.get('master-link-status')) === 'ok';
  if (isChosen) await target.ask('sentinel', [['SENTINEL', 'FAILOVER', name]]);
}

function lateError(id: NodeId): LetoError {
  const message = `${id} was not the only master within ${transferMsMax / 1000} s; it may still become it`;
  return new LetoError('LETO_TIMED_OUT', message);
}
