/** Samples a node's client requests and stored keys for display. */

import { type ByteString, shownBytes } from '../base/index.ts';
import { type ClientSide, hiddenText, type StoreSample } from '../control/index.ts';
import { forwardedSessionPrefix, librarySessionPrefix } from '../kv/index.ts';
import type { Replica } from '../replica/index.ts';
import { ClientRequests, describeEnd } from './client-requests.ts';
import { shownPairOf } from './find-keys.ts';
import { entriesBetween, keysOfEntry } from './log-lines.ts';

const sampledKeysMax = 8;
/** How many of the latest applied log entries are searched for recently written keys to display. */
const recentEntriesMax = 16;
/** A store with more keys than this is not scanned; only keys from recent entries are shown. */
const scannedKeysMax = 256;
const sampledSessionsMax = 4;
const charsMax = { key: 32, value: 32 } as const;

export class ClientNews {
  readonly requests: ClientRequests;
  readonly #replica: Replica;
  readonly #hideValues: boolean;
  #lastState = '';

  /** `takeOrder` returns the next cluster-wide sequence number, used to sort the requests of different nodes. */
  constructor(replica: Replica, takeOrder: () => number, hideValues: boolean) {
    this.#replica = replica;
    this.requests = new ClientRequests(takeOrder, hideValues);
    this.#hideValues = hideValues;
  }

  /** Samples the node's client requests and keys. Returns null if neither has changed since the last call. */
  take(): ClientSide | null {
    const requests = this.requests.takeSample();
    const store = this.#sampleStore(this.#replica);
    if (!requests && !store) return null;
    return { ...(requests && { requests }), ...(store && { store }) };
  }

  /** Returns a few keys and values, at a cost that does not grow with the store. Null if it is unchanged. */
  #sampleStore({ raftState: raft, machine: { store } }: Replica): StoreSample | null {
    const { size: count, digest } = store;
    const sessions = this.#sampleSessions();
    const state = `${count} ${digest} ${JSON.stringify(sessions)}`;
    if (state === this.#lastState) return null;
    this.#lastState = state;
    const { lastApplied } = raft;
    const from = lastApplied - recentEntriesMax + 1;
    const recent = entriesBetween(raft, from, lastApplied, recentEntriesMax).flatMap(keysOfEntry);
    const others: ByteString[] = count <= scannedKeysMax ? [...store.keys()].sort() : [];
    const keys = [...new Set([...recent.reverse(), ...others])].filter((key) => store.has(key));
    const pairs = keys.slice(0, sampledKeysMax).flatMap((key) => shownPairOf(store, key, charsMax));
    return {
      pairs: this.#hideValues ? pairs.map(({ key }) => ({ key, value: hiddenText })) : pairs,
      count,
      ...(sessions.length > 0 && { sessions }),
    };
  }

  #sampleSessions(): NonNullable<StoreSample['sessions']> {
    const { sessions } = this.#replica.machine;
    if (this.#hideValues || sessions.size > sampledSessionsMax) return [];
    return [...sessions.values()]
      .filter(
        ({ id }) => !id.startsWith(forwardedSessionPrefix) && !id.startsWith(librarySessionPrefix),
      )
      .map(({ id, serial, reply }) => ({
        id: shownBytes(id, charsMax.key),
        serial,
        // A session does not say which command it answered, and the replies of some are never shown.
        reply: describeEnd(reply, reply.type !== 'integer')[1],
      }));
  }
}
