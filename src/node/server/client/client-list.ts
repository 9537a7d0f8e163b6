/** Formats a line of CLIENT LIST. */

import { descriptorOf } from '../sockets/descriptors.ts';
import type { Connection } from './connection.ts';

/** Returns a connection's CLIENT LIST line. Clients expect all of Redis's fields, so unused ones are 0. */
export function describeClient(connection: Connection): string {
  const { address, socket, client } = connection;
  const nowMs = performance.now();
  const fields = {
    id: client.id,
    addr: address,
    laddr: `${socket.localAddress}:${socket.localPort}`,
    fd: descriptorOf(socket),
    name: client.name,
    age: Math.floor((nowMs - client.openedAtMs) / 1000),
    idle: Math.floor((nowMs - client.lastActiveMs) / 1000),
    flags: flagsOf(connection),
    db: client.database ?? 0,
    sub: client.subscribed.channel.size,
    psub: client.subscribed.pattern.size,
    ssub: client.subscribed.shard.size,
    multi: client.transaction?.size ?? -1,
    qbuf: 0,
    'qbuf-free': 0,
    'argv-mem': 0,
    'multi-mem': client.transaction?.bytes ?? 0,
    rbs: 0,
    rbp: 0,
    obl: 0,
    oll: 0,
    omem: connection.owedBytes,
    'tot-mem': connection.ownBytes,
    events: 'r',
    cmd: client.lastCommand || 'NULL',
    user: client.shownUserName,
    redir: -1,
    resp: client.protocol,
    'lib-name': client.libName,
    'lib-ver': client.libVersion,
  };
  return Object.entries(fields)
    .map(([name, value]) => `${name}=${value}`)
    .join(' ');
}

function flagsOf({ client, isWaiting, isPostponed }: Connection): string {
  const flags = {
    P: client.subscribed.size > 0,
    x: client.transaction !== null,
    b: isWaiting || isPostponed,
    e: client.switches.noEvict,
    T: client.switches.noTouch,
  };
  return (
    Object.entries(flags)
      .flatMap(([flag, isSet]) => (isSet ? [flag] : []))
      .join('') || 'N'
  );
}
