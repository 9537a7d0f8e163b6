/** The notes that explain a slide's arrows: what a node has sent, and how it answers a request. */

import { type Comparison, messageWords, type Slide } from '../../picture/index.ts';
import type { Line, Span } from '../terminal/paint.ts';
import { quiet, strong } from '../text/format.ts';
import { answerSpan } from './tones.ts';

export function trafficNotes(slide: Slide, id: string): Line[] {
  const comparisonNotes = slide.comparisons.flatMap((comparison) => {
    if (comparison.from === id) return senderNotes(slide, comparison);
    return comparison.to === id ? receiverNotes(slide, comparison) : [];
  });
  return [...comparisonNotes, ...messageNotes(slide, id)];
}

/** A request to several nodes is named once, with its fields if all of them got the same. */
function senderNotes(slide: Slide, comparison: Comparison): Line[] {
  if (comparison !== requestsFrom(slide, comparison.from)[0]) return [];
  const fields = areFieldsShared(slide, comparison) ? fieldNotes(slide, comparison) : [];
  return [[strong(comparison.type)], ...fields];
}

/** A receiver shows the fields that its sender could not, and then its verdict. */
function receiverNotes(slide: Slide, comparison: Comparison): Line[] {
  const { from, verdict } = comparison;
  const notes = areFieldsShared(slide, comparison) ? [] : fieldNotes(slide, comparison);
  if (!verdict) return notes;
  const hasOtherSenders = slide.comparisons.some((other) => other.from !== from);
  const answer = hasOtherSenders ? `${verdict.text} to ${from}` : verdict.text;
  notes.push([answerSpan(answer, verdict.isYes)]);
  // The reason for a yes is about the logs, and means nothing while they are hidden.
  if (slide.shows('logs') || !verdict.isYes) notes.push([{ text: verdict.reason }]);
  return notes;
}

function requestsFrom({ comparisons }: Slide, sender: string): Comparison[] {
  return comparisons.filter(({ from }) => from === sender);
}

function areFieldsShared(slide: Slide, { from, sent }: Comparison): boolean {
  return requestsFrom(slide, from).every((other) => other.sent.index === sent.index);
}

/** The entry that a request compares, such as `prevLogIndex 2 prevLogTerm 1`. */
function fieldNotes(slide: Slide, { sent }: Comparison): Line[] {
  if (!slide.shows('logs')) return [];
  const { name, index, term } = sent;
  return [[{ text: `${name}Index ${index} ${name}Term ` }, { ...strong(`${term}`), term }]];
}

/** Messages with the same label share a note, such as `heartbeat to n2 n3`. */
function messageNotes({ messages }: Slide, id: string): Line[] {
  const groups = new Map<string, { name: Span; receivers: Set<string> }>();
  for (const message of messages.filter(({ from }) => from === id)) {
    const { label, kind } = messageWords(message);
    const receivers = groups.get(label)?.receivers ?? new Set();
    groups.set(label, { name: messageName(label, kind), receivers: receivers.add(message.to) });
  }
  return [...groups.values()].map(({ name, receivers }) => [
    name,
    quiet(` to ${[...receivers].sort().join(' ')}`),
  ]);
}

function messageName(label: string, kind: ReturnType<typeof messageWords>['kind']): Span {
  if (kind === 'yes') return answerSpan(`✓ ${label}`, true);
  if (kind === 'no') return answerSpan(`✗ ${label}`, false);
  return strong(label);
}
