/** Maps Redis and Sentinel state to Raft-style node reports: a master becomes a leader, and a config epoch a term. */

import { emptyReport, type NodeId, type NodeReport } from '../../core/control/index.ts';
import type { RedisMember } from './config-files.ts';
import type { SentinelReading, ServerReading } from './readings.ts';

export class RedisRoles {
  readonly #members: () => readonly RedisMember[];
  readonly #servers = new Map<NodeId, ServerReading>();
  /** The epoch in which Sentinel announced each master. Kept across restarts, until the master is demoted. */
  readonly #masterEpochs = new Map<NodeId, number>();
  readonly #epochs = new Map<NodeId, number>();

  constructor(members: () => readonly RedisMember[]) {
    this.#members = members;
  }

  updateServer(id: NodeId, reading: ServerReading): void {
    this.#servers.set(id, reading);
    if (reading.masterPort !== null) this.#masterEpochs.delete(id);
  }

  updateSentinel({ port, epoch }: SentinelReading): void {
    const id = this.#idAt(port);
    if (id === null || this.#servers.get(id)?.masterPort !== null) return;
    this.#masterEpochs.set(id, Math.max(epoch, this.#masterEpochs.get(id) ?? 0));
  }

  /**
   * Describes a Redis server as if it were a Raft node. A master counts as a candidate until a Sentinel announces it. A
   * replica has a leader only while its replication link is up.
   */
  reportOf(id: NodeId): NodeReport | null {
    const server = this.#servers.get(id);
    if (!server) return null;
    const isMaster = server.masterPort === null;
    const followed = server.isLinkUp ? this.#idAt(server.masterPort) : null;
    const leader = this.#masterEpochs.has(id) ? id : followed;
    const epoch = (leader && this.#masterEpochs.get(leader)) ?? this.#epochs.get(id) ?? 1;
    this.#epochs.set(id, epoch);
    const masterRole = leader === id ? 'leader' : 'candidate';
    return {
      ...emptyReport,
      role: isMaster ? masterRole : 'follower',
      term: epoch as NodeReport['term'],
      leader,
      lastLogIndex: server.offset as NodeReport['lastLogIndex'],
      termStartIndex: leader === id ? emptyReport.commitIndex : null,
      voters: this.#members().map((member) => member.id),
      keys: server.keys,
    };
  }

  #idAt(port: number | null): NodeId | null {
    return this.#members().find((member) => member.port === port)?.id ?? null;
  }
}
