/** Fails a node whose log grows without bound. Client requests are refused long before they could cause that. */

import type { LabAnswer, LabTask, ProgramFault } from '../../harness/index.js';
import { liveLimits } from './live-limits.js';

/** Twice the limit for client requests, to leave room for the no-op entries of new leaders. */
const entriesMax = 2 * liveLimits.logEntriesMax;

export function* withBoundedLogs<Result>(task: LabTask<Result>): LabTask<Result> {
  let next = task.next();
  while (!next.done) next = task.next(bounded(next.value.dest, yield next.value));
  return next.value;
}

function bounded(node: string, answer: LabAnswer | ProgramFault): LabAnswer | ProgramFault {
  const log = 'fault' in answer ? undefined : answer.done.log;
  if (!log || log.from + log.entries.length - 1 <= entriesMax) return answer;
  const text = `${node} has more than ${entriesMax} entries in its log. Append one for each request, and at most one for each election.`;
  return { fault: 'flood', text, stderr: answer.stderr };
}
