/**
 * A lesson's conditions are sentences that follow fixed templates ("forms"), such as `<node> is the leader`. This file
 * matches a sentence against a form. The other files in this folder define the forms.
 */

import type { ClusterEvent, NodeReport, NodeView } from '../../../core/control/index.ts';
import { messageKinds } from '../../picture/index.ts';
import type { Finding, Need } from '../lesson.ts';
import { type LessonScene, subjectOf } from '../lesson-scene.ts';
import { nodesCalled } from '../nouns.ts';

/** Evaluates a condition against the cluster's state. `words` are the values of its placeholders, in order. */
export type ReadCondition = (scene: LessonScene, ...words: readonly string[]) => Finding;

/**
 * Maps each sentence template to its evaluator. The placeholders are `<node>`, `<event>`, `<message>`, `<number>`,
 * `<count>` (`no`, `all`, `2` or `at least 2`), alternatives such as `<dead|paused>`, and any text in backquotes.
 */
export type ConditionForms = Readonly<Record<string, ReadCondition>>;

/** The events that a lesson can wait for. */
export const eventNames = [
  'becamePreCandidate',
  'becameCandidate',
  'becameLeader',
  'electionFailed',
  'steppedDown',
  'votedFor',
  'voteRefused',
  'preVoteRefused',
  'truncated',
  'followerLostEntries',
  'snapshotTaken',
  'snapshotInstalled',
  'configurationChanged',
  'transferStarted',
  'killed',
  'crashed',
  'restarted',
  'paused',
  'resumed',
] as const satisfies readonly ClusterEvent['event'][];

const places: Readonly<Record<string, string>> = {
  node: '(?:the |a )?(all nodes|any node|[a-zA-Z]\\w*)',
  number: '(\\d+)',
  count: '(no|all|(?:at least )?\\d+)',
  event: `(${eventNames.join('|')})`,
  message: `(${messageKinds.join('|')})`,
};

/** Compiles a sentence template to a regex. Singulars match too, such as `node is` for `nodes are`. */
export function patternOf(form: string): RegExp {
  const source = form
    .replace(/[.?()]/g, '\\$&')
    .replace(/\b(node|voter|learner|disk|follower|preCandidate|candidate|leader|time)s\b/g, '$1s?')
    .replace(/\ba /g, 'an? ')
    .replace(/\bentries\b/g, 'entr(?:ies|y)')
    .replace(/\b(are|were|have)\b/g, (verb) => `(?:${verb}|is an?|is|was|has)`)
    .replace(/(?<=<node>) is\b/g, ' (?:is|are)')
    .replace(/`<[^>]+>`/g, '`([^`]*)`')
    .replace(/<([^>]+)>/g, (_place, name: string) => places[name] ?? `(${name})`);
  return new RegExp(`^${source}\\.?$`, 'i');
}

/** Returns the value matched for each placeholder of a template, normalized to the template's letter case. */
export function wordsIn(form: string, match: RegExpExecArray): readonly string[] {
  return (form.match(/`?<[^>]+>/g) ?? []).map((place, at) => {
    const word = match[at + 1] ?? '';
    if (place.startsWith('`')) return word;
    const name = place.slice(1, -1);
    const known = (places[name] ?? name).match(/\w[\w ]*/g) ?? [];
    const lower = word.toLowerCase();
    const same = known.find((one) => [lower, `${lower}s`].includes(one.toLowerCase()));
    // Node names keep their letter case, because a lesson can define its own aliases for nodes.
    return name === 'node' && !lower.includes(' ')
      ? word
      : name === 'count'
        ? lower
        : (same ?? lower);
  });
}

/** Declares what a form needs, whatever its placeholders hold. */
export function needing(needs: readonly Need[], read: ReadCondition): ReadCondition {
  return (scene, ...words) => ({ ...read(scene, ...words), needs });
}

export function found(text: string): Finding {
  return { holds: true, text };
}

export function missing(text: string): Finding {
  return { holds: false, text };
}

/** Tests a condition on every node that `name` refers to. If `name` is `any`, one passing node is enough. */
export function readEachNode(
  scene: LessonScene,
  name: string,
  read: (node: NodeView & { readonly report: NodeReport }) => Finding,
): Finding {
  const nodes = name === 'any' ? scene.view.nodes : nodesCalled(scene, name);
  const findings = nodes.map(({ report, ...node }) =>
    report ? read({ ...node, report }) : missing(`${node.id} is ${node.state}`),
  );
  if (findings.length === 0) return missing(`there is no ${name}`);
  const met = findings.filter(({ holds }) => holds).length;
  return {
    holds: met >= (name === 'any' ? 1 : findings.length),
    text: findings.map(({ text }) => text).join('; '),
  };
}

/** True when `actual` out of `total` satisfies a count phrase: `no`, `all`, `2` or `at least 2`. */
export function isCount(words: string, actual: number, total: number): boolean {
  if (words === 'no') return actual === 0;
  if (words === 'all') return actual === total;
  const least = /^at least (\d+)$/.exec(words)?.[1];
  return least === undefined ? actual === Number(words) : actual >= Number(least);
}

/**
 * Checks that the number of `ids` matches `words`, such as `at least 2`, and describes them: `n1 and n2 are dead`. With
 * too few, the text is `only n1 is dead`, because `n1 is dead` would read as if that were the problem.
 */
export function countNodes(
  words: string,
  ids: readonly string[],
  total: number,
  verbs: readonly [one: string, many: string],
): Finding {
  const holds = isCount(words, ids.length, total);
  const more = Array.from({ length: total - ids.length }, (_, at) => ids.length + at + 1);
  const isTooFew = !holds && ids.length > 0 && more.some((count) => isCount(words, count, total));
  return { holds, text: `${isTooFew ? 'only ' : ''}${subjectOf(ids, verbs)}` };
}
