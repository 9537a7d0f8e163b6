/** Checks that the open-file limit is high enough for a cluster, and builds the error to show when it is not. */

import { LetoError } from '../../core/base/index.ts';
import type { ClusterPlan } from '../../core/control/index.ts';
import { isDescriptorShortage, readDescriptorsMax } from '../../node/platform/index.ts';

const processDescriptors = 25;
/** Estimated descriptors per node: its thread's event loop, its data files and its listening sockets. */
const nodeDescriptors = 15;
/** Estimated for the relay: its thread's event loop and ports, and the sockets of the first clients that pass it. */
const relayDescriptors = 25;
/** The fraction of the open-file limit at which nodes start to refuse clients (see node/server/sockets/descriptors.ts). */
const shareMax = 3 / 4;
const descriptorsAdvised = 4096;
/** From this limit on, the largest cluster fits with room to spare. */
const ampleDescriptors = 1024;
/** One flushing thread is allowed for this many descriptors of the limit, so these threads take at most 4 % of it. */
const descriptorsPerFlushingThread = 100;

/** @throws {LetoError} LETO_DATA_UNWRITABLE if the limit on open files is too low for this many nodes */
export function checkDescriptors(
  nodes: number,
  transport: ClusterPlan['transport'],
  hasRelay = false,
): void {
  // Each node dials every other one, and both ends are in this process.
  const links = transport === 'tcp' ? 2 * nodes * (nodes - 1) : 0;
  const relay = hasRelay ? relayDescriptors : 0;
  if (
    processDescriptors + nodes * nodeDescriptors + links + relay >=
    shareMax * readDescriptorsMax()
  )
    throw tooFewDescriptors(nodes);
}

/**
 * Returns how many disk threads may flush at the same time. Each costs four descriptors. Under a low limit the nodes
 * need them all, so their disks share one thread.
 */
export function flushingThreadsMax(): number {
  const limit = readDescriptorsMax();
  return limit < ampleDescriptors ? 1 : Math.floor(limit / descriptorsPerFlushingThread);
}

export function explainShortage(error: unknown, nodes: number): unknown {
  return isDescriptorShortage(error) ? tooFewDescriptors(nodes) : error;
}

function tooFewDescriptors(nodes: number): LetoError {
  const limit = readDescriptorsMax();
  const count = nodes === 1 ? '1 node' : `${nodes} nodes`;
  const advised = Math.max(descriptorsAdvised, 2 * limit);
  return new LetoError(
    'LETO_DATA_UNWRITABLE',
    `cannot start ${count}: this process may open only ${limit} files; raise the limit with ` +
      `"ulimit -n ${advised}" in a new shell, and start again there`,
  );
}
