/** Sends a client's command to a simulated node. */

import { errorReply, type Reply } from '../../core/base/index.ts';
import { findCommand, hasRightArity, unknownCommand, wrongArity } from '../../core/kv/index.ts';
import type { WorldCluster } from './world-cluster.ts';
import type { WorldNode } from './world-node.ts';
import {
  OpenRequest,
  type RequestOptions,
  WorldClient,
  WorldConnection,
  type WorldRequest,
} from './world-request.ts';

const unreachableReply = errorReply('ERR the node does not run: no connection');
/** Simulated clients get made-up ports from this number up, to show which client wrote a log entry. */
const clientPortMin = 50_000;

/** Sends a command to a simulated node. A dead node, unknown command or wrong arity yields an immediate error. */
export function sendRequest(
  cluster: WorldCluster,
  node: WorldNode,
  words: readonly string[],
  options: RequestOptions,
): WorldRequest {
  const { nowMs } = cluster;
  const [name = '', ...args] = words;
  const settled = (state: WorldRequest['state'], reply: Reply): WorldRequest => {
    return { node: node.id, words, sentAtMs: nowMs, answeredAtMs: nowMs, state, reply };
  };
  if (node.replica === null) return settled('refused', unreachableReply);
  const spec = findCommand(name);
  if (!spec) return settled('done', unknownCommand(name, args));
  if (!hasRightArity(spec.arity, args.length)) return settled('done', wrongArity(spec.name));
  node.connection ??= new WorldConnection(clientPortMin + node.incarnation);
  const client = new WorldClient(node.connection, options.reads ?? cluster.settings.reads);
  const request = new OpenRequest(
    node.id,
    words,
    { spec, args },
    client,
    options.session ?? null,
    nowMs,
  );
  node.openRequests.add(request);
  node.telemetry?.clientNews.requests.add(request);
  cluster.deliver(node, { type: 'request', request });
  return request;
}
