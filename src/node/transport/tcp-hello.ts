/**
 * The hello, which is the first frame on a TCP connection and comes from the dialling node. It
 * names the version, the cluster and both nodes. The proofs that follow are in tcp-proof.ts.
 *
 * For rolling upgrades, a node speaks the protocol of the previous release too. Its hello opens with that older
 * version, and what newer versions add comes at the end, which an older node does not read. A peer is accepted when
 * both nodes have a version in common.
 */

import { LetoError } from '../../core/base/index.ts';
import { type Address, portMax } from '../../core/control/index.ts';
import { type NodeId, nodeId } from '../../core/raft/index.ts';
import { ByteReader, ByteWriter, damaged } from '../codec/index.ts';
import { Refusal } from './tcp-answers.ts';
import { nonceBytes } from './tcp-proof.ts';

/**
 * The addresses of a node: `raft` for its peers, `resp` and `http` for clients that its peers
 * redirect to it. An address is null when the node serves no such port.
 */
export interface AdvertisedAddresses {
  readonly raft: Address;
  readonly resp: Address | null;
  readonly http: Address | null;
}

/** Whether a node has any Raft state yet. A member asks this of its peers when it starts for the first time. */
export interface HistoryClaim {
  /** True while the node has neither a term nor a log. */
  readonly isBlank: boolean;
  /** True while the sender is waiting to learn whether the receiver has any Raft state (a term or a log). */
  readonly isAwaitingClaim: boolean;
}

/** The first handshake message on a peer connection, sent by the dialling node. */
export interface Hello extends HistoryClaim {
  readonly clusterId: string;
  readonly from: NodeId;
  readonly to: NodeId;
  /** The sender's addresses; null when the process that manages the cluster gives them to the peers instead. */
  readonly advertisedAddresses: AdvertisedAddresses | null;
  /** The newest rule set (version of the state machine's limits and costs) that the sender supports. */
  readonly ruleSetMax: number;
  /** The hash of the token with which the sender logs in to forward commands. Absent if it has none. */
  readonly tokenHash?: string | undefined;
}

export interface ReceivedHello extends Hello {
  /** True when the dialling node sent a nonce, so both ends must go on to prove that they know the shared secret. */
  readonly wantsProof: boolean;
  /** The newest version of the protocol that the sender speaks. */
  readonly versionMax: number;
}

const magic = 'leto-raft';
/** The versions of the protocol that this node speaks: see docs/reference/formats.md. */
const versionMin = 6;
const versionMax = 9;
/** The first version with the messages Ping and PingReply. */
export const pingVersion = 8;
/** The first version whose hello has `tokenHash`. */
const tokenVersion = 9;
export const helloBytesMax = 1024;
/** Allows only characters that are safe in the RESP lines and HTTP headers in which hosts are sent to clients. */
const hostPattern = /^[A-Za-z0-9._:-]+$/;

/** Encodes a hello. The nonce must be fresh for each connection, and null without a secret. */
export function encodeHello(hello: Hello, nonce: Buffer | null): Uint8Array<ArrayBuffer> {
  const { clusterId, from, to, advertisedAddresses, isBlank, isAwaitingClaim } = hello;
  const writer = new ByteWriter();
  writer.bytes(magic);
  writer.varint(versionMin);
  for (const text of [clusterId, from, to]) writer.bytes(text);
  writer.bytes(nonce?.toString('latin1') ?? '');
  const { raft = null, resp = null, http = null } = advertisedAddresses ?? {};
  for (const address of [raft, resp, http]) writeAddress(writer, address);
  for (const flag of [isBlank, isAwaitingClaim]) writer.varint(Number(flag));
  writer.varint(versionMax);
  writer.varint(hello.ruleSetMax);
  writer.bytes(hello.tokenHash ?? '');
  return writer.take();
}

/** Writes the port and then the host. A null address is written as port 0. */
function writeAddress(writer: ByteWriter, address: Address | null): void {
  writer.varint(address?.port ?? 0);
  if (address) writer.bytes(address.host);
}

/**
 * Decodes and checks the hello that node `self` of cluster `clusterId` has received.
 * @throws {Refusal} when the sender is a Raft node, which should be sent the reason
 * @throws {LetoError} LETO_DATA_FOREIGN or LETO_DATA_DAMAGED for anything else
 */
export function decodeHello(frame: Uint8Array, clusterId: string, self: NodeId): ReceivedHello {
  const reader = new ByteReader(frame);
  if (reader.bytes() !== magic) {
    throw new LetoError('LETO_DATA_FOREIGN', 'a client of the Raft port is not a Raft node');
  }
  const peerVersion = reader.varint();
  // A peer older than protocol 6 supports only the one version that it sends, so there is nothing to negotiate.
  if (peerVersion < versionMin || peerVersion > versionMax) {
    const spoken = `${versionMin} to ${versionMax}`;
    throw new Refusal('version', `a node with protocol version ${peerVersion}, not ${spoken}`);
  }
  const hello = {
    clusterId: reader.bytes(),
    from: nodeId(reader.bytes()),
    to: nodeId(reader.bytes()),
    wantsProof: readNonce(reader),
    advertisedAddresses: readAdvertisedAddresses(reader),
    isBlank: reader.varint() === 1,
    isAwaitingClaim: reader.varint() === 1,
    ...readLaterFields(reader),
  };
  if (hello.clusterId !== clusterId) throw new Refusal('cluster', 'a node of another cluster');
  if (hello.to !== self) throw new Refusal('node', `a node that looks for ${hello.to}`);
  return hello;
}

/** Reads the fields that were added after protocol 6. */
function readLaterFields(
  reader: ByteReader,
): Pick<ReceivedHello, 'versionMax' | 'ruleSetMax' | 'tokenHash'> {
  if (reader.isAtEnd) return { versionMax: 6, ruleSetMax: 1 };
  const newest = { versionMax: reader.varint(), ruleSetMax: reader.varint() };
  const tokenHash = newest.versionMax >= tokenVersion ? reader.bytes() : '';
  return tokenHash === '' ? newest : { ...newest, tokenHash };
}

function readNonce(reader: ByteReader): boolean {
  const { length } = reader.bytes();
  if (length === 0 || length === nonceBytes) return length > 0;
  throw damaged('the nonce in a hello has the wrong length');
}

function readAdvertisedAddresses(reader: ByteReader): AdvertisedAddresses | null {
  const raft = readAddress(reader);
  const [resp, http] = [readAddress(reader), readAddress(reader)];
  return raft && { raft, resp, http };
}

function readAddress(reader: ByteReader): Address | null {
  const port = reader.varint();
  if (port === 0) return null;
  const address = { host: reader.bytes(), port };
  if (hostPattern.test(address.host) && port <= portMax) return address;
  throw damaged('an address in a hello is invalid');
}
