/** Adapts commands to the Redis version of a copy's target, and checks that the data fits the target's limits. */

import { commandBytesMax, valueBytesMax } from '../../core/base/index.ts';
import { requestLimits } from '../../node/resp/index.ts';
import type { RedisServer } from './redis-server.ts';
import { keysByDatabase, knowsCommand, probeKey } from './responder.ts';
import { bytesOfWords, type CommandWords, type CopyStep, copyError, quotedName } from './steps.ts';

/** The memory that a leto node counts for each key, besides its name and value. */
const nodeKeyBytes = 120;

async function readFacts(server: RedisServer) {
  return {
    databaseCount: (await keysByDatabase(server)).length,
    memoryBytesMax: Number((await server.info()).get('maxmemory')) || Number.POSITIVE_INFINITY,
    hasStreams: await knowsCommand(server, 'XLEN', probeKey),
    // SMISMEMBER arrived in Redis 6.2 together with XGROUP CREATECONSUMER.
    createsConsumers: await knowsCommand(server, 'SMISMEMBER', probeKey, 'member'),
    // FUNCTION implies Redis 7, and so the stream options ENTRIESADDED and ENTRIESREAD.
    hasFunctions: await knowsCommand(server, 'FUNCTION', 'LIST'),
  } as const;
}

type TargetFacts = Awaited<ReturnType<typeof readFacts>>;

export class TargetFit {
  /** True once a stream's ENTRIESADDED or ENTRIESREAD was left out because the target is older than Redis 7. */
  hasDroppedCounters = false;
  readonly #server: RedisServer;
  readonly #facts: TargetFacts;
  #stringBytes = 0;
  #valueBytes = 0;

  private constructor(server: RedisServer, facts: TargetFacts) {
    this.#server = server;
    this.#facts = facts;
  }

  static async of(server: RedisServer): Promise<TargetFit> {
    return new TargetFit(server, await readFacts(server));
  }

  adapt(command: CommandWords): CopyStep | null {
    const [name = ''] = command;
    if (name.startsWith('X'))
      return this.#facts.hasStreams ? this.#adaptToStreams(command) : withoutStreams(command);
    if (name !== 'FUNCTION' || this.#facts.hasFunctions) return command;
    const [, library] = /name=(\S+)/.exec(command.at(-1) ?? '') ?? [];
    return { what: 'function libraries, which need Redis 7', name: library };
  }

  #adaptToStreams(command: CommandWords): CopyStep | null {
    const { createsConsumers, hasFunctions } = this.#facts;
    const [name, first, second = ''] = command;
    const subcommand = name === 'XGROUP' ? first : null;
    if (subcommand === 'CREATECONSUMER' && !createsConsumers)
      return { what: 'consumers with nothing pending, which need Redis 6.2', name: second };
    const isCounter = subcommand === 'SETID' || (name === 'XSETID' && command.length > 3);
    if (hasFunctions || !isCounter) return command;
    this.hasDroppedCounters = true;
    return null;
  }

  /**
   * Checks a command against the target's limits. Call it once per command, because it sums their sizes.
   * @throws {LetoError} LETO_TRANSFER_FAILED if the data cannot fit
   */
  check(command: CommandWords): void {
    const { label, isNode } = this.#server;
    const { databaseCount, memoryBytesMax } = this.#facts;
    const [name = '', key = '', ...words] = command;
    if (name === 'SELECT' && Number(key) >= databaseCount) {
      throw copyError(
        `database ${key} has keys, but those of ${label} end at ${databaseCount - 1}; move them to a lower one with SWAPDB or MOVE`,
      );
    }
    const bytes = bytesOfWords(words);
    this.#stringBytes = name === 'APPEND' || name === 'SET' ? this.#stringBytes + bytes : 0;
    const isTooLarge =
      this.#stringBytes > valueBytesMax ||
      command.length > requestLimits.argumentCountMax ||
      command.some(({ length }) => length > valueBytesMax) ||
      bytes + key.length > commandBytesMax;
    if (isNode && isTooLarge) {
      throw copyError(
        `${quotedName(key)} holds a value that is too large for ${label}, which takes ${mebibytes(valueBytesMax)} and ${requestLimits.argumentCountMax} words; delete or split it`,
      );
    }
    // Redis encodes collections compactly, so only its strings are sure to need their full size.
    if (isNode ? storingCommands.has(name) : this.#stringBytes > 0) this.#valueBytes += bytes;
    if (name === 'DEL') this.#valueBytes += key.length + (isNode ? nodeKeyBytes : 0);
    if (this.#valueBytes <= memoryBytesMax) return;
    throw copyError(
      `the data is larger than the ${mebibytes(memoryBytesMax)} that ${label} may hold; ${isNode ? 'see --max-memory of leto-cluster up' : 'raise its maxmemory'}`,
    );
  }
}

/**
 * Drops stream commands for a target older than Redis 5. Each copied stream starts by creating and destroying a
 * temporary group. The XGROUP CREATE becomes a PEXPIREAT in the past, so that the final key count does not expect the
 * key, and the XGROUP DESTROY becomes the report that the stream was left out.
 */
function withoutStreams(command: CommandWords): CopyStep | null {
  const [name, subcommand, key = ''] = command;
  if (name !== 'XGROUP') return null;
  if (subcommand === 'DESTROY') return { what: 'streams, which need Redis 5', name: key };
  return command[5] === 'MKSTREAM' ? ['PEXPIREAT', key, '1'] : null;
}

/** Commands that store their arguments. The arguments' total size is a lower bound on the memory needed. */
const storingCommands = new Set(['SET', 'APPEND', 'RPUSH', 'HMSET', 'SADD', 'ZADD', 'XADD']);

function mebibytes(bytes: number): string {
  return `${Math.round(bytes / 1024 ** 2)} MiB`;
}
