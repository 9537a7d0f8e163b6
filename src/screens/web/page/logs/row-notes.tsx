/** What large logs show beside a node's row: its messages, verdicts, votes, keys, faults and labels. */

import type { ReactNode } from 'react';
import type { ClusterView } from '../../../../core/control/index.ts';
import {
  type Comparison,
  messageWords,
  type Slide,
  type SlideRow,
  termColour,
} from '../../../picture/index.ts';
import { MessageMark } from '../stage/message-mark.tsx';
import { NodeFacts } from '../stage/node-facts.tsx';
import { KeyValues } from '../stage/node-label.tsx';
import { shownKeys } from '../stage/shown-keys.ts';
import { VoteDots } from '../stage/vote-dots.tsx';

const keyLinesMax = 2;

interface RowNotesProps {
  readonly view: ClusterView;
  readonly slide: Slide;
  readonly row: SlideRow;
}

export function RowNotes({ view, slide, row }: RowNotesProps): ReactNode {
  const { node, votes, faults } = row;
  const labels = slide.labels
    .filter((label) => label.node === node.id)
    .map(({ text }) => (
      <b key={text} className="slide-label">
        {text}
      </b>
    ));
  const received = slide.comparisons.filter(({ to }) => to === node.id);
  // A request that is the same for all receivers is drawn once, beside its sender.
  const isShared =
    new Set(slide.comparisons.map(({ from, sent }) => `${from} ${sent.index}`)).size === 1;
  const request = isShared ? slide.comparisons.find(({ from }) => from === node.id) : received[0];
  const sent = slide.messages.filter(({ from }) => from === node.id && !request);
  const verdict = received[0]?.verdict;
  const keys = slide.shows('keys') && node.store?.count ? shownKeys(view, node, keyLinesMax) : null;
  return (
    <>
      {request && <Request {...request} />}
      {[...new Map(sent.map((note) => [messageWords(note).label, note]))].map(([label, note]) => (
        <MessageMark key={label} {...{ note, label }} hasTerm={false} />
      ))}
      {votes.length > 0 && <VoteDots votes={votes} />}
      {verdict && (
        <p className="row-verdict" data-yes={verdict.isYes}>
          <b>{verdict.text}</b> {verdict.reason}
        </p>
      )}
      {keys && <KeyValues {...keys} hasMoreLine={false} />}
      <NodeFacts {...{ slide, row }} />
      {labels}
      {faults !== '' && <p className="faults">{faults}</p>}
    </>
  );
}

function Request({ type, sent: { name, index, term } }: Comparison): ReactNode {
  return (
    <p className="sent">
      <b>{type}</b>
      <span>
        {name}Index <b>{index}</b>, {name}Term <b data-term={termColour(term)}>{term}</b>
      </span>
    </p>
  );
}
