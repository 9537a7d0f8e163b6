/** Refuses a cluster that cannot serve under the limit on open files, with one message however the shortage shows. */

import { LetoError } from '../../core/base/index.js';
import type { ClusterPlan } from '../../core/control/index.js';
import { isDescriptorShortage, readDescriptorsMax } from '../../node/platform/index.js';

const processDescriptors = 25;
/** A node has a thread with an event loop, the files of its data, and its ports. */
const nodeDescriptors = 15;
/** Nodes keep the rest from clients (node/server/descriptors.ts), so a cluster that needs more could serve nobody. */
const shareMax = 3 / 4;
const descriptorsAdvised = 4096;

/** @throws {LetoError} LETO_DATA_UNWRITABLE */
export function checkDescriptors(nodes: number, transport: ClusterPlan['transport']): void {
  // Each node dials every other one, and both ends are in this process.
  const links = transport === 'tcp' ? 2 * nodes * (nodes - 1) : 0;
  if (processDescriptors + nodes * nodeDescriptors + links >= shareMax * readDescriptorsMax())
    throw tooFewDescriptors(nodes);
}

/** Returns the error of a start that has failed. A lack of descriptors may have hit a thread, a file or a port. */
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
