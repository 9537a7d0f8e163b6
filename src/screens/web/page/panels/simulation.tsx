/** The page for a simulated cluster, with a timeline that rewinds to any time and a button that copies a link. */

import { type ReactNode, useEffect, useSyncExternalStore } from 'react';
import { ClusterPage } from '../cluster-page.tsx';
import { Playing } from '../recorded-page.tsx';
import { fragmentOf, keepAddress } from '../sources/address-keeper.ts';
import type { SimulatedCluster } from '../sources/simulated-cluster.ts';
import { useRecording } from '../sources/use-recording.ts';
import { useShownFragment } from '../sources/use-shown-fragment.ts';
import type { TimelineProps } from '../time/timeline.tsx';
import { CopyLink } from './copy-link.tsx';
import { Problem } from './problem.tsx';

interface SimulatedPageProps {
  readonly cluster: SimulatedCluster;
  /** Why the simulation in the URL could not be opened as requested, or null. */
  readonly problem: string | null;
}

/** Shows the simulated cluster. If the user drops a recording file on the page, pauses it and plays that instead. */
export function SimulatedPage({ cluster, problem: firstProblem }: SimulatedPageProps): ReactNode {
  const { recorded, problem, leave, setProblem } = useRecording(firstProblem);
  return (
    <>
      {problem && <Problem text={problem} onClose={() => setProblem(null)} />}
      {recorded ? (
        <Playing cluster={recorded} leaveText="Back to the simulation" onLeave={leave} />
      ) : (
        <Simulation cluster={cluster} onProblem={setProblem} />
      )}
    </>
  );
}

interface SimulationProps {
  readonly cluster: SimulatedCluster;
  readonly onProblem: (text: string) => void;
}

function Simulation({ cluster, onProblem }: SimulationProps): ReactNode {
  const { view, mayAct } = useSyncExternalStore(cluster.subscribe, cluster.state);
  useEffect(() => keepAddress(cluster, onProblem), [cluster, onProblem]);
  useShownFragment(() => fragmentOf(cluster));
  if (!view) return null;
  const { branch, isPast, sought } = cluster;
  const timeline: TimelineProps = {
    positionMs: sought?.untilMs ?? cluster.nowMs(),
    durationMs: branch.world.nowMs,
    startDateMs: 0,
    whole: { run: branch, view: branch.world.view, dateMs: branch.world.nowMs },
    kind: 'simulated',
    onSeek: cluster.seek,
    format: secondsText,
    children: <BranchControls cluster={cluster} />,
  };
  return (
    <ClusterPage
      {...{ cluster, view, mayAct, timeline }}
      onGoBack={cluster.seek}
      present={cluster}
      onReturn={isPast ? () => cluster.show(branch) : undefined}
      isNew={cluster.isUntouched && !isPast}
    >
      <CopyLink
        verb="world"
        title={
          cluster.bookmark ? 'A link to this step, with your predictions' : 'A link to this moment'
        }
        fragment={() => fragmentOf(cluster)}
        onProblem={onProblem}
      />
    </ClusterPage>
  );
}

function BranchControls({ cluster }: Pick<SimulationProps, 'cluster'>): ReactNode {
  const { branch, branches, isPast, isTaught, sought } = cluster;
  return (
    <>
      {sought && <progress aria-label="Replayed" value={sought.reachedMs} max={sought.untilMs} />}
      {branches.length > 1 && (
        <select
          aria-label="Branch"
          value={branches.indexOf(branch)}
          onChange={({ currentTarget }) => {
            const chosen = branches[Number(currentTarget.value)];
            if (chosen) cluster.show(chosen);
          }}
        >
          {branches.map(({ fromMs }, at) => (
            <option key={String(at)} value={at}>
              {at === 0 ? 'First branch' : `Branch ${at + 1}, from ${(fromMs / 1000).toFixed(1)} s`}
            </option>
          ))}
        </select>
      )}
      {isPast && (
        <>
          {!isTaught && (
            <button type="button" className="primary" onClick={() => cluster.continueFromHere()}>
              Continue from here
            </button>
          )}
          <button type="button" onClick={() => cluster.show(branch)}>
            Back to the end
          </button>
        </>
      )}
    </>
  );
}

function secondsText(ms: number): string {
  return `${(ms / 1000).toFixed(2)} s`;
}
