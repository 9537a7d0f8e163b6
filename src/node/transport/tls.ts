/**
 * Creates servers and outbound connections, with or without TLS, for both the Raft port and the client ports.
 *
 * With TLS, nodes ignore the host names in each other's certificates, because otherwise a node would need a new
 * certificate whenever it moved.
 */

import {
  createServer as createPlainServer,
  connect as dialPlain,
  type Server,
  type ServerOpts,
  type Socket,
} from 'node:net';
import {
  type ConnectionOptions,
  createServer as createTlsServer,
  connect as dialTls,
  TLSSocket,
  type TlsOptions,
  Server as TlsServer,
} from 'node:tls';
import type { Address, TlsSettings } from '../../core/control/index.ts';
import { handshakeMsMax, paceHandshakes } from './paced-handshakes.ts';

/** The security settings for a node's ports. With `secret` and `tls` both null, the ports are unprotected. */
export interface Protection {
  /** The secret that each peer must prove it knows; null when there is none. */
  readonly secret: string | null;
  /** True if peers prove the secret only in the handshake, and put no MAC on later frames. Both ends must agree. */
  readonly skipsSeals?: boolean;
  readonly tls: TlsSettings | null;
  /** The clients' password. Peers learn only whether there is one. */
  readonly password?: string | null;
}

const minVersion = 'TLSv1.2';

/** Returns TLS server options that require a client certificate signed by the configured CA. */
export function toTlsServerOptions({ cert, key, ca }: TlsSettings): TlsOptions {
  return { cert, key, ca, minVersion, requestCert: true, handshakeTimeout: handshakeMsMax };
}

/** Returns TLS client options that accept any certificate signed by the configured CA, whatever its host name. */
export function toTlsDialOptions({ cert, key, ca }: TlsSettings): ConnectionOptions {
  // Skip the host name check: nodes move between hosts, so their certificates name no host.
  return { cert, key, ca, minVersion, checkServerIdentity: () => undefined };
}

/**
 * Creates a server, with TLS unless `tls` is null. `onConnection` is called after the TLS
 * handshake; a handshake that takes longer than 5 s is aborted.
 */
export function createServer(
  tls: TlsSettings | null,
  options: ServerOpts,
  onConnection: (socket: Socket) => void,
): Server {
  if (!tls) return createPlainServer(options, onConnection);
  return paceHandshakes(createTlsServer({ ...options, ...toTlsServerOptions(tls) }, onConnection));
}

/** Replaces a TLS server's certificates. Only new connections are affected. */
export function renewCertificates(server: Server, tls: TlsSettings | null): void {
  if (tls && server instanceof TlsServer) server.setSecureContext(toTlsServerOptions(tls));
}

/** Opens a connection, with TLS unless `tls` is null. */
export function dial({ host, port }: Address, tls: TlsSettings | null): Socket {
  const socket = tls
    ? dialTls({ host, port, ...toTlsDialOptions(tls) })
    : dialPlain({ host, port });
  return socket.setNoDelay(true);
}

/** Calls `ready` when the socket is connected and, with TLS, the certificate was accepted. */
export function onceReady(socket: Socket, ready: () => void): void {
  socket.once(socket instanceof TLSSocket ? 'secureConnect' : 'connect', ready);
}
