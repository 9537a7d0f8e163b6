/** Display labels for Raft messages, and their fields under the names in the Raft paper. */

import { shortened } from '../../core/base/index.ts';
import { isHeartbeat, isYes, type MessageNote } from '../../core/control/index.ts';

/** Determines the shape with which a message is drawn. */
export type MessageKind = 'heartbeat' | 'entries' | 'vote' | 'yes' | 'no' | 'other';

interface MessageWords {
  readonly kind: MessageKind;
  readonly label: string;
  /** A shorter label, for when the drawing is crowded. May be empty. */
  readonly short: string;
}

const customCharsMax = 16;

export function messageWords(note: MessageNote): MessageWords {
  const { type, fields, isCustom } = note;
  const name = shortened(type, customCharsMax);
  if (isCustom) return { kind: 'other', label: name, short: name };
  if (isHeartbeat(note)) return { kind: 'heartbeat', label: 'heartbeat', short: '' };
  const [answer, reply] = isYes(note) ? (['yes', 'ack'] as const) : (['no', 'reject'] as const);
  const indexes = indexesText(fields);
  const known = new Map<MessageNote['type'], MessageWords>([
    ['AppendEntries', { kind: 'entries', label: `${type} ${indexes}`.trim(), short: indexes }],
    ['AppendEntriesReply', { kind: answer, label: reply, short: reply }],
    ['RequestVote', { kind: 'vote', label: type, short: 'vote?' }],
    ['PreVote', { kind: 'vote', label: type, short: 'pre?' }],
    ['RequestVoteReply', { kind: answer, label: `vote ${answer}`, short: answer }],
    ['PreVoteReply', { kind: answer, label: `pre-vote ${answer}`, short: answer }],
    ['InstallSnapshot', { kind: 'entries', label: type, short: 'snapshot' }],
  ]);
  return known.get(type) ?? { kind: 'other', label: messageTitle(type), short: '' };
}

export function messageTitle(type: MessageNote['type']): string {
  return type.replace(/Reply$/, ' reply');
}

function indexesText({ prevLogIndex = 0, entryCount = 0 }: MessageNote['fields'] = {}): string {
  if (entryCount === 0) return '';
  return `#${prevLogIndex + 1}${entryCount === 1 ? '' : `–${prevLogIndex + entryCount}`}`;
}

/** Returns the names and values of a message's fields, in the order of the paper. */
export function fieldRows({
  type,
  from,
  term,
  fields = {},
}: MessageNote): (readonly [string, string])[] {
  const { entryCount, entryTerms: _, leaderCommit, ...others } = fields;
  const rows = {
    term,
    leaderId: type === 'AppendEntries' || type === 'InstallSnapshot' ? from : undefined,
    candidateId: type === 'RequestVote' || type === 'PreVote' ? from : undefined,
    ...others,
    entries: entryCount === undefined ? undefined : entriesText(fields),
    leaderCommit,
  };
  return Object.entries(rows).flatMap(([name, value]) =>
    value === undefined ? [] : [[name, String(value)] as const],
  );
}

function entriesText({
  prevLogIndex = 0,
  entryCount = 0,
  entryTerms = [],
}: MessageNote['fields'] = {}): string {
  if (entryCount === 0) return 'none (a heartbeat)';
  const starts = [...entryTerms.keys()].filter((at) => entryTerms[at] !== entryTerms[at - 1]);
  const runs = starts.map((start, nth) => {
    const end = starts[nth + 1] ?? entryTerms.length;
    const run = { prevLogIndex: prevLogIndex + start, entryCount: end - start };
    return `${indexesText(run)} (term ${entryTerms[start]})`;
  });
  const more = entryCount - entryTerms.length;
  return [...runs, ...(more > 0 ? [`${more} more`] : [])].join(', ');
}
