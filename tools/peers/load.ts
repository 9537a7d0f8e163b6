/**
 * The load of `bench:peers`. It shares the cores with the servers, so it does little: each client patches keys and values into
 * one encoded pipeline, and counts the bytes of the replies, whose size it knows. The load of `leto-cluster bench` decodes them,
 * and reaches less than half of what redis-server can answer.
 */

import { randomFillSync } from 'node:crypto';
import { once } from 'node:events';
import { connect } from 'node:net';
import { percentile } from '../../src/core/base/index.js';
import type { Address } from '../../src/core/control/index.js';
import type { BenchCell } from '../../src/programs/check/index.js';

/** It ends after `seconds`, or after about `count` commands, which then take the keys in order. */
export type Load = BenchCell & { readonly keys: number } & (
    | { readonly seconds: number }
    | { readonly count: number }
  );

/** `p99Ms` runs from sending a pipeline to its last reply. */
export type LoadFigures = { readonly perSecond: number; readonly p99Ms: number };

const keyDigits = 7;
export const keysMax = 10 ** keyDigits;
const replyTimeoutMs = 30_000;
const readBuffer = Buffer.alloc(256 * 1024);

/** No byte is used twice, because a repeated value flatters a server that compresses. */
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
function pipelinesOf({ op, pipeline, valueBytes }: Load, nextKey: () => number): () => Buffer {
  const key = `bench:${'0'.repeat(keyDigits)}`;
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

/** Connects one client. Its `run` sends a pipeline for as long as `next` has one, and rejects at an unexpected reply. */
async function openLoadClient(address: Address, { op, pipeline, valueBytes }: Load) {
  const head = Buffer.from(op === 'set' ? '+OK' : `$${valueBytes}\r\n`);
  const replyBytes = head.length + (op === 'set' ? 0 : valueBytes) + 2;
  let received = 0;
  let onAnswered = () => {};
  const callback = (length: number): boolean => {
    // A refusal differs in the first byte of a reply, and a missing key in the second.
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

/** A GET load needs all its keys to exist, with values of its size. */
export async function sendLoad(address: Address, load: Load): Promise<LoadFigures> {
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
        const next = pipelinesOf(load, nextKey);
        return run(() => (isOver() ? null : next()), latenciesMs);
      }),
    );
    const perSecond = (1000 * sent) / (performance.now() - beganMs);
    return { perSecond, p99Ms: percentile(latenciesMs, 0.99) ?? Number.NaN };
  } finally {
    for (const { socket } of clients) socket.destroy();
  }
}
