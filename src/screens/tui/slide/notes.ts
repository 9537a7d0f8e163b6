/** The right side of a slide: what it says about each node, in notes that are never split across lines. */

import type { MessageNote } from '../../../core/control/index.js';
import { type Comparison, messageWords, type Slide, type SlideRow } from '../../picture/index.js';
import { outcomeSpan, requestsIn } from '../bars/request-line.js';
import { pairSpans } from '../panels/keys-panel.js';
import type { Scene } from '../scene.js';
import type { Line, Span } from '../terminal/paint.js';
import { alert, oneLine, quiet, strong, tintTerms } from '../text/format.js';

const requestsMax = 3;

export function notesOf(scene: Scene, slide: Slide, row: SlideRow): Line[] {
  const { id, report, store } = row.node;
  const compared = comparisonNotes(slide.comparisons, id);
  const dots = row.votes.map(({ isYes }) =>
    isYes === null ? quiet(' ○') : yesOrNo(isYes, isYes ? ' ●' : ' ✗'),
  );
  const hasVoted = slide.shows('votes') && report?.votedFor && compared.length + dots.length === 0;
  const notes: (Line | false)[] = [
    slide.shows('keys') && Boolean(store?.count) && pairSpans(row.node),
    ...compared,
    ...messageNotes(slide.messages.filter(({ from }) => from === id)),
    dots.length > 0 && [quiet('votes'), ...dots],
    Boolean(hasVoted) && [quiet(`voted for ${report?.votedFor}`)],
    ...row.progress.map(({ name, before, now }) => [
      quiet(`${name} `),
      strong(before === null ? `${now}` : `${before} → ${now}`),
    ]),
    ...(slide.shows('client') || slide.isClientPointed ? clientNotes(scene, slide, id) : []),
  ];
  const toned = (span: Span) => (row.emphasis === 'dimmed' && !span.fill ? quiet(span.text) : span);
  const shown = notes.flatMap((note) => (note ? [note.map(toned)] : []));
  return row.faults === '' ? shown : [[alert(row.faults)], ...shown];
}

function yesOrNo(isYes: boolean, text: string): Span {
  return { text, tone: isYes ? 'good' : 'alert' };
}

/** A request's fields appear once, beside its sender, unless each receiver got different ones. */
function comparisonNotes(all: readonly Comparison[], id: string): Line[] {
  const fieldsOf = ({ sent: { name, index, term } }: Comparison): Line => [
    { text: `${name}Index ` },
    strong(`${index}`),
    { text: ` ${name}Term ` },
    { ...strong(`${term}`), term },
  ];
  const isShared = ({ from, sent }: Comparison) =>
    all.every((one) => one.from !== from || one.sent.index === sent.index);
  const own = all.find(({ from }) => from === id);
  const received = all
    .filter(({ to }) => to === id)
    .flatMap((one) => {
      const { verdict, from } = one;
      const fields = isShared(one) ? [] : [fieldsOf(one)];
      if (!verdict) return fields;
      const whom = all.every((other) => other.from === from) ? '' : ` to ${from}`;
      return [...fields, [yesOrNo(verdict.isYes, verdict.text + whom)], tintTerms(verdict.reason)];
    });
  return own
    ? [[strong(own.type)], ...(isShared(own) ? [fieldsOf(own)] : []), ...received]
    : received;
}

function messageNotes(messages: readonly MessageNote[]): Line[] {
  const sent = messages.map((one) => ({ ...messageWords(one), to: one.to }));
  return [...new Map(sent.map(({ label, kind }) => [label, kind]))].map(([label, kind]) => {
    const receivers = new Set(sent.flatMap((one) => (one.label === label ? one.to : [])));
    const answer = yesOrNo(kind === 'yes', `${kind === 'yes' ? '✓' : '✗'} ${label}`);
    return [
      kind === 'yes' || kind === 'no' ? answer : strong(label),
      quiet(` to ${[...receivers].sort().join(' ')}`),
    ];
  });
}

/** An earlier step's request remains only while it waits, or is the latest. */
function clientNotes(scene: Scene, { start, isClientPointed }: Slide, id: string): Line[] {
  const all = requestsIn(scene);
  const latest = all.at(-1)?.note;
  return all
    .filter(
      ({ note }) => note === latest || note.state === 'waiting' || note.order > start.requestOrder,
    )
    .slice(-requestsMax)
    .filter(({ node }) => node === id)
    .map(({ note }) => [
      isClientPointed && note === latest ? { text: '[client]', fill: 'solid' } : quiet('client:'),
      { text: ` ${oneLine(note.command)} → ` },
      outcomeSpan(note),
    ]);
}
