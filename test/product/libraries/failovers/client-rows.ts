/** The clients of the table in docs/guides/clients.md, and the options with which they are tested. */

export type ClientMode = 'Sentinel' | 'Cluster' | 'plain';

export interface ClientRow {
  readonly library: 'ioredis' | 'node-redis' | 'redis-py';
  readonly mode: ClientMode;
  /** All options besides the addresses and the master's name. */
  readonly options: Readonly<Record<string, unknown>>;
}

/** A request to start one client. A client process reads these as JSON, one per line. */
export interface ClientTask extends ClientRow {
  /**
   * The ports of the nodes or Sentinels, starting with the initial leader's. A client in `plain` mode (neither Sentinel
   * nor Cluster) connects to the second port.
   */
  readonly ports: readonly number[];
  /** The key of the set to which the client adds 1, 2, 3, ... */
  readonly key: string;
}

export const clientRows: readonly ClientRow[] = [
  { library: 'ioredis', mode: 'Sentinel', options: {} },
  {
    library: 'ioredis',
    mode: 'Sentinel',
    options: { failoverDetector: true, sentinelCommandTimeout: 1000 },
  },
  { library: 'node-redis', mode: 'Sentinel', options: { replicaPoolSize: 1 } },
  { library: 'redis-py', mode: 'Sentinel', options: { socket_timeout: 1 } },
  {
    library: 'ioredis',
    mode: 'Cluster',
    options: { scaleReads: 'slave', slotsRefreshInterval: 1000 },
  },
  { library: 'node-redis', mode: 'Cluster', options: { useReplicas: true } },
  {
    library: 'redis-py',
    mode: 'Cluster',
    options: { read_from_replicas: true, socket_timeout: 1 },
  },
  { library: 'ioredis', mode: 'plain', options: {} },
  { library: 'node-redis', mode: 'plain', options: {} },
  { library: 'redis-py', mode: 'plain', options: {} },
];
