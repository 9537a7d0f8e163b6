/**
 * The hello, which is the first frame on a TCP connection and comes from the dialling node. It
 * names the version, the cluster and both nodes. The proofs that follow are in tcp-proof.ts.
 *
 * A hello opens with the oldest version that its sender speaks, and names the newest near its end. A later version may
 * only append fields, so that a rolling upgrade works. A peer is accepted when both nodes have a version in common.
 */

import { LetoError } from '../../core/base/index.ts';
import { type Address, portMax } from '../../core/control/index.ts';
import {
  type LogIndex,
  type NodeId,
  nodeId,
  type StoreClaim,
  type Term,
} from '../../core/raft/index.ts';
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
  /** Absent if the sender is a thread, runs 0.7.0, or has not opened its data. */
  readonly store?: StoreClaim | undefined;
  /** True if the sender is configured with a password for its clients. A node of 0.7.0 does not say. */
  readonly hasPassword?: boolean;
}

export interface ReceivedHello extends Hello {
  /** True when the dialling node sent a nonce, so both ends must go on to prove that they know the shared secret. */
  readonly wantsProof: boolean;
}

const magic = 'leto-raft';
/** The oldest version of the protocol that this node speaks: see docs/reference/formats.md. */
const version = 9;
/** The newest version, which adds the fields `hasPassword` and `store`. */
const versionMax = 10;
/** The first version with this layout of the hello. A node of 0.7.0 gives it as its oldest. */
const layoutVersion = 6;
export const helloBytesMax = 1024;
/** Allows only characters that are safe in the RESP lines and HTTP headers in which hosts are sent to clients. */
const hostPattern = /^[A-Za-z0-9._:-]+$/;
const storeIdPattern = /^[\w-]{1,64}$/;

/** Encodes a hello. The nonce must be fresh for each connection, and null without a secret. */
export function encodeHello(hello: Hello, nonce: Buffer | null): Uint8Array<ArrayBuffer> {
  const { clusterId, from, to, advertisedAddresses, isBlank, isAwaitingClaim } = hello;
  const writer = new ByteWriter();
  writer.bytes(magic);
  writer.varint(version);
  for (const text of [clusterId, from, to]) writer.bytes(text);
  writer.bytes(nonce?.toString('latin1') ?? '');
  const { raft = null, resp = null, http = null } = advertisedAddresses ?? {};
  for (const address of [raft, resp, http]) writeAddress(writer, address);
  for (const flag of [isBlank, isAwaitingClaim]) writer.varint(Number(flag));
  writer.varint(versionMax);
  writer.varint(hello.ruleSetMax);
  writer.bytes(hello.tokenHash ?? '');
  writer.varint(Number(hello.hasPassword ?? false));
  writeStoreClaim(writer, hello.store);
  return writer.take();
}

function writeStoreClaim(writer: ByteWriter, claim: StoreClaim | undefined): void {
  writer.bytes(claim?.storeId ?? '');
  if (!claim) return;
  writer.bytes(claim.receiverStoreId ?? '');
  writer.varint(claim.lastLogIndex);
  writer.varint(claim.lastLogTerm);
}

function readStoreClaim(reader: ByteReader): StoreClaim | undefined {
  const storeId = reader.bytes();
  if (storeId === '') return undefined;
  if (!storeIdPattern.test(storeId)) throw damaged('a store id in a hello is invalid');
  return {
    storeId,
    receiverStoreId: reader.bytes() || null,
    lastLogIndex: reader.varint() as LogIndex,
    lastLogTerm: reader.varint() as Term,
  };
}

/** Writes the port and then the host. A null address is written as port 0. */
function writeAddress(writer: ByteWriter, address: Address | null): void {
  writer.varint(address?.port ?? 0);
  if (address) writer.bytes(address.host);
}

/**
 * @throws {Refusal} when the sender is a Raft node of another version, which should be sent the reason
 * @throws {LetoError} LETO_DATA_FOREIGN or LETO_DATA_DAMAGED for anything else
 */
export function decodeHello(frame: Uint8Array): ReceivedHello {
  const reader = new ByteReader(frame);
  if (reader.bytes() !== magic) {
    throw new LetoError('LETO_DATA_FOREIGN', 'a client of the Raft port is not a Raft node');
  }
  const versionMin = reader.varint();
  if (versionMin < layoutVersion || versionMin > versionMax) throw otherVersion();
  const hello = {
    clusterId: reader.bytes(),
    from: nodeId(reader.bytes()),
    to: nodeId(reader.bytes()),
    wantsProof: readNonce(reader),
    advertisedAddresses: readAdvertisedAddresses(reader),
    isBlank: reader.varint() === 1,
    isAwaitingClaim: reader.varint() === 1,
  };
  const newest = reader.isAtEnd ? 0 : reader.varint();
  if (newest < version) throw otherVersion();
  const ruleSetMax = reader.varint();
  const tokenHash = reader.bytes() || undefined;
  if (newest < versionMax) return { ...hello, ruleSetMax, tokenHash };
  const hasPassword = reader.varint() === 1;
  return { ...hello, ruleSetMax, tokenHash, hasPassword, store: readStoreClaim(reader) };
}

function otherVersion(): Refusal {
  return new Refusal('version', `a node without protocol version ${version} or ${versionMax}`);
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
