/** Passes the bytes of one client to the leader and back, until either closes or a reply is lost. */

import type { Socket } from 'node:net';
import { afterNextPoll, type RelayQueue } from '../../../node/platform/index.ts';
import type { Piece } from './command-watch.ts';
import { delay, drainMsMax } from './leader-connection.ts';
import type { RelayAddress } from './relay-address.ts';
import type { Tap } from './tap.ts';

/** After a lost reply, the rest of the client's pipeline is awaited in steps of this length. */
const stepMs = 25;
/** A client that sends fewer bytes in a step is sending unrelated commands, which should not be repeated. */
const pipelineBytesMin = 16 * 1024;
/** A node is not read any more while a hang or a delay holds this much of its replies. */
const heldBytesMax = 16 * 1024 * 1024;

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

interface Route {
  readonly address: RelayAddress;
  readonly tap: Tap;
  readonly queue: RelayQueue;
}

export function relayConnection(client: Socket, leader: Socket, route: Route): void {
  relayReplies(client, leader, route);
  relayRequests(client, leader, route);
}

/** The client is paused while a chunk waits, so that a hang holds only that chunk. */
function relayRequests(client: Socket, leader: Socket, { address, tap, queue }: Route): void {
  const lane = address.holdup.lane('requests');
  const watch = address.watch?.watchConnection();
  const end = () => {
    if (leader.writable && tap.isBlocked) queue.holdUntilClosed(leader);
    leader.end();
  };
  const send = ({ bytes, verdict }: Piece) => {
    if (!leader.writable) return;
    if (!bytes) return end();
    tap.sent(bytes, verdict);
    leader.write(bytes);
  };
  const readOn = () => {
    if (!leader.writable) return void client.resume();
    if (!leader.writableNeedDrain) client.resume();
    if (client.readableEnded) end();
  };
  const pass = (chunk: Buffer) => {
    leader.cork();
    for (const piece of watch?.split(chunk) ?? [{ bytes: chunk }]) lane(() => send(piece));
    leader.uncork();
    lane(readOn);
  };
  const onEnd = () => queue.add(() => lane(end));
  const onClose = () => queue.add(() => lane(() => leader.resume().end(() => leader.destroy())));
  client.on('data', (chunk: Buffer) => {
    client.pause();
    queue.add(() => pass(chunk));
  });
  client.on('end', onEnd).on('close', onClose);
  leader.on('drain', () => lane(readOn)).on('close', () => watch?.close());
  // The client may have left while it waited for a leader.
  if (client.destroyed) onClose();
  else if (client.readableEnded) onEnd();
  client.resume();
}

function relayReplies(client: Socket, leader: Socket, { address, tap }: Route): void {
  const lane = address.holdup.lane('replies');
  let heldBytes = 0;
  let isFinishing = false;
  const readOn = () => {
    if (heldBytes < heldBytesMax && !client.writableNeedDrain) leader.resume();
    else leader.pause();
  };
  const answer = (chunks: readonly Buffer[]) => {
    for (const chunk of chunks) if (client.writable) client.write(chunk);
  };
  const pass = (chunk: Buffer) => {
    heldBytes -= chunk.length;
    answer(tap.received(chunk));
    readOn();
    if (!tap.reportHit || isFinishing) return;
    isFinishing = true;
    void finishPipeline(client, leader, tap);
  };
  client.on('drain', readOn);
  leader.on('data', (chunk: Buffer) => {
    heldBytes += chunk.length;
    if (heldBytes >= heldBytesMax) leader.pause();
    lane(() => pass(chunk));
  });
  leader.on('error', () => {});
  leader.on('close', () => {
    // A hang that began after the hit must not hold back its report, for which `reset()` waits.
    tap.reportHit?.();
    lane(() => {
      answer(tap.release());
      tap.reportHit?.();
      // The test hears of the hit before its client sees the connection close.
      setImmediate(() => client.resume().end(() => client.destroy()));
    });
  });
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
