/** One cluster on the page: it arranges the parts, and joins clicks and keys to the world that is shown. */

import type { ReactNode } from 'react';
import { type ClusterView, keyTip } from '../../control/index.js';
import { asReplayed } from '../../picture/index.js';
import { useControls } from './input/use-controls.js';
import { BiographyPanel } from './panels/biography-panel.js';
import { Header } from './panels/header.js';
import { Help } from './panels/help.js';
import { History } from './panels/history.js';
import { Narration } from './panels/narration.js';
import { NodePanel } from './panels/node-panel.js';
import type { ShownWorld } from './sources/shown-world.js';
import { NodeStage } from './stage/node-stage.js';

interface ClusterProps {
  readonly world: ShownWorld;
  readonly view: ClusterView;
  readonly mayAct: boolean;
  readonly timeline: ReactNode;
  /** Shows the moment of a date. It must stay the same function, or the whole story is drawn at each change. */
  readonly onGoBack: (dateMs: number) => void;
  /** The lesson beside the stage. */
  readonly lesson?: ReactNode;
}

export function ClusterPage(props: ClusterProps): ReactNode {
  const { world, view, mayAct, timeline, onGoBack, lesson } = props;
  const { chosen, set, act, actOn, actOnNode, press } = useControls(world, view, mayAct);
  const { node, entry, isHelpOpen, isWriting, note } = chosen;
  const isRecorded = world.state().playback !== null;
  return (
    <main className="cluster">
      <Header
        view={isRecorded ? asReplayed(view) : view}
        nowMs={world.nowMs()}
        press={press}
        mayAct={mayAct}
      >
        {mayAct && <WriteButton isWriting={isWriting} onChange={set.isWriting} />}
        <button
          type="button"
          title={keyTip('help', 'cluster')}
          onClick={() => set.isHelpOpen(true)}
        >
          ?
        </button>
      </Header>
      {lesson}
      <NodeStage
        view={view}
        selected={node?.id ?? null}
        onSelect={set.node}
        mayAct={mayAct}
        act={act}
        timersRun={world.state().timersRun}
      />
      <aside>
        {node && (
          <NodePanel
            view={view}
            node={node}
            world={world}
            mayAct={mayAct}
            act={actOnNode}
            press={press}
            actOn={actOn}
          />
        )}
        <Story
          view={view}
          world={world}
          entry={entry}
          onClose={() => set.entry(null)}
          onGoBack={onGoBack}
        />
      </aside>
      <History view={view} world={world} onOpen={set.entry} mayAct={mayAct} act={act}>
        <p className={note?.isFailure ? 'note failure' : 'note'} role="status">
          {note?.text ??
            (mayAct ? 'Drag a line between nodes to partition them.' : 'Click a node.')}
        </p>
      </History>
      {timeline}
      {isHelpOpen && <Help isReplay={isRecorded} onClose={() => set.isHelpOpen(false)} />}
    </main>
  );
}

interface WriteButtonProps {
  readonly isWriting: boolean;
  readonly onChange: (isWriting: boolean) => void;
}

function WriteButton({ isWriting, onChange }: WriteButtonProps): ReactNode {
  return (
    <button
      type="button"
      aria-pressed={isWriting}
      title={keyTip('backgroundWrites', 'cluster')}
      onClick={() => onChange(!isWriting)}
    >
      Write
    </button>
  );
}

interface StoryProps extends Pick<ClusterProps, 'view' | 'world' | 'onGoBack'> {
  /** The index of the entry whose biography is told. Null for the story of the cluster. */
  readonly entry: number | null;
  readonly onClose: () => void;
}

function Story({ view, world, entry, onClose, onGoBack }: StoryProps): ReactNode {
  if (entry !== null) return <BiographyPanel world={world} index={entry} onClose={onClose} />;
  return (
    <Narration
      events={view.events}
      timeText={world.timeText}
      foretold={world.state().foretold}
      onForetell={world.state().mayAct ? world.foretell : undefined}
      onGoBack={onGoBack}
    />
  );
}
