/** The page header: the leader, whether clients are served, active faults, and the speed controls. */

import type { ReactNode } from 'react';
import {
  armedFaultTexts,
  type ClusterView,
  type DirectAction,
  defaultClusterName,
  describeLeader,
  isSupported,
  serviceOf,
  toStatus,
} from '../../../../core/control/index.js';
import { termColour } from '../../../picture/index.js';
import { TimeControls } from '../time/time-controls.js';

interface HeaderProps {
  readonly view: ClusterView;
  readonly nowMs: number;
  readonly press: (action: DirectAction) => void;
  readonly mayAct: boolean;
  /** True while a lesson, rather than the user, is advancing the cluster's clock. */
  readonly isPlayed: boolean;
  readonly children: ReactNode;
}

export function Header(props: HeaderProps): ReactNode {
  const { view, nowMs, press, mayAct, isPlayed, children } = props;
  const status = toStatus(view, nowMs);
  // Pass speed 1, so that a clock stopped by the user is not shown as an outage. The speed controls already show it.
  const { isServing, text } = serviceOf({ ...status, speed: 1 }, view);
  const [leader = '', ...others] = describeLeader(status, view).split('; ');
  return (
    <header>
      <h1>
        {isSupported(view, 'raft') ? 'Raft' : 'Redis'}{' '}
        {view.cluster !== defaultClusterName && <small>{view.cluster}</small>}
      </h1>
      <div className="state">
        <p className="leader" data-term={termColour(status.term)} role="status">
          <strong>{leader}</strong>
          <span className={isServing ? 'service' : 'service alert'}>{text}</span>
        </p>
        {others.map((other) => (
          <p key={other} className="claim">
            {other}
          </p>
        ))}
        {armedFaultTexts(view, nowMs).map((fault) => (
          <p key={fault} className="fault">
            {fault}
          </p>
        ))}
      </div>
      {isSupported(view, 'speed') && (
        <TimeControls speed={view.speed} press={press} mayAct={mayAct} isPlayed={isPlayed} />
      )}
      <div className="views">{children}</div>
      {view.faults.harm !== undefined && (
        <p className="harm" role="alert">
          {view.faults.harm}
        </p>
      )}
    </header>
  );
}
