/**
 * Answers questions about a node's log and keys from its own state, without Raft. The node may be
 * behind the others, so an answer may be stale.
 */

import { performance } from 'node:perf_hooks';
import { setImmediate } from 'node:timers/promises';
import {
  hiddenText,
  type KeysAnswer,
  type NodeAnswer,
  type NodeQuestion,
} from '../../core/control/index.ts';
import type { Store } from '../../core/kv/index.ts';
import type { Replica } from '../../core/replica/index.ts';
import { findKeys, readLog } from '../../core/telemetry/index.ts';

export async function answerQuestion(
  replica: Replica,
  question: NodeQuestion,
  hideValues: boolean,
): Promise<NodeAnswer> {
  if (question.type === 'log') return readLog(replica, question, hideValues);
  const { prefix, max } = question;
  const found = await searchKeys(replica.machine.store, prefix, max);
  if (!hideValues) return found;
  return { ...found, pairs: found.pairs.map(({ key }) => ({ key, value: hiddenText })) };
}

/** How long a key search may run before it yields to the event loop. */
const sliceMsMax = 2;

/** Finds up to `max` keys with `prefix`. Yields to the event loop, so a large store does not block the node. */
export async function searchKeys(store: Store, prefix: string, max: number): Promise<KeysAnswer> {
  const search = findKeys(store, prefix, max);
  let endMs = performance.now() + sliceMsMax;
  for (;;) {
    const { done, value } = search.next();
    if (done) return value;
    if (performance.now() < endMs) continue;
    await setImmediate();
    endMs = performance.now() + sliceMsMax;
  }
}
