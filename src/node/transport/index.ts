/** The network between nodes: MessagePorts within one process, or TCP. */

export { FaultyTransport, payloadBytesOf } from './faults.ts';
export { withLeanReads } from './lean-reads.ts';
export { paceHandshakes } from './paced-handshakes.ts';
export { type DigestReport, isOfRaft, type PeerMessage, type Publication } from './peer-message.ts';
export { PortTransport } from './port-transport.ts';
export type { AdvertisedAddresses, Hello, HistoryClaim } from './tcp-hello.ts';
export { backoffMsMax } from './tcp-link.ts';
export { isMemberAt, probePort } from './tcp-probe.ts';
export { type TcpHandlers, TcpTransport, type TcpTransportOptions } from './tcp-transport.ts';
export {
  createServer,
  dial,
  onceReady,
  type Protection,
  renewCertificates,
  toTlsDialOptions,
  toTlsServerOptions,
} from './tls.ts';
export type { Transport, TransportHandlers } from './transport.ts';
