/** Draws the client: its latest requests and replies, an arrow to each node that it asked, and what travels there. */

import { type ReactNode, useEffect, useRef, useState } from 'react';
import { type ClusterView, isSupported, type RequestNote } from '../../../../core/control/index.ts';
import type { Slide } from '../../../picture/index.ts';
import { type Point, shifted, towards } from '../motion/geometry.ts';
import { requestsOf, type ShownRequest } from '../motion/requests.ts';
import type { Transition } from '../motion/transition.ts';
import { Traveller } from '../motion/traveller.tsx';
import { latestLines, slideLines } from './client-lines.ts';
import { isDead } from './is-dead.ts';
import { clientWayTo, type StageLayout } from './stage-layout.ts';
import { ArrowHead } from './stage-links.tsx';

/** The delay before a repeated client request is drawn as pending, to avoid flicker. Ignored while time is stopped. */
const patienceMs = 900;

interface ClientProps {
  readonly view: ClusterView;
  readonly slide: Slide;
  readonly transition: Transition | null;
}

export function StageClient(props: ClientProps & { readonly layout: StageLayout }): ReactNode {
  const { view, slide, transition, layout } = props;
  const shown = useLines(view, slide);
  const current = shown.lines.filter((line) => shown.isCurrent(line) && !isDead(view, line.node));
  const arrows = new Map(current.map((line) => [line.node, line]));
  const { x, y, width, height } = layout.client;
  const request = transition?.request;
  return (
    <>
      {[...arrows.values()].flatMap(({ name, node, state: latest }) => {
        const state = request?.name === name ? request.state : latest;
        const way = clientWayTo(layout, node);
        const [from, to, bend] = way;
        // A lesson keeps the request's arrow beside that of the reply.
        if (slide.shows('dashboard') || state === 'waiting' || !from || !to || bend)
          return <ClientArrow key={node} {...{ layout, way, state }} />;
        return (['waiting', state] as const).map((one, at) => {
          const lane = shifted({ from, to }, (at - 0.5) * layout.em);
          const own = { layout, way: [lane.from, lane.to], state: one };
          return <ClientArrow key={`${node} ${one}`} {...own} />;
        });
      })}
      <div
        className={layout.isUpright ? 'client-place below' : 'client-place beside'}
        style={{ left: x, top: y, width, height }}
      >
        <Client {...shown} view={view} isPointed={slide.isClientPointed} />
      </div>
      <TravellingRequest transition={transition} way={(node) => clientWayTo(layout, node)} />
    </>
  );
}

interface ShownLines {
  readonly lines: readonly ShownRequest[];
  readonly isCurrent: (line: ShownRequest) => boolean;
}

/** Returns the requests to show, and which of them are news. */
export function useLines(view: ClusterView, slide: Slide): ShownLines {
  const all = requestsOf(view);
  const isRepeating = ({ state, isRepeat }: ShownRequest) => state === 'waiting' && isRepeat;
  const isStuck = useLasting(all.find(isRepeating)?.name ?? null);
  const hasRestarted = useAnsweredBeforeRestart(view, all);
  if (!slide.shows('dashboard'))
    return { lines: slideLines(view, slide), isCurrent: slide.isCurrent };
  const requests = view.speed === 0 || isStuck ? all : all.filter((line) => !isRepeating(line));
  const lines = latestLines(view, requests, hasRestarted);
  const latestOrder = Math.max(...lines.map(({ order }) => order));
  const isCurrent = ({ state, order }: ShownRequest) =>
    state === 'waiting' || order === latestOrder;
  return { lines, isCurrent };
}

/** An OK that left the picture when its node died must not return with the node, or it would look like a new reply. */
function useAnsweredBeforeRestart(view: ClusterView, requests: readonly ShownRequest[]) {
  const startOf = (node: string) => view.nodes.find(({ id }) => id === node)?.startedAtMs ?? 0;
  const starts = useRef(new Map<string, number>());
  starts.current = new Map(
    requests
      .filter(({ state }) => state === 'done' && isSupported(view, 'guarantees'))
      .map(({ name, node }) => [name, starts.current.get(name) ?? startOf(node)]),
  );
  return ({ name, node }: ShownRequest) => startOf(node) > (starts.current.get(name) ?? Infinity);
}

interface ClientLinesProps extends ShownLines {
  readonly view: ClusterView;
  readonly isPointed: boolean;
}

export function Client({ view, lines, isCurrent, isPointed }: ClientLinesProps): ReactNode {
  const waitingCount = view.nodes.reduce(
    (sum, node) => sum + (node.requests?.waitingCount ?? 0),
    0,
  );
  const shownCount = lines.filter(({ state }) => state === 'waiting').length;
  const hasMore = shownCount > 0 && waitingCount > lines.length + 1;
  return (
    <section className="client" aria-label="Client" data-pointed={isPointed}>
      <p className="client-name">client {hasMore && <small>{waitingCount} waiting</small>}</p>
      <ol>
        {lines.map((line) => (
          <li
            key={line.name}
            data-wrong={line.isWrong}
            className={isCurrent(line) ? undefined : 'earlier'}
          >
            <code title={line.command}>{line.command}</code>{' '}
            <span className="client-node">{line.node}:</span> <ClientReply {...line} />
          </li>
        ))}
      </ol>
    </section>
  );
}

interface TravellingRequestProps {
  readonly transition: Transition | null;
  /** Returns the way from the client to a node. */
  readonly way: (node: string, picture: Element) => readonly Point[];
}

export function TravellingRequest({ transition, way }: TravellingRequestProps): ReactNode {
  if (!transition?.request) return null;
  const { name, node, state, command } = transition.request;
  const isReply = state !== 'waiting';
  return (
    <Traveller
      key={`${name} ${state}`}
      durationMs={transition.durationMs}
      way={(picture) => (isReply ? way(node, picture).toReversed() : way(node, picture))}
    >
      {isReply ? (
        <ClientReply {...transition.request} />
      ) : (
        <code className="request">{command}</code>
      )}
    </Traveller>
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

interface ClientArrowProps extends Pick<ShownRequest, 'state'> {
  readonly layout: StageLayout;
  readonly way: readonly Point[];
}

/** Draws an arrow from the client to a node, reversed once the node replies. It clears a gap in a wall that it passes. */
function ClientArrow({ layout: { size, em }, way, state }: ClientArrowProps): ReactNode {
  const [to, from, ...rest] = state === 'waiting' ? [...way].reverse() : way;
  if (!to || !from) return null;
  // End the line inside the arrowhead, so that it does not blunt the tip.
  const points = [towards(to, from, em / 2), from, ...rest].map(({ x, y }) => [x, y]).join(' ');
  return (
    <svg className="client-arrow" data-state={state} {...size} aria-hidden="true">
      <polyline className="clearing" pathLength={1} points={points} />
      <polyline points={points} />
      <ArrowHead line={{ from, to }} size={0.8 * em} />
    </svg>
  );
}
