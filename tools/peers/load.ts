/**
 * The load generator of `bench:peers`. It shares the cores with the servers, so it does as little
 * as possible: each client patches keys and values into one pre-encoded pipeline, and only counts
 * the bytes of the replies, whose size it knows. `leto-cluster bench` decodes the replies, and
 * reaches less than half of redis-server's throughput.
 */

import { randomFillSync } from 'node:crypto';
import { once } from 'node:events';
import { connect } from 'node:net';
import { percentile } from '../../src/core/base/index.ts';
import type { Address } from '../../src/core/control/index.ts';
import { type BenchCell, plainKeyPrefix } from '../../src/programs/check/index.ts';

/**
 * A load ends after `seconds`, or after about `count` commands. With `count`, keys are used in
 * order instead of at random.
 */
export type Load = BenchCell & { readonly keys: number } & (
    | { readonly seconds: number }
    | { readonly count: number }
  );

/** `p99Ms` is measured from sending a pipeline to receiving its last reply. */
export type LoadFigures = { readonly perSecond: number; readonly p99Ms: number };

const keyDigits = 7;
export const keysMax = 10 ** keyDigits;
const replyTimeoutMs = 30_000;
const readBuffer = Buffer.alloc(256 * 1024);

/**
 * Each random byte is used only once, because repeated values would favour a server that
 * compresses.
 */
const randomBytes = Buffer.alloc(64 * 1024);
let randomBytesUsed = randomBytes.length;

function writeRandomValue(target: Buffer, at: number, length: number): void {
  if (randomBytesUsed + length > randomBytes.length) {
    randomFillSync(randomBytes);
    randomBytesUsed = 0;
  }
  randomBytesUsed += randomBytes.copy(target, at, randomBytesUsed, randomBytesUsed + length);
}

/** Returns a function that makes the next pipeline, always in the same buffer. */
function pipelinesOf(
  { op, pipeline, valueBytes }: Load,
  keyPrefix: string,
  nextKey: () => number,
): () => Buffer {
  const key = `${keyPrefix}${'0'.repeat(keyDigits)}`;
  const words = op === 'set' ? ['SET', key, 'v'.repeat(valueBytes)] : ['GET', key];
  const command = `*${words.length}\r\n${words.map((word) => `$${word.length}\r\n${word}\r\n`).join('')}`;
  const keyEnd = command.indexOf(key) + key.length;
  const bytes = Buffer.from(command.repeat(pipeline));
  return () => {
    for (let at = 0; at < bytes.length; at += command.length) {
      for (let digit = 1, rest = nextKey(); digit <= keyDigits; digit += 1) {
        bytes[at + keyEnd - digit] = 0x30 + (rest % 10);
        rest = (rest / 10) | 0;
      }
      if (op === 'set') writeRandomValue(bytes, at + command.length - 2 - valueBytes, valueBytes);
    }
    return bytes;
  };
}

/**
 * Connects one client. The returned `run` sends pipelines until `next` returns null, and rejects on
 * an unexpected reply.
 */
async function openLoadClient(address: Address, { op, pipeline, valueBytes }: Load) {
  const head = Buffer.from(op === 'set' ? '+OK' : `$${valueBytes}\r\n`);
  const replyBytes = head.length + (op === 'set' ? 0 : valueBytes) + 2;
  let received = 0;
  let onAnswered = () => {};
  const callback = (length: number): boolean => {
    // Checking two bytes per reply is enough: an error differs in the first byte, and a missing key
    // in the second.
    for (let at = -(received % replyBytes); at < length; at += replyBytes) {
      const isFirstWrong = at >= 0 && readBuffer[at] !== head[0];
      if (isFirstWrong || (at >= -1 && at + 1 < length && readBuffer[at + 1] !== head[1])) {
        const [line] = readBuffer.toString('latin1', Math.max(at, 0), length).split('\r');
        socket.destroy(new Error(`the reply to a ${op} was ${JSON.stringify(line?.slice(0, 80))}`));
        return false;
      }
    }
    received = (received + length) % (replyBytes * pipeline);
    if (received === 0) onAnswered();
    return true;
  };
  const socket = connect({ ...address, noDelay: true, onread: { buffer: readBuffer, callback } });
  await once(socket, 'connect');
  socket.setTimeout(replyTimeoutMs, () => socket.destroy(new Error('the server does not answer')));
  const run = (next: () => Buffer | null, latenciesMs: number[]) =>
    new Promise<void>((resolve, reject) => {
      let sentMs = 0;
      const send = () => {
        const bytes = next();
        sentMs = performance.now();
        if (bytes) socket.write(bytes);
        else resolve();
      };
      onAnswered = () => {
        latenciesMs.push(performance.now() - sentMs);
        send();
      };
      socket.on('error', reject).on('close', () => reject(new Error('the connection closed')));
      send();
    });
  return { socket, run };
}

/**
 * Sends a load and measures it. For GET, all keys must already exist, with values of `valueBytes`
 * bytes.
 */
export async function sendLoad(
  address: Address,
  load: Load,
  keyPrefix = plainKeyPrefix,
): Promise<LoadFigures> {
  const opening = Array.from({ length: load.clients }, () => openLoadClient(address, load));
  const clients = await Promise.all(opening);
  const latenciesMs: number[] = [];
  let sent = 0;
  const nextKey = () => {
    sent += 1;
    return 'count' in load ? sent % load.keys : Math.floor(Math.random() * load.keys);
  };
  const beganMs = performance.now();
  const isOver = () =>
    'count' in load
      ? sent >= load.count
      : sent > 0 && performance.now() - beganMs >= 1000 * load.seconds;
  try {
    await Promise.all(
      clients.map(({ run }) => {
        const next = pipelinesOf(load, keyPrefix, nextKey);
        return run(() => (isOver() ? null : next()), latenciesMs);
      }),
    );
    const perSecond = (1000 * sent) / (performance.now() - beganMs);
    return { perSecond, p99Ms: percentile(latenciesMs, 0.99) ?? Number.NaN };
  } finally {
    for (const { socket } of clients) socket.destroy();
  }
}
