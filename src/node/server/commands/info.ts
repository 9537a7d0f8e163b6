/**
 * INFO: this node's state and counters, as text in sections. Fields use Redis's names where Redis has them. Fields
 * about Redis features that we lack are omitted.
 */

import { createHash } from 'node:crypto';
import type { Socket } from 'node:net';
import { release, totalmem, type } from 'node:os';
import { type MemoryBudget, memoryBudget } from '../../../core/control/index.ts';
import { knownLeader } from '../forward/known-leader.ts';
import { hostAndPort } from '../forward/redirection.ts';
import type { NodeContext } from '../node-context.ts';
import { replicationSection } from './replication-report.ts';

/** The version of Redis whose commands and texts we follow; clients adapt to it. */
export const redisVersion = '7.2.0';

type Fields = Record<string, string | number>;
type Section = (context: NodeContext) => Fields;

const sections: ReadonlyMap<string, Section> = new Map<string, Section>([
  ['Server', serverSection],
  ['Clients', clientsSection],
  ['Memory', memorySection],
  ['Persistence', persistenceSection],
  ['Stats', statsSection],
  ['Replication', replicationSection],
  ['CPU', cpuSection],
  ['Raft', raftSection],
  ['Commandstats', commandSection],
  ['Errorstats', errorSection],
  ['Cluster', ({ settings }) => ({ cluster_enabled: settings.follower === 'moved' ? 1 : 0 })],
  ['Keyspace', keyspaceSection],
]);

/** The sections that plain INFO omits. They are shown when requested by name, or with `all` or `everything`. */
const extraSections = new Set(['commandstats']);

/** Returns the named sections, or those that Redis shows by default when there are no names. */
export function infoText(context: NodeContext, names: readonly string[]): string {
  const wanted = new Set(names.map((name) => name.toLowerCase()));
  const wantsAll = wanted.has('all') || wanted.has('everything');
  const wantsDefault = wanted.size === 0 || wanted.has('default');
  return [...sections]
    .filter(([title]) => {
      const name = title.toLowerCase();
      return wantsAll || wanted.has(name) || (wantsDefault && !extraSections.has(name));
    })
    .map(([name, section]) => `# ${name}\r\n${fieldLines(section(context))}`)
    .join('\r\n');
}

export function fieldLines(fields: Fields): string {
  const lines = Object.entries(fields).map(([field, value]) => `${field}:${value}\r\n`);
  return lines.join('');
}

/** Returns the mode that INFO and HELLO report. Redis Cluster clients check it before asking for slots. */
export function modeOf({ follower }: NodeContext['settings']): string {
  return follower === 'moved' ? 'cluster' : 'standalone';
}

function serverSection({ settings, startedAtMs, uptimeMs, addresses }: NodeContext): Fields {
  const uptimeSeconds = Math.floor(uptimeMs / 1000);
  return {
    redis_version: redisVersion,
    redis_mode: modeOf(settings),
    os: `${type()} ${release()} ${process.arch}`,
    arch_bits: 64,
    multiplexing_api: 'epoll',
    process_id: process.pid,
    run_id: runIdOf(settings, startedAtMs),
    tcp_port: addresses.get(settings.id)?.port ?? 0,
    server_time_usec: Date.now() * 1000,
    uptime_in_seconds: uptimeSeconds,
    uptime_in_days: Math.floor(uptimeSeconds / 86_400),
  };
}

/** Returns INFO's `run_id`. It is a hash because the clusterId grants access to the Raft port and must not leak. */
function runIdOf({ clusterId, id }: NodeContext['settings'], startedAtMs: number): string {
  return createHash('sha1').update(`${clusterId} ${id} ${startedAtMs}`).digest('hex');
}

function clientsSection({
  connections,
  connectionsMax,
  waitingClients,
  replicaWaits,
  clientPause,
}: NodeContext): Fields {
  return {
    connected_clients: connections.size,
    maxclients: connectionsMax,
    blocked_clients: waitingClients.size + replicaWaits.size + clientPause.postponedCount,
  };
}

interface MemoryUsage {
  readonly keyBytes: number;
  readonly keyCount: number;
  readonly logBytes: number;
  readonly clientBytes: number;
  readonly processBytes: number;
  readonly budget: MemoryBudget;
}

/** Returns the memory usage. Only keys and values count toward `maxmemory`; log and clients have separate budgets. */
export function memoryOf({ replica, settings, clientMemory }: NodeContext): MemoryUsage {
  const { usedBytes, size } = replica.machine.keyspace;
  return {
    keyBytes: usedBytes,
    keyCount: size,
    logBytes: replica.raftState.log.bytes,
    clientBytes: clientMemory.bytes,
    /** The resident size of the whole process, including any other nodes that run in it. */
    processBytes: residentBytes(),
    budget: memoryBudget(settings.maxMemoryBytes),
  };
}

/** Returns the RSS, or the peak RSS if the process is out of file descriptors: on Linux, the RSS comes from a file. */
function residentBytes(): number {
  try {
    return process.memoryUsage.rss();
  } catch {
    return process.resourceUsage().maxRSS * 1024;
  }
}

function memorySection(context: NodeContext): Fields {
  const { keyBytes, logBytes, clientBytes, processBytes, budget } = memoryOf(context);
  const { scripts } = context.replica.machine.keyspace;
  return {
    used_memory: keyBytes,
    used_memory_human: inMebibytes(keyBytes),
    used_memory_rss: processBytes,
    used_memory_rss_human: inMebibytes(processBytes),
    used_memory_dataset: keyBytes,
    used_memory_log: logBytes,
    mem_clients_normal: clientBytes,
    used_memory_total: keyBytes + logBytes + clientBytes,
    total_system_memory: totalmem(),
    total_system_memory_human: inMebibytes(totalmem()),
    number_of_cached_scripts: scripts.size,
    maxmemory: budget.valueBytes,
    maxmemory_human: inMebibytes(budget.valueBytes),
    maxmemory_log: budget.logBytes,
    maxmemory_clients: budget.clientBytes,
    maxmemory_total: budget.totalBytes,
    maxmemory_policy: 'noeviction',
  };
}

function inMebibytes(bytes: number): string {
  return `${(bytes / 1024 / 1024).toFixed(2)}M`;
}

/** INFO's Persistence section. Every write is fsynced before its reply, so there is never unsaved data. */
function persistenceSection({ replica, lastSave }: NodeContext): Fields {
  return {
    loading: 0,
    async_loading: 0,
    rdb_changes_since_last_save: replica.raftState.lastApplied - replica.raftState.snapshot.index,
    rdb_bgsave_in_progress: replica.raftState.staging ? 1 : 0,
    rdb_last_save_time: Math.floor(lastSave.atMs / 1000),
    rdb_last_bgsave_status: 'ok',
    aof_enabled: 1,
    aof_rewrite_in_progress: 0,
    aof_last_write_status: 'ok',
  };
}

function statsSection(context: NodeContext): Fields {
  const { counters, statistics, connections, subscriptions, replica } = context;
  const sum = (read: (socket: Socket) => number) =>
    [...connections].reduce((bytes, { socket }) => bytes + read(socket), 0);
  return {
    total_connections_received: statistics.since(counters, 'connectionsReceived'),
    total_commands_processed: statistics.since(counters, 'commandsProcessed'),
    instantaneous_ops_per_sec: statistics.rate.read(counters.commandsProcessed, context.uptimeMs),
    total_net_input_bytes: counters.closedInputBytes + sum(({ bytesRead }) => bytesRead),
    total_net_output_bytes: counters.closedOutputBytes + sum(({ bytesWritten }) => bytesWritten),
    rejected_connections: statistics.since(counters, 'connectionsRejected'),
    expired_keys: replica.machine.keyspace.expiredCount,
    evicted_keys: 0,
    pubsub_channels: subscriptions.names('channel').length,
    pubsub_patterns: subscriptions.names('pattern').length,
    pubsubshard_channels: subscriptions.names('shard').length,
    total_error_replies: statistics.commands.errorCount,
  };
}

function cpuSection(): Fields {
  const { system, user } = process.cpuUsage();
  const inSeconds = (microseconds: number) => (microseconds / 1_000_000).toFixed(6);
  return { used_cpu_sys: inSeconds(system), used_cpu_user: inSeconds(user) };
}

/** INFO's Commandstats section. `usec` is the latency that clients saw, which for a write includes the commit. */
function commandSection({ statistics }: NodeContext): Fields {
  return Object.fromEntries(
    [...statistics.commands.commands()].map(([name, { calls, tookMs, rejected, failed }]) => {
      const each = calls === 0 ? 0 : (tookMs * 1000) / calls;
      const times = `usec=${Math.round(tookMs * 1000)},usec_per_call=${each.toFixed(2)}`;
      const failures = `rejected_calls=${rejected},failed_calls=${failed}`;
      return [`cmdstat_${name}`, `calls=${calls},${times},${failures}`];
    }),
  );
}

function errorSection({ statistics }: NodeContext): Fields {
  return Object.fromEntries(
    [...statistics.commands.errors()].map(([name, count]) => [
      `errorstat_${name}`,
      `count=${count}`,
    ]),
  );
}

function raftSection(context: NodeContext): Record<string, string | number> {
  const { raftState: raft, machine } = context.replica;
  const { syncedWrites, messagesSent, messagesReceived } = context.raftCounters;
  const leader = knownLeader(context);
  return {
    raft_node_id: raft.id,
    raft_role: raft.role,
    raft_current_term: raft.currentTerm,
    raft_voted_for: raft.votedFor ?? '',
    raft_leader_id: leader?.id ?? '',
    raft_leader_address: leader ? hostAndPort(leader.address) : '',
    raft_last_log_index: raft.log.lastIndex,
    raft_last_log_term: raft.log.lastTerm,
    raft_commit_index: raft.commitIndex,
    raft_last_applied: raft.lastApplied,
    raft_snapshot_index: raft.snapshot.index,
    raft_num_voting_nodes: raft.configuration.voters.length,
    raft_synced_writes: syncedWrites,
    raft_messages_sent: messagesSent,
    raft_messages_received: messagesReceived,
    // The Unix time at which the replicated clock for key expiry read 0, as of the latest command. Data exports need it
    // to convert that clock's times to dates.
    raft_log_start_ms: logStartMsOf(context),
    raft_rule_set: machine.keyspace.rules.number,
    raft_rule_set_max: machine.ruleSets.length,
  };
}

function keyspaceSection({ replica }: NodeContext): Record<string, string | number> {
  return Object.fromEntries(
    replica.machine.keyspace
      .filled()
      .map(({ number, size, expiringSize }) => [
        `db${number}`,
        `keys=${size},expires=${expiringSize},avg_ttl=0`,
      ]),
  );
}

/** An idle node reads its clocks once a second, so its log time may be this old without the date having moved. */
const logTimeAgeMsMax = 1100;

/** Returns the date of log time 0. That of the last command is exact, but holds only until the system clock jumps. */
function logStartMsOf({ replica }: NodeContext): number {
  const measuredMs = Date.now() - replica.logTimeMs;
  const lastMs = replica.machine.keyspace.dateAheadMs ?? measuredMs;
  return Math.abs(lastMs - measuredMs) <= logTimeAgeMsMax ? lastMs : measuredMs;
}
