/** The legend of colours and symbols. It replaces the details in the sidebar, so it does not cover the cluster. */

import type { ReactNode } from 'react';
import { type Capabilities, isSupported } from '../../../../core/control/index.ts';
import { scrolledByKeys } from '../input/scrolled-by-keys.ts';
import { LogCell } from '../stage/log-cell.tsx';
import { StageLegend } from '../stage/stage-legend.tsx';

const logMarks = [
  { state: 'committed', meaning: 'committed' },
  { state: 'uncommitted', meaning: 'not known to be committed' },
  { state: 'committed', mark: 'matchIndex', meaning: 'matchIndex' },
  { state: 'uncommitted', mark: 'nextIndex', meaning: 'nextIndex' },
  { state: 'in-snapshot', meaning: 'in a snapshot', needs: 'snapshot' },
  { state: 'uncommitted', diverges: true, meaning: 'the logs differ' },
  { state: 'committed', mark: 'drop-mark', meaning: 'an entry was dropped here' },
] as const;

interface LegendProps {
  readonly view: Capabilities;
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
              {marks.map((one) => (
                <li key={one.meaning}>
                  <div className="sample" aria-hidden="true">
                    <div className="slot" data-diverges={'diverges' in one}>
                      <LogCell term={1} state={one.state} />
                      {'mark' in one && <i className={one.mark} />}
                    </div>
                  </div>
                  {one.meaning}
                </li>
              ))}
            </ul>
          </>
        )}
      </div>
    </section>
  );
}
