/**
 * What a slide says about a node, to the right of its log. A note is a `Line` that is never split across lines. Each
 * function returns a list of them, which is empty if there is nothing to say.
 */

import { termOf } from '../../../core/control/index.ts';
import { numberedCommand, type Slide, type SlideRow } from '../../picture/index.ts';
import { outcomeSpan, requestsIn } from '../bars/request-line.ts';
import { pairSpans } from '../panels/keys-panel.ts';
import type { Scene } from '../scene.ts';
import type { Line } from '../terminal/paint.ts';
import { alert, oneLine, quiet, strong } from '../text/format.ts';
import type { CommandAt } from './tiles.ts';
import { answerSpan, withEmphasis } from './tones.ts';
import { trafficNotes } from './traffic-notes.ts';

const requestsMax = 3;

/** Returns a node's notes in the order in which they get a place. */
export function notesOf(scene: Scene, slide: Slide, row: SlideRow, commandAt: CommandAt): Line[] {
  const traffic = trafficNotes(slide, row.node.id);
  // A tally or a message already shows the node's part in an election.
  const isVoteImplied = row.votes.length > 0 || traffic.length > 0;
  const details = [
    ...keyNotes(slide, row),
    ...traffic,
    ...snapshotNotes(slide, row),
    ...tallyNotes(row),
    ...(isVoteImplied ? [] : votedForNotes(scene, slide, row)),
    ...progressNotes(row),
    ...configurationNotes(row),
    ...sessionNotes(slide, row),
    ...(row.isShared ? [[strong('in both majorities')]] : []),
  ];
  // Only the details are dimmed with their node. Faults, losses and replies always stand out.
  return [
    ...faultNotes(row),
    ...details.map((note) => withEmphasis(note, row.emphasis)),
    ...deletionNotes(slide, row, commandAt),
    ...clientNotes(scene, slide, row),
  ];
}

function faultNotes({ faults }: SlideRow): Line[] {
  return faults === '' ? [] : [[alert(faults)]];
}

function keyNotes(slide: Slide, { node }: SlideRow): Line[] {
  const hasKeys = (node.store?.count ?? 0) > 0;
  return slide.shows('keys') && hasKeys ? [pairSpans(node)] : [];
}

function configurationNotes({ configuration }: SlideRow): Line[] {
  if (!configuration) return [];
  const { voters, learners, majority } = configuration;
  const names = voters.map(({ id, isReachable }) =>
    isReachable ? strong(` ${id}`) : alert(` ✗${id}`),
  );
  const others = learners.length > 0 ? [[quiet(`learner ${learners.join(' ')}`)]] : [];
  return [[{ text: `${majority}:` }, ...names], ...others];
}

function sessionNotes(slide: Slide, { node }: SlideRow): Line[] {
  return ((slide.shows('sessions') && node.store?.sessions) || []).map(({ id, serial, reply }) => [
    strong(`${oneLine(id)} #${serial}`),
    quiet(' saved reply '),
    strong(oneLine(reply)),
  ]);
}

/** Says what a snapshot holds. If that is unknown, only the first node that shows the symbol explains it. */
function snapshotNotes(slide: Slide, row: SlideRow): Line[] {
  const isCompacted = ({ cells }: SlideRow) => cells.some(({ endsSnapshot }) => endsSnapshot);
  if (slide.shows('logs') && row.snapshot && isCompacted(row)) {
    const { index, term, keys } = row.snapshot;
    return [
      [quiet('▒ snapshot: '), strong(oneLine(keys.join(', ')))],
      [{ text: `last index ${index}, term ${term}` }],
    ];
  }
  const firstCompacted = slide.rows.find(isCompacted);
  return slide.shows('logs') && row === firstCompacted ? [[quiet('▒ snapshot')]] : [];
}

/** The answers that a candidate has received, with a symbol for each voter. */
function tallyNotes({ votes }: SlideRow): Line[] {
  if (votes.length === 0) return [];
  const symbols = votes.map(({ isYes }) => {
    if (isYes === null) return quiet(' ○');
    return answerSpan(isYes ? ' ●' : ' ✗', isYes);
  });
  return [[quiet('votes'), ...symbols]];
}

function votedForNotes({ view }: Scene, slide: Slide, { node }: SlideRow): Line[] {
  const { state, report } = node;
  if (!slide.shows('votes') || state !== 'running' || !report?.votedFor) return [];
  // A vote of an earlier term would pass for one in the latest election.
  if (report.term !== termOf(view)) return [];
  return [[{ text: `voted for ${report.votedFor}` }]];
}

function progressNotes({ progress }: SlideRow): Line[] {
  return progress.map(({ name, before, now }) => [
    quiet(`${name} `),
    strong(before === null ? `${now}` : `${before} → ${now}`),
  ]);
}

function deletionNotes(slide: Slide, { deleted }: SlideRow, commandAt: CommandAt): Line[] {
  if (!slide.shows('logs') || deleted.length === 0) return [];
  const tiles = deleted.flatMap((entry): Line => {
    const style = { term: entry.term, fill: 'tint', isStruck: true } as const;
    // Without colours, the dashes take the place of the strike-through.
    const edge = { ...style, text: '─' };
    const middle = { ...style, text: `${entry.term} ${commandAt(entry)}`.trim() };
    return [quiet(' '), edge, middle, edge];
  });
  return [[alert('deleted'), ...tiles]];
}

/** The requests that clients sent to this node. That of an earlier step remains only while it waits, or is pointed at. */
function clientNotes(scene: Scene, slide: Slide, { node }: SlideRow): Line[] {
  if (!slide.shows('client') && !slide.isClientPointed) return [];
  const recent = requestsIn(scene).slice(-requestsMax);
  const pointed = slide.isClientPointed ? recent.at(-1) : undefined;
  return recent
    .filter((request) => request.node === node.id)
    .filter((request) => request === pointed || slide.isCurrent(request))
    .map((request) => {
      const name = request === pointed ? strong('[client]') : quiet('client:');
      return [
        name,
        { text: ` ${oneLine(numberedCommand(request, slide))} → ` },
        outcomeSpan(request),
      ];
    });
}
