/**
 * Backs up a running member over the Redis protocol: makes it take an ordinary snapshot, then downloads that snapshot
 * chunk by chunk. The member keeps serving its clients meanwhile.
 *
 * If the state were streamed from memory, a slow reader would force the node to keep old versions of all keys. If the
 * reader joined the cluster as a learner, each backup would be a membership change. A copy of the data folder would
 * contain one node's vote and the old members' addresses.
 */

import type { ConnectionOptions } from 'node:tls';
import { type ByteString, LetoError } from '../../../core/base/index.ts';
import { type Address, formatAddress, nothingNewText } from '../../../core/control/index.ts';
import {
  ClientConnection,
  ConnectionClosed,
  type Credentials,
  explainRefusal,
  fieldsIn,
  integerIn,
  itemsIn,
  logIn,
  type RespReply,
  readWithoutRedirect,
  type Tool,
  tools,
} from '../../../node/client/index.ts';
import type { BackupHeader, BackupWriter } from '../../../node/runtime/index.ts';

/** How long a reply may take. A member answers SNAPSHOT within a minute. */
const replyMsMax = 75_000;
/** The most attempts at the SNAPSHOT command. Each times out after a minute, and a large snapshot may take longer. */
const snapshotAttemptsMax = 10;
/** How many times the download is tried. It starts over when the leader sends the member a newer snapshot. */
const readAttemptsMax = 5;

/** The destination of a downloaded snapshot: either a backup file or, for `export`, an in-memory copy of the data. */
type ChunkSink = Pick<BackupWriter, 'begin' | 'add'>;

/** A member's Redis address, with the login and TLS options to connect to it. */
interface BackupSource extends Address, Credentials {
  readonly tls: ConnectionOptions | null;
}

/**
 * Writes the state of a member, with all writes that the cluster has confirmed before this call.
 * @throws {LetoError} LETO_NODE_STATE when the member does not answer, refuses or knows no leader;
 * LETO_DATA_UNWRITABLE
 */
export async function backupMember(
  source: BackupSource,
  writer: ChunkSink,
  writtenBy: string,
  tool: Tool,
): Promise<BackupHeader> {
  const refuse = (reason: string): never => {
    const why = explainRefusal(reason, source, tool) ?? reason;
    const outcome = tool === tools.export ? 'nothing was exported' : 'no backup was taken';
    throw new LetoError('LETO_NODE_STATE', `${outcome} from ${formatAddress(source)}: ${why}`);
  };
  const fail = (error: Error) => {
    const mayNeedTls = error instanceof ConnectionClosed && source.tls === null;
    return refuse(
      mayNeedTls ? `${error.message}; if it uses TLS, give the TLS flags` : error.message,
    );
  };
  using connection = await ClientConnection.open(source, replyMsMax).catch(fail);
  const send: Send = (words) => connection.ask(words).catch(fail);
  const ask: Send = async (words) => {
    const reply = await send(words);
    return reply.type === 'error' ? refuse(reply.text) : reply;
  };
  const login = await logIn(source, send);
  if (login?.type === 'error') refuse(login.text);
  // A linearizable read waits until the member has applied all acknowledged writes (dissertation 6.4).
  await ask(['raft', 'reads', 'linearizable']);
  const read = await readWithoutRedirect(['exists', 'leto'], send);
  if (read.type === 'error') refuse(read.text);
  const failure = await takeSnapshot(send);
  if (failure !== null) refuse(failure);
  for (let attempt = 1; attempt <= readAttemptsMax; attempt += 1) {
    const header = { ...(await latestSnapshot(ask)), takenAt: new Date().toISOString(), writtenBy };
    if (header.index <= 0) refuse('it has no data yet');
    await writer.begin(header);
    if (await copySnapshot(ask, header.index, writer)) return header;
  }
  return refuse('its leader keeps sending it newer snapshots; try another member');
}

type Send = (words: readonly ByteString[]) => Promise<RespReply>;

/** Resolves with null once the member has a current snapshot, or with its error reply. */
async function takeSnapshot(send: Send): Promise<string | null> {
  for (let attempt = 1; ; attempt += 1) {
    const reply = await send(['snapshot']);
    if (reply.type !== 'error' || reply.text === nothingNewText) return null;
    const isInProgress = reply.text.startsWith('UNCERTAIN') && attempt < snapshotAttemptsMax;
    if (!isInProgress) return reply.text;
  }
}

type SnapshotFacts = Pick<BackupHeader, 'index' | 'term' | 'login'>;

async function latestSnapshot(ask: Send): Promise<SnapshotFacts> {
  const status = fieldsIn(await ask(['raft', 'status']));
  const index = integerIn(status.get('snapshotIndex'));
  const term = integerIn(status.get('snapshotTerm'));
  const login = status.get('login');
  return { index, term, ...(login?.type === 'bulk' && { login: login.bytes }) } as SnapshotFacts;
}

/** Downloads the snapshot at `index` into `writer`. Returns false if a newer snapshot replaced it meanwhile. */
async function copySnapshot(ask: Send, index: number, writer: ChunkSink): Promise<boolean> {
  for (let number = 0; ; number += 1) {
    const reply = await ask(['raft', 'chunk', `${index}`, `${number}`]);
    const [data, checksum, last] = itemsIn(reply);
    if (data?.type !== 'bulk' || checksum?.type !== 'integer' || last?.type !== 'integer')
      return false;
    const isLast = Number(last.value) === 1;
    await writer.add({ data: data.bytes, checksum: Number(checksum.value), isLast });
    if (isLast) return true;
  }
}
