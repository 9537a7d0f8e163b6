/**
 * Measures throughput and pipeline latency under one benchmark workload, called a cell. The server under test is a
 * cluster's leader, or any Redis server to compare with.
 */

import { randomBytes } from 'node:crypto';
import { type ByteString, LetoError, percentile } from '../../core/base/index.ts';
import { isTransient } from '../../core/control/index.ts';
import { ClientConnection } from '../../node/client/index.ts';
import type { FindServer } from './own-keys.ts';

/** One benchmark workload. Each client waits for the replies to a pipeline before it sends the next. */
export interface BenchCell {
  readonly op: 'set' | 'get';
  readonly clients: number;
  /** The number of commands in a pipeline. */
  readonly pipeline: number;
  readonly valueBytes: number;
}

export interface CellResult extends BenchCell {
  readonly opsPerSecond: number;
  /** The latency of a pipeline from its sending to its last reply; null when none succeeded. */
  readonly p50Ms: number | null;
  readonly p99Ms: number | null;
  /** The number of pipelines that failed in whole or in part, as in a failover. They are not measured. */
  readonly refused: number;
}

const loads = [
  { clients: 1, pipeline: 1 },
  { clients: 50, pipeline: 1 },
  { clients: 50, pipeline: 16 },
  { clients: 200, pipeline: 64 },
] as const;

/** Every load that `bench` measures. For each value size, the SET loads come before the GET loads. */
export const benchCells: readonly BenchCell[] = [64, 1024].flatMap((valueBytes) =>
  (['set', 'get'] as const).flatMap((op) => loads.map((load) => ({ op, ...load, valueBytes }))),
);

/** The start of each key on a server that holds nothing else. */
export const plainKeyPrefix = 'bench:';
const keyCount = 10_000;
const keysPerFill = 500;
/** How many writes may fail, as in an election, while creating the keys that a GET benchmark will read. */
const fillRefusalsMax = 100;
const replyTimeoutMs = 10_000;
const randomBytesPerDraw = 64 * 1024;

/**
 * Puts a server under one load for `seconds` seconds. A GET load writes its keys first. Even after an error, no
 * command is still under way when this ends, so that the keys can be deleted.
 * @throws {LetoError} LETO_NODE_STATE when a command is refused permanently, or whatever `findServer` throws
 */
export async function runCell(
  findServer: FindServer,
  cell: BenchCell,
  seconds: number,
  signal: AbortSignal,
  keyPrefix = plainKeyPrefix,
): Promise<CellResult> {
  if (cell.op === 'get') await fill(findServer, cell, keyPrefix);
  const nextPipeline = pipelinesOf(cell, keyPrefix);
  const latenciesMs: number[] = [];
  let refused = 0;
  const failures: unknown[] = [];
  let server: ReturnType<FindServer> | null = null;
  const beganMs = performance.now();
  const deadlineMs = beganMs + 1000 * seconds;
  // At least one pipeline is tried, so that a slow machine gets a result too.
  const isOver = () =>
    failures.length > 0 || (performance.now() >= deadlineMs && latenciesMs.length + refused > 0);

  const loadUntilRefused = async (connection: ClientConnection) => {
    while (!isOver() && !signal.aborted) {
      const sentMs = performance.now();
      if (!(await runPipeline(connection, nextPipeline()))) {
        refused += 1;
        return;
      }
      latenciesMs.push(performance.now() - sentMs);
    }
  };
  const runClient = async () => {
    while (!isOver()) {
      signal.throwIfAborted();
      // Search only when the result is awaited, because a search that fails unobserved would crash the process.
      server ??= findServer();
      const used: ReturnType<FindServer> = server;
      using connection = await ClientConnection.open(await used, replyTimeoutMs);
      await loadUntilRefused(connection);
      // The first client to see that the leader changed looks for the new one, for all clients.
      if (server === used) server = null;
    }
  };

  const noteFailure = (error: unknown) => failures.push(error);
  await Promise.all(Array.from({ length: cell.clients }, () => runClient().catch(noteFailure)));
  if (failures.length > 0) throw failures[0];
  const elapsedSeconds = (performance.now() - beganMs) / 1000;
  return {
    ...cell,
    opsPerSecond: Math.round((latenciesMs.length * cell.pipeline) / elapsedSeconds),
    p50Ms: rounded(percentile(latenciesMs, 0.5)),
    p99Ms: rounded(percentile(latenciesMs, 0.99)),
    refused,
  };
}

/** Generates a fresh value for each write: repeated values would favour a server that compresses. */
class RandomValues {
  #unused: ByteString = '';

  next(length: number): ByteString {
    if (this.#unused.length < length) {
      this.#unused = randomBytes(Math.max(length, randomBytesPerDraw)).toString('latin1');
    }
    const value = this.#unused.slice(0, length);
    this.#unused = this.#unused.slice(length);
    return value;
  }
}

/** Returns a source of pipelines, which go round all keys. */
function pipelinesOf(
  { op, pipeline, valueBytes }: BenchCell,
  keyPrefix: string,
): () => ByteString[][] {
  const values = new RandomValues();
  let lastKey = 0;
  const nextCommand = () => {
    lastKey = (lastKey + 1) % keyCount;
    const key = `${keyPrefix}${lastKey}`;
    return op === 'get' ? ['GET', key] : ['SET', key, values.next(valueBytes)];
  };
  return () => Array.from({ length: pipeline }, nextCommand);
}

/**
 * Writes all benchmark keys. After an election, continues on the new leader.
 * @throws {LetoError} LETO_NODE_STATE when the server keeps refusing writes
 */
async function fill(findServer: FindServer, cell: BenchCell, keyPrefix: string): Promise<void> {
  const values = new RandomValues();
  let refusals = 0;
  for (let first = 0; first < keyCount;) {
    const pairs = Array.from({ length: keysPerFill }, (_, at) => [
      `${keyPrefix}${first + at}`,
      values.next(cell.valueBytes),
    ]).flat();
    const connection = await ClientConnection.open(await findServer(), replyTimeoutMs);
    const isWritten = await runPipeline(connection, [['MSET', ...pairs]]);
    connection.close();
    if (isWritten) first += keysPerFill;
    else refusals += 1;
    if (refusals > fillRefusalsMax) throw permanentRefusalError('the server takes no writes');
  }
}

/**
 * Sends a pipeline, and resolves with true if every command succeeded.
 * @throws {LetoError} LETO_NODE_STATE for an error reply that a retry cannot fix
 */
async function runPipeline(connection: ClientConnection, commands: readonly ByteString[][]) {
  const replies = await connection.askAll(commands).catch(() => null);
  if (!replies) return false;
  const refusal = replies.find((reply) => reply.type === 'error');
  if (refusal && !isTransient(refusal.text)) throw permanentRefusalError(refusal.text);
  return refusal === undefined;
}

function permanentRefusalError(text: string): LetoError {
  return new LetoError('LETO_NODE_STATE', `a command was refused: ${text}`);
}

/** Lists every key that a load may write. */
export function benchKeys(keyPrefix: string): ByteString[] {
  return Array.from({ length: keyCount }, (_, at) => `${keyPrefix}${at}`);
}

function rounded(milliseconds: number | null): number | null {
  return milliseconds && Number(milliseconds.toFixed(3));
}
