/** The page on a simulated cluster: its timeline goes back to any moment, and a link takes it elsewhere. */

import { type ReactNode, useState, useSyncExternalStore } from 'react';
import { thrownMessage } from '../../../base/index.js';
import { ClusterPage } from '../cluster-page.js';
import { LessonPanel } from '../lesson/lesson-panel.js';
import { LessonPicker } from '../lesson/lesson-picker.js';
import type { SimulatedWorld } from '../sources/simulated-world.js';
import { useRecording } from '../sources/use-recording.js';
import { linkToShare } from '../sources/world-link.js';
import { Playing } from '../time/playing.js';
import { Timeline } from '../time/timeline.js';
import { Problem } from './problem.js';

interface SimulatedPageProps {
  readonly world: SimulatedWorld;
  /** Why the world is not the one that the address asks for. Null when it is. */
  readonly problem: string | null;
}

/** The world waits while a recording is shown in its place. */
export function SimulatedPage({ world, problem: firstProblem }: SimulatedPageProps): ReactNode {
  const { recorded, problem, leave, showProblem, closeProblem } = useRecording(firstProblem);
  return (
    <>
      {problem && <Problem text={problem} onClose={closeProblem} />}
      {recorded ? (
        <Playing world={recorded} leaveText="Back to the simulation" onLeave={leave} />
      ) : (
        <Simulation world={world} onProblem={showProblem} />
      )}
    </>
  );
}

interface SimulationProps {
  readonly world: SimulatedWorld;
  readonly onProblem: (text: string) => void;
}

function Simulation({ world, onProblem }: SimulationProps): ReactNode {
  const { view, mayAct } = useSyncExternalStore(world.subscribe, world.state);
  if (!view) return null;
  const { branch, branches, isPast, isTaught, sought } = world;
  const timeline = (
    <Timeline
      positionMs={sought?.untilMs ?? world.nowMs()}
      durationMs={branch.world.nowMs}
      startDateMs={0}
      events={branch.world.view.events}
      onSeek={(ms) => world.seek(ms)}
      format={secondsText}
    >
      <b className="live">simulated</b>
      {sought && <progress aria-label="Replayed" value={sought.reachedMs} max={sought.untilMs} />}
      {branches.length > 1 && (
        <select
          aria-label="Branch"
          value={branches.indexOf(branch)}
          onChange={({ currentTarget }) => {
            const chosen = branches[Number(currentTarget.value)];
            if (chosen) world.show(chosen);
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
            <button type="button" className="primary" onClick={() => world.goOn()}>
              Continue from here
            </button>
          )}
          <button type="button" onClick={() => world.show(branch)}>
            Back to the end
          </button>
        </>
      )}
      <CopyLink world={world} onProblem={onProblem} />
      <LessonPicker world={world} />
    </Timeline>
  );
  return (
    <ClusterPage
      world={world}
      view={view}
      mayAct={mayAct}
      timeline={timeline}
      onGoBack={world.seek}
      lesson={<LessonPanel world={world} />}
      newWorld={world.isUntouched && !isPast ? world : undefined}
    />
  );
}

function secondsText(ms: number): string {
  return `${(ms / 1000).toFixed(2)} s`;
}

/** How long to say that the link was copied. Then another moment can be. */
const copiedMs = 2000;

function CopyLink({ world, onProblem }: SimulationProps): ReactNode {
  const [isCopied, setCopied] = useState(false);
  const copy = () => {
    try {
      // The address itself changes too, for browsers that give no access to the clipboard.
      history.replaceState(null, '', linkToShare(world.recipe));
    } catch (error) {
      onProblem(`No link was copied: ${thrownMessage(error)}. Go back to an earlier moment.`);
      return;
    }
    void navigator.clipboard?.writeText(location.href).then(() => {
      setCopied(true);
      setTimeout(() => setCopied(false), copiedMs);
    });
  };
  return (
    <button type="button" title="A link to this moment" onClick={copy}>
      {isCopied ? 'Copied' : 'Copy link'}
    </button>
  );
}
