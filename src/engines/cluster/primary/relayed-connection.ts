/** Passes the bytes of one client to the leader and back, until either closes or a reply is lost. */

import type { Socket } from 'node:net';
import { afterNextPoll, type RelayQueue } from '../../../node/platform/index.ts';
import { delay, drainMsMax } from './leader-connection.ts';
import type { Tap } from './taps.ts';

/** After a lost reply, the rest of the client's pipeline is awaited in steps of this length. */
const stepMs = 25;
/** A client that sends fewer bytes in a step is sending unrelated commands, which should not be repeated. */
const pipelineBytesMin = 16 * 1024;

/** Resolves once all that a client has sent has been passed on, unless the client keeps sending for `drainMsMax`. */
export async function untilPassedOn(client: Socket, leader: Socket): Promise<void> {
  const deadlineMs = performance.now() + drainMsMax;
  let isSending = true;
  while (leader.writable && isSending && performance.now() < deadlineMs) {
    const before = leader.bytesWritten;
    await delay(1);
    await new Promise<void>(afterNextPoll);
    isSending =
      leader.bytesWritten - before >= pipelineBytesMin ||
      // A client is paused while bytes that were read in one poll wait to be relayed after the next.
      client.isPaused() ||
      leader.writableLength > 0 ||
      client.readableLength > 0;
  }
}

export function relayConnection(client: Socket, leader: Socket, tap: Tap, queue: RelayQueue): void {
  const { remotePort } = client;
  let isFinishing = false;
  const end = () => {
    if (leader.writable && tap.isBlocked) queue.holdUntilClosed(leader);
    leader.end();
  };
  const send = (chunk: Buffer) => {
    if (!leader.writable) return void client.resume();
    tap.sent(chunk);
    if (leader.write(chunk)) client.resume();
    if (client.readableEnded) end();
  };
  const answer = (chunks: readonly Buffer[]) => {
    for (const chunk of chunks) if (client.writable && !client.write(chunk)) leader.pause();
  };
  client.on('data', (chunk: Buffer) => {
    client.pause();
    queue.add(() => send(chunk));
  });
  client.on('drain', () => leader.resume());
  client.on('end', () => queue.add(end));
  client.on('close', () => queue.add(() => leader.resume().end(() => leader.destroy())));
  leader.on('data', (chunk: Buffer) => {
    answer(tap.received(chunk));
    if (!tap.reportHit || isFinishing) return;
    isFinishing = true;
    void finishPipeline(client, leader, tap);
  });
  leader.on('drain', () => client.resume());
  leader.on('error', () => {});
  leader.on('close', () => {
    answer(tap.release());
    tap.reportHit?.(remotePort);
    // The test hears of the hit before its client sees the connection close.
    setImmediate(() => client.resume().end(() => client.destroy()));
  });
  client.resume();
}

/** Lets the rest of the client's pipeline take effect, and then closes the connection to the leader. */
async function finishPipeline(client: Socket, leader: Socket, tap: Tap): Promise<void> {
  const deadlineMs = performance.now() + drainMsMax;
  let isSending = true;
  while (leader.writable && isSending && performance.now() < deadlineMs) {
    const before = client.bytesRead;
    await delay(stepMs);
    await new Promise<void>(afterNextPoll);
    isSending =
      client.bytesRead - before >= pipelineBytesMin || leader.writableNeedDrain || tap.isMidCommand;
  }
  // After a half-close, the leader runs all that it has received before it closes the connection.
  leader.end();
  await delay(drainMsMax);
  leader.destroy();
}
