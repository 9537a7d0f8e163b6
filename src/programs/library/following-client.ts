/**
 * A client for tests that follows the leader through failovers. It uses the ioredis installed in the user's project,
 * because this package does not bundle ioredis.
 */

import { createRequire } from 'node:module';
import type { Redis, RedisOptions } from 'ioredis';
import { badOption } from '../../core/base/index.js';
import { type ClientAccess, isEndOfCluster } from '../../core/control/index.js';
import type { LocalCluster } from '../../engines/cluster/index.js';
import { leaderConnector, retryMs } from './leader-connector.js';
import { UnansweredCommands } from './unanswered-commands.js';

/** The errors with which a non-leader rejects a write, depending on the cluster's `follower` option. */
const notLeading = /^(not leader|READONLY|MOVED|CLUSTERDOWN)/;

/**
 * Returns a client of the leader. Neither it nor its duplicates keep the process alive or outlive the
 * cluster.
 * @throws {LetoError} LETO_BAD_OPTION when ioredis is not installed
 */
export function followingClient(cluster: LocalCluster, access: ClientAccess): Redis {
  const { default: Client, AbstractConnector } = loadIoredis();

  class FollowingClient extends Client {
    readonly #unanswered = new UnansweredCommands(this);

    constructor(options: Omit<RedisOptions, 'replyMapping'>) {
      super(options);
      // Swallow connection errors: they are expected in a failover, and the client reconnects.
      this.on('error', () => {});
      // End the client when the cluster closes, by making one connect fail now. Its own retry may never come, because
      // the user's test may have mocked the timers.
      cluster.onEvent((event) => {
        if (isEndOfCluster(event)) this.connect().catch(() => {});
      });
    }

    override sendCommand(...args: Parameters<Redis['sendCommand']>): unknown {
      this.#unanswered.add(args[0]);
      return super.sendCommand(...args);
    }

    /** Makes duplicates follow the leader too. Libraries duplicate a client for pub/sub and blocking commands. */
    override duplicate(override?: Partial<RedisOptions>): never {
      return new FollowingClient({ ...this.options, ...override }) as never;
    }
  }

  return new FollowingClient({
    Connector: leaderConnector(AbstractConnector, cluster, access),
    // The connector itself waits for a leader, so the first attempts need hardly any pause.
    retryStrategy: (attempt) => (cluster.isClosed ? null : Math.min(2 ** attempt, retryMs)),
    maxRetriesPerRequest: null,
    reconnectOnError: ({ message }) => (notLeading.test(message) ? 2 : false),
    ...access,
  });
}

function loadIoredis(): typeof import('ioredis') {
  try {
    return createRequire(import.meta.url)('ioredis');
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'MODULE_NOT_FOUND') throw error;
    throw badOption('client() needs ioredis; install it, or give cluster.url to another client');
  }
}
