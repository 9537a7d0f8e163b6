/**
 * What has come of all that happened: the logs side by side, the space-time diagram, or the roles over time. While
 * time stands still also what comes next.
 */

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
  readonly world: ShownCluster;
  /** Called with the index of an entry whose biography is wanted. */
  readonly onOpen: (index: number) => void;
  readonly mayAct: boolean;
  readonly act: (intent: Intent) => void;
  /** Stands beside the tabs. */
  readonly children: ReactNode;
}

const tabs = ['Logs', 'Space and time', 'Roles'] as const;
type Tab = (typeof tabs)[number];

/** The figures are drawn from the events that nodes report, and the roles to scale, which needs time to pass. */
const needs: Readonly<Record<Tab, readonly Capability[]>> = {
  Logs: ['log'],
  'Space and time': ['messages'],
  Roles: ['messages', 'clock'],
};

export function History(props: HistoryProps): ReactNode {
  const { view, world, onOpen, mayAct, act, children } = props;
  const [wanted, setChosen] = useState<Tab>('Logs');
  const { lessons } = world.state();
  const offered = tabs.filter((tab) => needs[tab].every((need) => isSupported(view, need)));
  const chosen = offered.includes(wanted) ? wanted : offered[0];
  const lookingStep = lessons?.card?.look ? `${lessons.current} ${lessons.step}` : null;
  // A step that says where to look was written for the page as it opens.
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
      {chosen === 'Logs' && <LogView view={view} world={world} onOpen={onOpen} />}
      {chosen === 'Space and time' && <SpaceTimeView view={view} world={world} />}
      {chosen === 'Roles' && <RolesView view={view} world={world} />}
    </section>
  );
}
