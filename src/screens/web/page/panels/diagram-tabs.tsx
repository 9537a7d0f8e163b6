/** The tabs that put the space-time diagram or the timeline of roles in the place of the logs. */

import { type ReactNode, useEffect, useState } from 'react';
import { type Capability, type ClusterView, isSupported } from '../../../../core/control/index.ts';
import { scrolledByKeys } from '../input/scrolled-by-keys.ts';
import type { ShownCluster } from '../sources/shown-cluster.ts';
import { RolesView, SpaceTimeView } from './figure-views.tsx';

const names = ['Logs', 'Space and time', 'Roles'] as const;
type Tab = (typeof names)[number];

/** The features that a cluster must support for each tab to be offered. Both diagrams are drawn from node events. */
const needs: Readonly<Record<Tab, readonly Capability[]>> = {
  Logs: ['log'],
  'Space and time': ['messages'],
  Roles: ['messages', 'clock'],
};

/** Returns the tabs, and the chosen diagram. That is null if the logs are chosen, or the tabs are not shown. */
export function useDiagram(
  view: ClusterView,
  cluster: ShownCluster,
  hasTabs: boolean,
  dateMs = cluster.dateMs(),
) {
  const [wanted, setWanted] = useState<Tab>('Logs');
  const { lessons } = cluster.state();
  const offered = names.filter((tab) => needs[tab].every((need) => isSupported(view, need)));
  const chosen = hasTabs && offered.includes(wanted) ? wanted : 'Logs';
  const lookingStep = lessons?.card?.look ? `${lessons.current} ${lessons.step}` : null;
  // When a lesson step tells the student where to look, return to the logs, which lessons assume are visible.
  useEffect(() => {
    if (lookingStep !== null) setWanted('Logs');
  }, [lookingStep]);
  const tabs: ReactNode = offered.length > 1 && (
    <div className="tabs" role="tablist">
      {offered.map((tab) => (
        <button
          key={tab}
          type="button"
          role="tab"
          aria-selected={tab === chosen}
          onClick={() => setWanted(tab)}
        >
          {tab}
        </button>
      ))}
    </div>
  );
  const View = chosen === 'Roles' ? RolesView : SpaceTimeView;
  const diagram: ReactNode =
    chosen === 'Logs' ? null : (
      <section className="diagram" aria-label={chosen} {...scrolledByKeys}>
        <View {...{ view, cluster, dateMs }} />
      </section>
    );
  return { tabs, diagram };
}
