/** What the dashboard has below the picture: the story of the latest action, the proof of the writes, and what to do next. */

import { memo, type ReactNode } from 'react';
import {
  delayText,
  type EpisodeLine,
  episodesOf,
  suggestionFor,
  tallyText,
  type WriteTally,
} from '../../../picture/index.ts';
import type { ClusterProps } from '../cluster-props.ts';
import { repeatable } from '../input/double-clicks.ts';
import { scrolledByKeys } from '../input/scrolled-by-keys.ts';
import type { PageControls } from '../input/use-controls.ts';
import { useFittedText } from '../lesson/use-fitted-text.ts';
import { WithTerms } from './term-chip.tsx';
import { useIsProjected } from './theme-button.tsx';
import { QuickButtons } from './toolbar.tsx';
import { useFittedLines } from './use-fitted-lines.ts';

/** The most lines of a story, with its cause. The least important ones are left out. */
const linesMax = 5;
const storyScale = 1.2;

interface StoryBandProps extends ClusterProps {
  readonly controls: PageControls;
  readonly writes: WriteTally;
}

export function StoryBand(props: StoryBandProps): ReactNode {
  const { view, writes, mayAct, controls, onReturn } = props;
  const lines = episodesOf(view, mayAct).at(-1)?.lines ?? [];
  const important = lines.toSorted((a, b) => b.importance - a.importance).slice(0, linesMax);
  return (
    <div className="band">
      <Story json={JSON.stringify(lines.filter((line) => important.includes(line)))} />
      {!onReturn && <Proof {...writes} />}
      {mayAct && (
        <section className="next-steps" aria-label="Break and repair">
          <SuggestionButton {...props} />
          <div className="actions">
            <QuickButtons {...{ view, controls }} />
          </div>
        </section>
      )}
    </div>
  );
}

/** The lines come as JSON, so that the story is drawn and fitted again only when its words change. */
const Story = memo(function Story({ json }: { readonly json: string }): ReactNode {
  const box = useFittedText(storyScale, json);
  useFittedLines(box, json, useIsProjected());
  return (
    <section className="story" aria-label="Story" ref={box} {...scrolledByKeys}>
      <ol aria-live="polite">
        {(JSON.parse(json) as EpisodeLine[]).map(
          ({ text, emphasis, isAlert, afterMs, importance }) => (
            <li key={text} className={isAlert ? 'alert' : undefined} data-importance={importance}>
              <time>{delayText(afterMs)}</time>
              <p>
                <b>{emphasis}</b>
                <WithTerms text={text.slice(emphasis.length)} />
              </p>
            </li>
          ),
        )}
      </ol>
    </section>
  );
});

const Proof = memo(function Proof(writes: WriteTally): ReactNode {
  const [, count, rest] = /^(\d+)(.*)/.exec(tallyText(writes)) ?? [];
  return (
    <p className={writes.lost > 0 ? 'proof alert' : 'proof'}>
      {count && <b>{count}</b>}
      {rest?.replace('; ', '\n')}
    </p>
  );
});

function SuggestionButton({ view, controls }: StoryBandProps): ReactNode {
  const { chosen, side, follow } = controls;
  const suggestion = suggestionFor(view, {
    selected: chosen.node,
    hasWritten: chosen.hasWritten,
    hasOpenedEntry: side.hadEntry,
    hasTypedCommand: chosen.hasTyped,
  });
  if (!suggestion) return <div className="suggestion" />;
  const { purpose, watch, example } = suggestion;
  const more = (example && `such as ${example}`) || (watch && `and watch ${watch}`);
  return (
    <div className="suggestion">
      <p>{more ? `Next: ${purpose}, ${more}.` : 'Next:'}</p>
      <button
        type="button"
        className="primary"
        onClick={() => follow(suggestion)}
        {...(suggestion.action === 'step' && repeatable)}
      >
        {purpose.charAt(0).toUpperCase() + purpose.slice(1)}
      </button>
    </div>
  );
}
