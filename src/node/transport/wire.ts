/**
 * The binary form of messages between nodes. A frame is a sequence of messages, each a type byte
 * and its fields. It names neither sender nor receiver: the link knows both, so a node cannot
 * forge them.
 */

import { assert, type ByteString } from '../../core/base/index.ts';
import {
  type LogIndex,
  type NodeId,
  nodeId,
  noTerm,
  type Rejection,
  type Term,
} from '../../core/raft/index.ts';
import {
  ByteReader,
  ByteWriter,
  damaged,
  readEntryRun,
  readLogBase,
  readStoreIds,
  writeEntryRun,
  writeLogBase,
  writeStoreIds,
} from '../codec/index.ts';
import type { PeerMessage } from './peer-message.ts';

type Type = PeerMessage['type'];
type OfType<T extends Type> = Extract<PeerMessage, { type: T }>;

/**
 * Encodes and decodes a message's fields after its type and term. For frequent messages, `read` lists every field
 * instead of using a spread, because V8 builds such objects many times faster.
 */
interface Codec<T extends Type> {
  write(writer: ByteWriter, message: OfType<T>): void;
  read(reader: ByteReader, envelope: Pick<OfType<T>, 'type' | 'from' | 'to' | 'term'>): OfType<T>;
}

/** A codec for a message whose type is known only at run time. */
interface AnyCodec {
  write(writer: ByteWriter, message: never): void;
  read(reader: ByteReader, envelope: never): PeerMessage;
}

/** The numbers of the message types on the wire. A number must never be reused for another type. */
const typeNumbers: { readonly [T in Type]: number } = {
  PreVote: 1,
  PreVoteReply: 2,
  RequestVote: 3,
  RequestVoteReply: 4,
  AppendEntries: 5,
  AppendEntriesReply: 6,
  ReadIndex: 7,
  ReadIndexReply: 8,
  InstallSnapshot: 9,
  InstallSnapshotReply: 10,
  TimeoutNow: 11,
  Publish: 12,
  LongTurn: 13,
  Digests: 14,
  Ping: 15,
  PingReply: 16,
};

const typesByNumber = new Map(
  Object.entries(typeNumbers).map(([type, number]) => [number, type as Type]),
);

const codecs: { readonly [T in Type]: Codec<T> } = {
  PreVote: {
    write: writeLastEntry,
    read: (reader, envelope) => ({ ...envelope, ...readLastEntry(reader) }),
  },
  PreVoteReply: {
    write: (writer, { voteGranted }) => writeFlag(writer, voteGranted),
    read: (reader, envelope) => ({ ...envelope, voteGranted: readFlag(reader) }),
  },
  RequestVote: {
    write(writer, message) {
      writeLastEntry(writer, message);
      writeFlag(writer, message.isTransfer);
    },
    read: (reader, envelope) => ({
      ...envelope,
      ...readLastEntry(reader),
      isTransfer: readFlag(reader),
    }),
  },
  RequestVoteReply: {
    write: (writer, { voteGranted }) => writeFlag(writer, voteGranted),
    read: (reader, envelope) => ({ ...envelope, voteGranted: readFlag(reader) }),
  },
  AppendEntries: {
    write(writer, message) {
      writer.varint(message.prevLogIndex);
      writer.varint(message.prevLogTerm);
      writer.varint(message.leaderCommit);
      writer.varint(message.matchIndexMin);
      writer.varint(message.logTimeMs);
      writer.varint(message.round);
      writeEntryRun(writer, message.entries);
    },
    read: (reader, { type, from, to, term }) => ({
      type,
      from,
      to,
      term,
      prevLogIndex: readIndex(reader),
      prevLogTerm: readTerm(reader),
      leaderCommit: readIndex(reader),
      matchIndexMin: readIndex(reader),
      logTimeMs: reader.varint(),
      round: reader.varint(),
      entries: readEntryRun(reader),
    }),
  },
  AppendEntriesReply: {
    write(writer, { round, matchIndex, rejection }) {
      writer.varint(round);
      writer.varint(matchIndex);
      writeRejection(writer, rejection);
    },
    read: (reader, { type, from, to, term }) => ({
      type,
      from,
      to,
      term,
      round: reader.varint(),
      matchIndex: readIndex(reader),
      rejection: readRejection(reader),
    }),
  },
  ReadIndex: {
    write(writer, { readId, proof }) {
      writer.varint(readId);
      writeFlag(writer, proof === 'lease');
    },
    read: (reader, { type, from, to, term }) => ({
      type,
      from,
      to,
      term,
      readId: reader.varint(),
      proof: readFlag(reader) ? 'lease' : 'round',
    }),
  },
  ReadIndexReply: {
    write(writer, { readId, index }) {
      writer.varint(readId);
      writeFlag(writer, index !== null);
      if (index !== null) writer.varint(index);
    },
    read: (reader, { type, from, to, term }) => ({
      type,
      from,
      to,
      term,
      readId: reader.varint(),
      index: readFlag(reader) ? readIndex(reader) : null,
    }),
  },
  InstallSnapshot: {
    write(writer, { snapshot, chunk }) {
      writeLogBase(writer, snapshot);
      writer.varint(chunk.number);
      writer.uint32(chunk.checksum);
      writeFlag(writer, chunk.isLast);
      writer.bytes(chunk.data);
    },
    read: (reader, envelope) => ({
      ...envelope,
      snapshot: readLogBase(reader),
      chunk: {
        number: reader.varint(),
        checksum: reader.uint32(),
        isLast: readFlag(reader),
        data: reader.bytes(),
      },
    }),
  },
  InstallSnapshotReply: {
    write(writer, { snapshotIndex, nextChunk }) {
      writer.varint(snapshotIndex);
      writer.varint(nextChunk);
    },
    read: (reader, envelope) => ({
      ...envelope,
      snapshotIndex: readIndex(reader),
      nextChunk: reader.varint(),
    }),
  },
  TimeoutNow: { write() {}, read: (_, envelope) => envelope },
  LongTurn: {
    write(writer, { forMs }) {
      writer.varint(forMs);
    },
    read: (reader, envelope) => ({ ...envelope, forMs: reader.varint() }),
  },
  Ping: { write() {}, read: (_, envelope) => envelope },
  PingReply: {
    write: (writer, { voter }) => writer.bytes(voter),
    read: (reader, envelope) => ({ ...envelope, voter: nodeId(reader.bytes()) }),
  },
  Publish: {
    write(writer, { isSharded, channel, text }) {
      writeFlag(writer, isSharded);
      writer.bytes(channel);
      writer.bytes(text);
    },
    read: (reader, envelope) => ({
      ...envelope,
      isSharded: readFlag(reader),
      channel: reader.bytes(),
      text: reader.bytes(),
    }),
  },
  Digests: {
    write(writer, { digests }) {
      writer.varint(digests.size);
      for (const [index, digest] of digests) {
        writer.varint(index);
        writer.uint32(digest);
      }
    },
    read(reader, envelope) {
      const digests = new Map<LogIndex, number>();
      for (let left = reader.varint(); left > 0; left -= 1)
        digests.set(readIndex(reader), reader.uint32());
      return { ...envelope, digests };
    },
  },
};

/**
 * A message's optional field travels in a prefix: a message of term 0, which a node that lacks the field ignores. A
 * LongTurn carries a number, and a PingReply carries bytes.
 */
type Prefix = OfType<'LongTurn' | 'PingReply'>;

function prefixOf(message: PeerMessage): Prefix | null {
  const { from, to } = message;
  const forMs = optionalNumberOf(message);
  if (forMs > 0) return { type: 'LongTurn', from, to, term: noTerm, forMs };
  if (message.type !== 'InstallSnapshot' || !message.snapshot.configuration.storeIds) return null;
  const writer = new ByteWriter();
  writeStoreIds(writer, message.snapshot);
  return { type: 'PingReply', from, to, term: noTerm, voter: nodeId(writer.takeString()) };
}

function optionalNumberOf(message: PeerMessage): number {
  if (message.type === 'AppendEntries') return message.diskTest ?? 0;
  if (message.type === 'RequestVoteReply') return message.logTimeMs ?? 0;
  return message.type === 'AppendEntriesReply' && message.isTestingDisk ? 1 : 0;
}

function isPrefix(message: PeerMessage): message is Prefix {
  return message.term === noTerm && (message.type === 'LongTurn' || message.type === 'PingReply');
}

function withPrefix(message: PeerMessage, prefix: Prefix): PeerMessage {
  if (prefix.type === 'PingReply') {
    if (message.type !== 'InstallSnapshot') return message;
    return { ...message, snapshot: readStoreIds(new ByteReader(prefix.voter), message.snapshot) };
  }
  if (message.type === 'AppendEntries') return { ...message, diskTest: prefix.forMs };
  if (message.type === 'RequestVoteReply') return { ...message, logTimeMs: prefix.forMs };
  return message.type === 'AppendEntriesReply' ? { ...message, isTestingDisk: true } : message;
}

export function writeMessage(writer: ByteWriter, message: PeerMessage): void {
  const prefix = prefixOf(message);
  if (prefix) writeMessage(writer, prefix);
  writer.uint8(typeNumbers[message.type]);
  writer.varint(message.term);
  const codec: AnyCodec = codecs[message.type];
  codec.write(writer, message as never);
}

/** @throws {LetoError} LETO_DATA_DAMAGED when the bytes are not a message */
function readMessage(reader: ByteReader, from: NodeId, to: NodeId): PeerMessage {
  const type = typesByNumber.get(reader.uint8());
  if (type === undefined) throw damaged('a message has an unknown type');
  const term = readTerm(reader);
  const codec: AnyCodec = codecs[type];
  return codec.read(reader, { type, from, to, term } as never);
}

/** Reads all messages of a frame. @throws {LetoError} LETO_DATA_DAMAGED */
export function readMessages(reader: ByteReader, from: NodeId, to: NodeId): PeerMessage[] {
  const messages: PeerMessage[] = [];
  while (!reader.isAtEnd) {
    const message = readMessage(reader, from, to);
    const hasNext = isPrefix(message) && !reader.isAtEnd;
    messages.push(hasNext ? withPrefix(readMessage(reader, from, to), message) : message);
  }
  return messages;
}

/** The target size of a batch of encoded messages. It is well below 128 KiB, where V8 strings get slow to allocate. */
const frameBytesTarget = 16 * 1024;

/** Encodes the messages addressed to `peer`, in order, batching small ones into one string (a frame). */
export function encodeFrames(
  writer: ByteWriter,
  messages: readonly PeerMessage[],
  peer: NodeId,
): ByteString[] {
  assert(writer.length === 0, 'the writer holds an unfinished frame');
  const frames: ByteString[] = [];
  for (const message of messages) {
    if (message.to !== peer) continue;
    writeMessage(writer, message);
    if (writer.length >= frameBytesTarget) frames.push(writer.takeString());
  }
  if (writer.length > 0) frames.push(writer.takeString());
  return frames;
}

type LastEntry = Pick<OfType<'PreVote'>, 'lastLogIndex' | 'lastLogTerm'>;

function writeLastEntry(writer: ByteWriter, { lastLogIndex, lastLogTerm }: LastEntry): void {
  writer.varint(lastLogIndex);
  writer.varint(lastLogTerm);
}

function readLastEntry(reader: ByteReader): LastEntry {
  return { lastLogIndex: readIndex(reader), lastLogTerm: readTerm(reader) };
}

function writeFlag(writer: ByteWriter, flag: boolean): void {
  writer.uint8(flag ? 1 : 0);
}

function readFlag(reader: ByteReader): boolean {
  const byte = reader.uint8();
  if (byte > 1) throw damaged('a flag is neither 0 nor 1');
  return byte === 1;
}

function readIndex(reader: ByteReader): LogIndex {
  return reader.varint() as LogIndex;
}

function readTerm(reader: ByteReader): Term {
  return reader.varint() as Term;
}

function writeRejection(writer: ByteWriter, rejection: Rejection | null): void {
  writer.uint8(rejection === null ? 0 : rejection.conflictTerm === null ? 1 : 2);
  if (rejection === null) return;
  writer.varint(rejection.prevLogIndex);
  writer.varint(rejection.conflictIndex);
  if (rejection.conflictTerm !== null) writer.varint(rejection.conflictTerm);
}

function readRejection(reader: ByteReader): Rejection | null {
  const form = reader.uint8();
  if (form > 2) throw damaged('a rejection has an unknown form');
  if (form === 0) return null;
  const prevLogIndex = readIndex(reader);
  const conflictIndex = readIndex(reader);
  return { prevLogIndex, conflictIndex, conflictTerm: form === 2 ? readTerm(reader) : null };
}
