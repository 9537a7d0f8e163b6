/** What the main screen is given. It passes the same on to its panels, with the view of the moment that it shows. */

import type { ReactNode } from 'react';
import type { ClusterView } from '../../../core/control/index.ts';
import type { ShownCluster, TeachingCluster } from './sources/shown-cluster.ts';
import type { TimelineProps } from './time/timeline.tsx';

export interface ClusterProps {
  readonly cluster: ShownCluster;
  readonly view: ClusterView;
  readonly mayAct: boolean;
  /** True on the page of a view-only address, which can never act. */
  readonly isViewer?: boolean;
  readonly timeline: TimelineProps | null;
  /** Rewinds to a point in time. Must be a stable reference, or the event list re-renders on every change. */
  readonly onGoBack: (dateMs: number) => void;
  /** The cluster that is running, also while its past is shown. It gives the lessons, and takes the background writes. */
  readonly present?: ShownCluster & TeachingCluster;
  /** Returns to the present. Set only while the past is shown, which no lesson step is about. */
  readonly onReturn?: (() => void) | undefined;
  /** True until the user first acts on a simulated cluster, which shows the welcome meanwhile. */
  readonly isNew?: boolean;
  /** Further buttons, shown with the details. */
  readonly children?: ReactNode;
}
