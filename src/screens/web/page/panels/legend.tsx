/** The legend of colours and symbols. It replaces the details in the sidebar, so it does not cover the cluster. */

import type { ReactNode } from 'react';
import { isSupported, type Supporting } from '../../../../core/control/index.js';
import { termColour } from '../../../picture/index.js';
import { scrolledByKeys } from '../input/scrolled-by-keys.js';
import { StageLegend } from '../stage/stage-legend.js';

/** The legend's sample log cells. `classes` must match the CSS classes that log-table-row.tsx gives real cells. */
const logMarks = [
  { classes: 'committed', meaning: 'committed' },
  { classes: 'uncommitted', meaning: 'not known to be committed' },
  { classes: 'committed matchIndex', meaning: 'matchIndex' },
  { classes: 'missing nextIndex', meaning: 'nextIndex' },
  { classes: 'committed in-snapshot snapshot-end', meaning: 'in a snapshot', needs: 'snapshot' },
  { classes: 'uncommitted diverges', meaning: 'the logs differ' },
  { classes: 'committed dropped', meaning: 'an entry was dropped here' },
] as const;

interface LegendProps {
  readonly view: Supporting;
  readonly onClose: () => void;
}

export function Legend({ view, onClose }: LegendProps): ReactNode {
  const marks = logMarks.filter((mark) => !('needs' in mark) || isSupported(view, mark.needs));
  return (
    <section className="legend" aria-label="Legend">
      <h2>
        Legend
        <button type="button" aria-label="Close" title="Esc" onClick={onClose}>
          ×
        </button>
      </h2>
      <div className="panel-body" {...scrolledByKeys}>
        <p>Red means a fault or a loss.</p>
        <StageLegend view={view} />
        {isSupported(view, 'log') && (
          <>
            <h3>Log entries, with their terms</h3>
            <ul className="stage-legend" aria-label="The marks in the logs">
              {marks.map(({ classes, meaning }) => (
                <li key={classes}>
                  <div className="sample">
                    <SampleCell classes={classes} />
                  </div>
                  {meaning}
                </li>
              ))}
            </ul>
          </>
        )}
      </div>
    </section>
  );
}

function SampleCell({ classes }: { readonly classes: string }): ReactNode {
  return (
    <div className="logs" inert>
      <table>
        <tbody>
          <tr>
            <td className={classes} data-term={termColour(1)}>
              <button type="button">{!classes.includes('missing') && <b>1</b>}</button>
              {classes.includes('dropped') && <i className="drop-mark" />}
            </td>
          </tr>
        </tbody>
      </table>
    </div>
  );
}
