/** Queries and parses the replication state of a Redis server and of a Sentinel. */

import { fieldsIn, itemsIn, type RespReply, stringIn } from '../../node/client/index.ts';

export interface ServerReading {
  /** The port of the master that this server replicates. Null if it is a master itself. */
  readonly masterPort: number | null;
  readonly isLinkUp: boolean;
  /** The replication offset, in bytes. */
  readonly offset: number;
  readonly keys: number;
}

/** The master that a Sentinel gives to clients. */
export interface SentinelReading {
  readonly port: number;
  readonly epoch: number;
}

export const serverQuestions = [['INFO', 'replication', 'keyspace']];

export function readServer([reply]: readonly RespReply[]): ServerReading | null {
  if (reply?.type !== 'bulk') return null;
  const field = (name: string) => new RegExp(`^${name}:(.*?)\r$`, 'm').exec(reply.bytes)?.[1];
  const counts = [...reply.bytes.matchAll(/^db\d+:keys=(\d+)/gm)];
  return {
    masterPort: field('role') === 'master' ? null : Number(field('master_port')),
    isLinkUp: field('master_link_status') === 'up',
    offset: Number(field('slave_repl_offset') ?? field('master_repl_offset')),
    keys: counts.reduce((sum, [, count]) => sum + Number(count), 0),
  };
}

/**
 * Returns the commands that ask a Sentinel for the master's address and epoch. SENTINEL MASTER alone is not enough:
 * during a failover it gives the new epoch with the old address.
 */
export function sentinelQuestions(name: string): string[][] {
  return [
    ['SENTINEL', 'GET-MASTER-ADDR-BY-NAME', name],
    ['SENTINEL', 'MASTER', name],
  ];
}

export function readSentinel([address, master]: readonly RespReply[]): SentinelReading | null {
  const [, port] = itemsIn(address).map(stringIn);
  const epoch = stringIn(fieldsIn(master).get('config-epoch'));
  return port && epoch ? { port: Number(port), epoch: Number(epoch) } : null;
}
