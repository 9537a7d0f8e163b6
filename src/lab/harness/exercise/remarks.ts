/** Refuses names and text that say something about the nodes, because the answers follow from the logs and the crash marks alone. */

import { canWin, clusterNodesMin, type LogTable, logOf } from './logs.ts';
import { refusal } from './pasted-rows.ts';

export const rowAdvice = 'keep only a row per node, like "S1: 1 1 2" or "S1: 1 1 2 (crashed)"';
export const roleName = /^(?:the )?(?:old |new )?(?:leader|follower|candidate)(?: ?\d+| \p{L})?$/iu;
/** One word, "Rack 1", "Server S1" or "New York". None has room for a remark, or for a second node. */
const nameForms = [
  /^(?!.*\d[-_]|.-\p{L}$)[\p{L}\p{N}][\p{L}\p{M}\p{N}_.'-]*$/u,
  /^(?:\p{L}+ \d+|\p{L}{2,} \p{L})$/u,
  /^(?:node|server|replica|peer) \p{L}+\d*$/iu,
  /^\p{Lu}\p{L}+(?: (?!and )\p{L}+)? \p{Lu}\p{L}+$/u,
];
/** No answer can take these into account, so they are refused even in a question. */
const nodeState =
  /\b(?:crashe[ds]|dead|die[ds]|down|kill\w*|fail(?:s|ed)|off ?line|stopped|partition\w*|isolated|unreachable|disconnected|cut off|empty|no entries|others|another|more)\b/;
const raftState =
  /\b(?:term|index|commit\w*|applied|vote[ds]?|leader|candidate|snapshot|learner|config\w*|total|sum|count|copies|majority|quorum|safe|answer|result|last|notes?|remarks?)\b/;
/** A sentence may explain what a term is, but not give a node's role or a number from its state. */
const statedFact =
  /\b(?:leader|leads|committed|(?:terms?|index|entry|entries|node|server)(?: is| of)? #)/;
const openQuestion = /^(?!.*\b(?:if|when|while|once|after|with|without|given)\b)[^;]*\?$/i;
const numberWords = ['one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine'];

export function isName(name: string): boolean {
  return roleName.test(name) || nameForms.some((form) => form.test(name));
}

export function isRemark(name: string): boolean {
  const words = wordsOf(name);
  return !roleName.test(name) && (!isName(name) || nodeState.test(words) || raftState.test(words));
}

/** A leader that could win the next election may just have won it, which changes no answer. */
export function checkLeader(text: string, node: number, { names, logs }: LogTable): void {
  const isLeader = /^(?:the )?(?:new )?leader\b/i.test(names[node] ?? '');
  if (isLeader && logs.length >= clusterNodesMin && !canWin(logs, logOf(logs, node)))
    throw refusal(text, 'names a leader that these logs cannot elect; give it a name such as S1');
}

export function checkText(text: string, { names }: LogTable): void {
  const statements = text.split(/(?<=[.?!]) /).filter((sentence) => !openQuestion.test(sentence));
  const words = wordsOf(statements.join(' ')).replace(/leader (?:election|completeness)/g, '');
  const namesNode = names.some((name) => /\p{L}/u.test(name) && words.includes(wordsOf(name)));
  // Outside a sentence, a word such as "term" may head a column.
  const givesState = (/[.?!:]$/.test(text) ? statedFact : raftState).test(words);
  const [, size = ''] =
    /(\w+)[ -](?:raft )?(?:node|server|replica|peer|machine)s?\b/i.exec(text) ?? [];
  const nodes = Number(size) || numberWords.indexOf(size.toLowerCase()) + 1;
  const hasOtherSize = nodes > 1 && nodes !== names.length;
  const isLikeRow = /[:=] *\d+$/.test(text);
  if (namesNode || givesState || hasOtherSize || isLikeRow || nodeState.test(wordsOf(text)))
    throw refusal(text, `may change the answers; ${rowAdvice}`);
}

/** Returns the words in lower case, between spaces. Numbers become `#` and letters `@`, so that S4 matches S1, and d matches a. */
function wordsOf(text: string): string {
  const spaced = text.replace(/(\p{Ll})(\p{Lu})/gu, '$1 $2').replace(/\d+/g, ' # ');
  const words = ` ${spaced.toLowerCase()} `.replace(/[^\p{L}\p{M}#]+/gu, ' ');
  return words.replace(/(?<= )(?:[b-h](?= )|a(?= (?:$|(?:\w*s|\w+ed|and|or|can\w*|will) )))/g, '@');
}
