/** Tabs for the logs, the space-time diagram and the role timeline. Also lists pending events while time is stopped. */

import { type ReactNode, useEffect, useState } from 'react';
import {
  type Capability,
  type ClusterView,
  type Intent,
  isSupported,
} from '../../../../core/control/index.js';
import type { ShownCluster } from '../sources/shown-cluster.js';
import { RolesView, SpaceTimeView } from './figure-views.js';
import { LogView } from './log-view.js';
import { WaitingList } from './waiting-list.js';

interface HistoryProps {
  readonly view: ClusterView;
  readonly cluster: ShownCluster;
  /** Called with a log index when the user opens that entry's history. */
  readonly onOpen: (index: number) => void;
  readonly mayAct: boolean;
  readonly act: (intent: Intent) => void;
  /** Extra content to show beside the tab buttons. */
  readonly children?: ReactNode;
}

const tabs = ['Logs', 'Space and time', 'Roles'] as const;
type Tab = (typeof tabs)[number];

/** The features that a cluster must support for each tab to be offered. Both diagrams are drawn from node events. */
const needs: Readonly<Record<Tab, readonly Capability[]>> = {
  Logs: ['log'],
  'Space and time': ['messages'],
  Roles: ['messages', 'clock'],
};

export function History(props: HistoryProps): ReactNode {
  const { view, cluster, onOpen, mayAct, act, children } = props;
  const [wanted, setChosen] = useState<Tab>('Logs');
  const { lessons } = cluster.state();
  const offered = tabs.filter((tab) => needs[tab].every((need) => isSupported(view, need)));
  const chosen = offered.includes(wanted) ? wanted : offered[0];
  const lookingStep = lessons?.card?.look ? `${lessons.current} ${lessons.step}` : null;
  // When a lesson step tells the student where to look, open the Logs tab, which lessons assume is visible.
  useEffect(() => {
    if (lookingStep !== null) setChosen('Logs');
  }, [lookingStep]);
  return (
    <section className={chosen ? 'history' : 'history bare'} aria-label={chosen}>
      <div className="above">
        <div className="tabs" role="tablist">
          {offered.map((tab) => (
            <button
              key={tab}
              type="button"
              role="tab"
              aria-selected={tab === chosen}
              onClick={() => setChosen(tab)}
            >
              {tab}
            </button>
          ))}
        </div>
        <WaitingList view={view} mayAct={mayAct} act={act} />
        {children}
      </div>
      {chosen === 'Logs' && <LogView view={view} cluster={cluster} onOpen={onOpen} />}
      {chosen === 'Space and time' && <SpaceTimeView view={view} cluster={cluster} />}
      {chosen === 'Roles' && <RolesView view={view} cluster={cluster} />}
    </section>
  );
}
