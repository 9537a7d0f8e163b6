/** Draws the client below the circle of nodes: its latest requests and replies, and an arrow to each node it asked. */

import { type ReactNode, useEffect, useState } from 'react';
import { type ClusterView, isSupported, type RequestNote } from '../../../../core/control/index.js';
import { chooseLines, requestsOf, type ShownRequest } from './client-lines.js';
import { type Box, grown, sharesIn, towards } from './geometry.js';
import type { StageLayout } from './stage-layout.js';
import { ArrowHead } from './stage-links.js';

/** The delay before a repeated client request is drawn as pending, to avoid flicker. Ignored while time is stopped. */
const patienceMs = 900;

interface StageClientProps {
  readonly view: ClusterView;
  readonly layout: StageLayout;
}

export function StageClient({ view, layout }: StageClientProps): ReactNode {
  const all = requestsOf(view);
  const isRepeating = ({ state, isRepeat }: ShownRequest) => state === 'waiting' && isRepeat;
  const isStuck = useLasting(all.find(isRepeating)?.name ?? null);
  const requests = view.speed === 0 || isStuck ? all : all.filter((line) => !isRepeating(line));
  const lines = chooseLines(requests, layout.clientLines, !isSupported(view, 'guarantees'));
  const waitingCount = view.nodes.reduce(
    (sum, node) => sum + (node.requests?.waitingCount ?? 0),
    0,
  );
  const shownCount = lines.filter(({ state }) => state === 'waiting').length;
  const latestOrder = Math.max(...lines.map(({ order }) => order));
  const isCurrent = ({ state, order }: ShownRequest) =>
    state === 'waiting' || order === latestOrder;
  const arrows = new Map(lines.filter(isCurrent).map((line) => [line.node, line]));
  const { size, client } = layout;
  return (
    <>
      <svg className="client-arrows" width={size.width} height={size.height} aria-hidden="true">
        {[...arrows.values()].map(({ name, node, state }) => (
          <ClientArrow key={name} layout={layout} node={node} state={state} />
        ))}
      </svg>
      <section
        className="client"
        aria-label="Client"
        style={{ top: client.y - client.height / 2, maxWidth: client.width }}
      >
        <div className="client-name">
          <b>client</b>
          {shownCount > 0 && waitingCount > shownCount && <small>{waitingCount} waiting</small>}
        </div>
        {lines.length > 0 && (
          <ol>
            {lines.map((line) => (
              <li key={line.name} className={isCurrent(line) ? undefined : 'earlier'}>
                <code title={line.command}>{line.command}</code>
                <span>→ {line.node}</span>
                <ClientReply {...line} />
              </li>
            ))}
          </ol>
        )}
      </section>
    </>
  );
}

export function ClientReply({ state, reply }: Pick<RequestNote, 'state' | 'reply'>): ReactNode {
  return (
    <span className="client-reply" data-state={state} title={reply}>
      {state === 'waiting' ? 'waiting…' : reply}
    </span>
  );
}

/** Returns true once the same client request, identified by `name`, has been pending for `patienceMs`. */
function useLasting(name: string | null): boolean {
  const [lasting, setLasting] = useState<string | null>(null);
  useEffect(() => {
    if (name === null) return;
    const timer = setTimeout(() => setLasting(name), patienceMs);
    return () => clearTimeout(timer);
  }, [name]);
  return name !== null && lasting === name;
}

interface ClientArrowProps extends Pick<ShownRequest, 'node' | 'state'> {
  readonly layout: StageLayout;
}

/** Draws an arrow from the client to a node, reversed once the node replies. It curves around nodes and labels. */
function ClientArrow({ layout, node, state }: ClientArrowProps): ReactNode {
  const { client, places, labels, middle, reach, em } = layout;
  const place = places.get(node);
  if (!place) return null;
  const start = { x: client.x, y: client.y - client.height / 2 - 2 };
  const others = [...places.values()].filter((other) => other !== place);
  const obstacles = [
    ...others.map((other): Box => grown({ ...other, width: 0, height: 0 }, reach)),
    ...labels.values(),
  ];
  const isClear = obstacles.every((box) => !sharesIn({ from: start, to: place }, box));
  const bend = isClear ? towards(start, place, em) : middle;
  const end = towards(place, bend, reach + 4);
  const isWaiting = state === 'waiting';
  // End the line inside the arrowhead, so that it does not blunt the tip.
  const from = isWaiting ? start : towards(start, bend, em / 2);
  const to = isWaiting ? towards(end, bend, em / 2) : end;
  return (
    <g className="client-arrow" data-state={state}>
      <path d={`M${from.x} ${from.y} Q${bend.x} ${bend.y} ${to.x} ${to.y}`} />
      <ArrowHead line={{ from: bend, to: isWaiting ? end : start }} size={0.8 * em} />
    </g>
  );
}
