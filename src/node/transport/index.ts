/** The network between nodes: MessagePorts within one process, or TCP. */

export { FaultyTransport, payloadBytesOf } from './faults.js';
export { withLeanReads } from './lean-reads.js';
export { paceHandshakes } from './paced-handshakes.js';
export { type DigestReport, isOfRaft, type PeerMessage, type Publication } from './peer-message.js';
export { PortTransport } from './port-transport.js';
export type { AdvertisedAddresses, HistoryClaim } from './tcp-hello.js';
export { probePort } from './tcp-probe.js';
export { type TcpHandlers, TcpTransport, type TcpTransportOptions } from './tcp-transport.js';
export {
  createServer,
  dial,
  onceReady,
  type Protection,
  renewCertificates,
  toTlsDialOptions,
  toTlsServerOptions,
} from './tls.js';
export type { Transport, TransportHandlers } from './transport.js';
