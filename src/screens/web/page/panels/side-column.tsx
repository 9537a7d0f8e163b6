/** The column at the side: the selected node, the rarer controls, all events, the legend, or the history of an entry. */

import type { ReactNode } from 'react';
import { keyTip } from '../../../../core/control/index.ts';
import type { ClusterProps } from '../cluster-props.ts';
import { scrolledByKeys } from '../input/scrolled-by-keys.ts';
import type { PageControls } from '../input/use-controls.ts';
import type { PacedView } from '../motion/pacer.ts';
import { EntryHistoryPanel } from './entry-history-panel.tsx';
import { Forecast } from './forecast.tsx';
import { Legend } from './legend.tsx';
import { Narration } from './narration.tsx';
import { NodePanel } from './node-panel.tsx';
import { ThemeButton } from './theme-button.tsx';
import { QuickButtons, RareButtons } from './toolbar.tsx';
import { WaitingList } from './waiting-list.tsx';

interface SideColumnProps extends ClusterProps {
  readonly controls: PageControls;
  readonly moment: PacedView;
  readonly tabs: ReactNode;
  /** True while a lesson has the place of the usual buttons. */
  readonly hasQuickButtons: boolean;
}

export function SideColumn(props: SideColumnProps): ReactNode {
  const { cluster, view, mayAct, onGoBack, controls } = props;
  const { chosen, side, act } = controls;
  const { cover, hasNode, isDetailed } = side;
  // `course` is an id that changes when the user rewinds or the cluster is replaced. Using it as a React key remounts
  // the panels, which discards their stale content.
  const { course, prediction } = cluster.state();
  return (
    <aside ref={side.ref} hidden={!side.isOpen}>
      {cover?.type === 'entry' && (
        <EntryHistoryPanel
          key={course}
          cluster={cluster}
          index={cover.index}
          untilMs={props.moment.transition ? props.moment.dateMs : Infinity}
          catchUp={controls.catchUp}
          onClose={side.close}
        />
      )}
      {cover?.type === 'legend' && <Legend view={view} onClose={side.close} />}
      {/* Hidden rather than removed, so that the command line keeps its replies. */}
      <div className="details" hidden={cover !== null} {...scrolledByKeys}>
        {chosen.node && (
          <NodePanel key={course} {...props} node={chosen.node} isHidden={!hasNode} />
        )}
        {isDetailed && <MoreControls {...props} />}
        {isDetailed && mayAct && cluster.predict && (
          <Forecast prediction={prediction} onPredict={cluster.predict} />
        )}
        {isDetailed && view.speed === 0 && <WaitingList {...{ view, mayAct, act }} />}
        {isDetailed && (
          <Narration events={view.events} timeText={cluster.timeText} onGoBack={onGoBack} />
        )}
      </div>
    </aside>
  );
}

function MoreControls(props: SideColumnProps): ReactNode {
  const { view, mayAct, controls, tabs, hasQuickButtons, children } = props;
  return (
    <section className="more" aria-label="More controls">
      {mayAct && (
        <div className="actions">
          {hasQuickButtons && <QuickButtons {...{ view, controls }} />}
          <RareButtons {...{ view, controls }} />
        </div>
      )}
      {tabs}
      <div className="actions">
        <button
          type="button"
          title="what the colours and marks mean"
          onClick={controls.side.openLegend}
        >
          Legend
        </button>
        <button
          type="button"
          className="keys"
          title={keyTip('help', 'cluster')}
          onClick={() => controls.set.isHelpOpen(true)}
        >
          Keys
        </button>
        <ThemeButton />
        {children}
      </div>
    </section>
  );
}
