/**
 * Backs up a running member over the Redis protocol: makes it take an ordinary snapshot, then downloads that snapshot
 * chunk by chunk. The member keeps serving its clients meanwhile.
 */

import type { ConnectionOptions } from 'node:tls';
import { type ByteString, LetoError } from '../../../core/base/index.js';
import { type Address, formatAddress } from '../../../core/control/index.js';
import {
  ClientConnection,
  fieldsIn,
  integerIn,
  itemsIn,
  logIn,
  type Passwords,
  type RespReply,
} from '../../../node/client/index.js';
import type { BackupHeader, BackupWriter } from '../../../node/runtime/index.js';

/** How long a reply may take. A member answers SNAPSHOT within a minute. */
const replyMsMax = 75_000;
/** The most attempts at the SNAPSHOT command. Each times out after a minute, and a large snapshot may take longer. */
const snapshotAttemptsMax = 10;
/** How many times the download is tried. It starts over when the leader sends the member a newer snapshot. */
const readAttemptsMax = 5;

/** The destination of a downloaded snapshot: either a backup file or, for `export`, an in-memory copy of the data. */
type ChunkSink = Pick<BackupWriter, 'begin' | 'add'>;

/** A member's Redis address, with the password and TLS options to connect to it. */
interface BackupSource extends Address, Passwords {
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
): Promise<BackupHeader> {
  const place = formatAddress(source);
  const connection = await ClientConnection.open(source, replyMsMax).catch((error: Error) => {
    throw backupRefused(place, error.message);
  });
  try {
    const member = new Member(place, connection);
    await member.logIn(source);
    const takenAt = new Date().toISOString();
    await member.catchUp();
    await member.takeSnapshot();
    for (let attempt = 1; attempt <= readAttemptsMax; attempt += 1) {
      const header = { ...(await member.latestSnapshot()), takenAt, writtenBy };
      await writer.begin(header);
      if (await member.copySnapshot(header.index, writer)) return header;
    }
    throw backupRefused(place, 'its leader keeps sending it newer snapshots; try another member');
  } finally {
    connection.close();
  }
}

class Member {
  readonly #place: string;
  readonly #connection: ClientConnection;

  constructor(place: string, connection: ClientConnection) {
    this.#place = place;
    this.#connection = connection;
  }

  /** @throws {LetoError} LETO_NODE_STATE if the member does not answer, or replies with an error */
  async ask(...words: ByteString[]): Promise<RespReply> {
    const reply = await this.#askOnce(words);
    if (reply.type === 'error') throw backupRefused(this.#place, reply.text);
    return reply;
  }

  /** @throws {LetoError} LETO_NODE_STATE if the member does not answer, or rejects the password */
  async logIn(passwords: Passwords): Promise<void> {
    const reply = await logIn(passwords, (words) => this.#askOnce(words));
    if (reply?.type === 'error') throw backupRefused(this.#place, reply.text);
  }

  async #askOnce(words: readonly ByteString[]): Promise<RespReply> {
    return this.#connection.ask(words).catch((error: Error) => {
      throw backupRefused(this.#place, error.message);
    });
  }

  /** Waits until the member has applied all acknowledged writes, by a linearizable read (dissertation 6.4). */
  async catchUp(): Promise<void> {
    await this.ask('raft', 'reads', 'linearizable');
    await this.ask('exists', 'leto');
  }

  async takeSnapshot(): Promise<void> {
    for (let attempt = 1; ; attempt += 1) {
      const reply = await this.#askOnce(['snapshot']);
      if (reply.type !== 'error' || reply.text.startsWith('nothing new')) return;
      const isInProgress = reply.text.startsWith('UNCERTAIN') && attempt < snapshotAttemptsMax;
      if (!isInProgress) throw backupRefused(this.#place, reply.text);
    }
  }

  async latestSnapshot(): Promise<Pick<BackupHeader, 'index' | 'term'>> {
    const status = fieldsIn(await this.ask('raft', 'status'));
    const index = integerIn(status.get('snapshotIndex'));
    const term = integerIn(status.get('snapshotTerm'));
    if (index > 0) return { index, term } as Pick<BackupHeader, 'index' | 'term'>;
    throw backupRefused(this.#place, 'it has no data yet');
  }

  /** Downloads the snapshot at `index` into `writer`. Returns false if a newer snapshot replaced it meanwhile. */
  async copySnapshot(index: number, writer: ChunkSink): Promise<boolean> {
    for (let number = 0; ; number += 1) {
      const reply = await this.ask('raft', 'chunk', `${index}`, `${number}`);
      const [data, checksum, last] = itemsIn(reply);
      if (data?.type !== 'bulk' || checksum?.type !== 'integer' || last?.type !== 'integer')
        return false;
      const isLast = Number(last.value) === 1;
      await writer.add({ data: data.bytes, checksum: Number(checksum.value), isLast });
      if (isLast) return true;
    }
  }
}

function backupRefused(place: string, reason: string): LetoError {
  const hint = /^(NOAUTH|WRONGPASS)/.test(reason) ? ' Give its client password.' : '';
  const message = `no backup was taken from ${place}: ${reason}${hint}`;
  return new LetoError('LETO_NODE_STATE', message);
}
