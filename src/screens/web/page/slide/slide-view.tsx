/** The picture of a lesson step: the stage or the logs, and a caption. */

import type { ComponentProps, ReactNode } from 'react';
import { commandsIn, logGrid, type Slide } from '../../../picture/index.js';
import { useEntryCommands } from '../panels/log-view.js';
import type { ShownCluster } from '../sources/shown-cluster.js';
import { chooseLines, requestsOf } from '../stage/client-lines.js';
import { NodeStage } from '../stage/node-stage.js';
import { ClientReply } from '../stage/stage-client.js';
import { LogFigure } from './log-figure.js';

/** Commands are fetched for this many of the latest entries, which is more than a slide shows. */
const commandRoom = { narrow: 24, wide: 24 };
const requestsShownMax = 2;

interface SlideViewProps extends ComponentProps<typeof NodeStage> {
  readonly slide: Slide;
  readonly cluster: ShownCluster;
}

export function SlideView({ cluster, ...stage }: SlideViewProps): ReactNode {
  const { view, slide } = stage;
  const isStage = slide.subject === 'stage';
  useEntryCommands(cluster, logGrid(view, commandRoom, null));
  const labels = slide.labels.filter(({ entries }) => !(entries && slide.shows('logs')));
  const captions = labels.filter(({ node }) => node === null);
  return (
    <figure className="slide" data-subject={slide.subject}>
      {isStage && <NodeStage {...stage} slide={{ ...slide, labels }} />}
      {slide.shows('logs') && (
        <LogFigure {...{ view, slide }} commandOf={commandsIn(view, cluster.commands)} />
      )}
      <figcaption data-client={slide.shows('client')}>
        {!isStage && slide.shows('client') && <Requests {...stage} />}
        {captions.map(({ text }) => (
          <b key={text} className="slide-label">
            {text}
          </b>
        ))}
      </figcaption>
    </figure>
  );
}

function Requests({ view, slide }: Pick<SlideViewProps, 'view' | 'slide'>): ReactNode {
  const lines = chooseLines(requestsOf(view), requestsShownMax);
  const current = lines.filter(slide.isCurrent);
  return (current.length === 0 && slide.isClientPointed ? lines.slice(-1) : current).map((line) => (
    <p key={line.name} className="request" data-pointed={slide.isClientPointed}>
      <b>client</b> <code>{line.command}</code> → {line.node} <ClientReply {...line} />
    </p>
  ));
}
