/**
 * The replies of a node that is not the leader: an error that names the leader, or MOVED with a
 * hash slot as in Redis Cluster. Forwarding to the leader is in leader-proxy.ts.
 */

import { type ByteString, errorReply, type Reply, unreachable } from '../../../core/base/index.ts';
import {
  type Address,
  type FollowerMode,
  noLeaderText,
  notLeaderText,
  readonlyText,
} from '../../../core/control/index.ts';
import type { NodeId } from '../../../core/raft/index.ts';

/** The leader, and the mode in which the client wants to be redirected to it. */
export interface Redirection {
  readonly follower: FollowerMode;
  readonly leader: { readonly id: NodeId; readonly address: Address } | null;
  readonly key: ByteString | null;
}

export const readonlyReply = errorReply(readonlyText);
export const noLeaderReply = errorReply(noLeaderText);

/** Returns the error or redirect with which a non-leader rejects a command. The command will never take effect. */
export function notLeaderReply({ follower, leader, key }: Redirection): Reply {
  switch (follower) {
    case 'error':
      if (!leader) return errorReply(notLeaderText);
      return errorReply(
        `${notLeaderText}, leader is ${leader.id} at ${hostAndPort(leader.address)}`,
      );
    case 'readonly':
      return readonlyReply;
    case 'moved':
      if (!leader) return noLeaderReply;
      return errorReply(`MOVED ${keySlot(key ?? '')} ${hostAndPort(leader.address)}`);
    case 'proxy':
      return noLeaderReply;
    default:
      return unreachable(follower);
  }
}

export function hostAndPort({ host, port }: Address): string {
  return `${host}:${port}`;
}

export const slotCount = 16384;

/** The CRC-16/XMODEM of each byte, as in Redis Cluster. */
const crcTable = Uint16Array.from({ length: 256 }, (_, byte) => {
  let crc = byte << 8;
  for (let bit = 0; bit < 8; bit += 1) crc = crc & 0x8000 ? (crc << 1) ^ 0x1021 : crc << 1;
  return crc;
});

/** Returns the hash slot of a key in Redis Cluster; for a key with a `{tag}`, that of the tag. */
export function keySlot(key: ByteString): number {
  const open = key.indexOf('{');
  const close = open < 0 ? -1 : key.indexOf('}', open + 1);
  const hashed = close > open + 1 ? key.slice(open + 1, close) : key;
  let crc = 0;
  for (let at = 0; at < hashed.length; at += 1) {
    const byte = ((crc >> 8) ^ hashed.charCodeAt(at)) & 0xff;
    crc = ((crc << 8) ^ (crcTable[byte] as number)) & 0xffff;
  }
  return crc % slotCount;
}
