/** Lesson conditions about whole logs. Conditions about a single entry are in entries.ts. */

import { joinNames } from '../../../core/base/index.ts';
import type { NodeReport } from '../../../core/control/index.ts';
import type { Finding } from '../lesson.ts';
import type { LessonScene } from '../lesson-scene.ts';
import { type ConditionForms, needing, readEachNode } from './condition-form.ts';

/** Only the terms of this many entries at the end of a log are compared and shown. */
const termsShownMax = 100;

export const logForms: ConditionForms = {
  'all logs are equal': needing(['allNodes'], readEqualLogs),
  'the log of <node> has the terms `<terms>`': (scene, name = '', terms = '') =>
    readEachNode(scene, name, ({ id, report }) => ({
      holds: termsOf(report) === terms.trim().replace(/[\s,]+/g, ' '),
      text: `${id}'s log has the terms ${termsOf(report)}`,
    })),
  'the commit index of <node> is <number>': needing(
    ['majority', 'replication'],
    (scene, name = '', index = '') =>
      readEachNode(scene, name, ({ id, report: { commitIndex } }) => ({
        holds: commitIndex === Number(index),
        text: `${id}'s commit index is ${commitIndex}`,
      })),
  ),
};

/** Checks that all logs, even on dead nodes, are equal. By Log Matching, the last index and term are enough. */
function readEqualLogs({ view }: LessonScene): Finding {
  const ends = new Map<string, string[]>();
  for (const { id, report } of view.nodes) {
    const end = `index ${report?.lastLogIndex ?? 0} in term ${report?.lastLogTerm ?? 0}`;
    ends.set(end, [...(ends.get(end) ?? []), id]);
  }
  const texts = [...ends].map(([end, ids]) => `${joinNames(ids)} at ${end}`);
  if (ends.size > 1) return { holds: false, text: `the logs end differently: ${texts.join('; ')}` };
  return { holds: true, text: `all logs end at ${[...ends.keys()].join('')}` };
}

function termsOf({ logTerms, firstLogIndex, lastLogIndex }: NodeReport): string {
  const first = Math.max(firstLogIndex, lastLogIndex - termsShownMax + 1);
  const termAt = (index: number) => logTerms.findLast(({ from }) => from <= index)?.term ?? '?';
  return Array.from({ length: lastLogIndex - first + 1 }, (_, at) => termAt(first + at)).join(' ');
}
