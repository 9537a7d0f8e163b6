/**
 * Answers questions about a node's log and keys from its own state, without Raft. The node may be
 * behind the others, so an answer may be stale.
 */

import type { NodeAnswer, NodeQuestion } from '../../core/control/index.js';
import type { Replica } from '../../core/replica/index.js';
import { hiddenText, readLog } from '../../core/telemetry/index.js';
import { searchKeys } from './key-search.js';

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
