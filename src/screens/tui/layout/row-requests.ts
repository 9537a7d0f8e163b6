/** Decides which parts of the screen matter most at the moment, and how many rows each would like. */

import { type GuideLook, hasPanel, type Scene, type ShownName } from '../scene.ts';
import { frameRows } from '../text/frame.ts';
import type { RowRequest } from './layout.ts';

/** The parts of the screen, from top to bottom. The events and the panels that the user opened share `lower`. */
export const parts = ['nodes', 'log', 'keys', 'timeline', 'lower'] as const;

type Request = RowRequest<(typeof parts)[number]>;

/** The heights of a panel that shows a list, such as the events, including its frame. */
const listRows = { min: 3, short: 4, usual: 6, tall: 9 };
const timelineRows = { leadersOnly: 3, usual: 4, tall: 5 };

const panelOfLook: Readonly<Record<GuideLook, ShownName>> = {
  logs: 'log',
  keys: 'keys',
  nodes: 'keys',
  messages: 'messages',
  events: 'events',
};

/** Returns the panel that the user or the lesson is looking at. */
function subjectOf({ view, ui, isGuided, look }: Scene): ShownName {
  const subject = isGuided ? (ui.picked ?? panelOfLook[look ?? 'logs']) : ui.focus;
  return hasPanel(view, subject) ? subject : 'events';
}

/** Returns the panels that want a place in the lower part, most important first. */
export function lowerPanels(scene: Scene): ShownName[] {
  const { view, ui, isGuided } = scene;
  if (ui.entryHistory) return ['history'];
  // A lesson stops time by itself several times a second, which must not open the messages.
  const isStopped = view.speed === 0 && !isGuided;
  const opened = isGuided ? (['events'] as const) : ui.opened;
  const reply = opened[0] === 'client' ? (['client'] as const) : [];
  const wanted = new Set([
    subjectOf(scene),
    ...reply,
    ...(isStopped ? (['messages'] as const) : []),
    ...opened,
  ]);
  return [...wanted].filter((name) => hasPanel(view, name) && !parts.some((part) => part === name));
}

/** Returns the height below which a lower panel does not share the room with a less important one. */
export function rowsNeeded(scene: Scene, name: ShownName): number {
  const { view, ui } = scene;
  if (name === 'links') return frameRows + 1 + view.nodes.length;
  if (name === 'client') {
    const replyRows = ui.transcript.at(-1)?.reply.length ?? 0;
    return Math.min(listRows.tall, listRows.min + Math.max(1, replyRows));
  }
  return name === 'events' && subjectOf(scene) !== name ? listRows.short : listRows.tall;
}

/**
 * Returns the requests for rows, most important first. `nodeRows` are the heights at which all nodes can be shown,
 * smallest first, and `lowerRows` is what all the lower panels need.
 */
export function rowRequests(
  scene: Scene,
  nodeRows: readonly number[],
  lowerRows: number,
): Request[] {
  const { view, ui, isGuided } = scene;
  const subject = subjectOf(scene);
  const tableRows = view.nodes.length + frameRows;
  const [nodesMin = 0, nodesUsual = 0, ...nodesMore] = nodeRows;
  const when = (applies: boolean, ...requests: Request[]) => (applies ? requests : []);
  const isTable = subject === 'log' || subject === 'keys';
  const isListAsked = lowerPanels(scene).some((name) => name === subject || name !== 'events');
  const askedRows = rowsNeeded(scene, lowerPanels(scene)[0] ?? 'events');
  const all: Request[] = [
    ...when(ui.entryHistory !== null, ['lower', listRows.usual, listRows.min]),
    ...(isTable
      ? [[subject, tableRows, listRows.min] as const]
      : when(isListAsked, ['lower', isGuided ? listRows.min : listRows.short])),
    ...when(ui.entryHistory !== null, ['lower', 2 * listRows.usual, listRows.min]),
    // The logs and the keys can show the nodes' roles themselves, so the nodes are not squeezed in beside them.
    ['nodes', nodesMin, isTable ? nodesMin : listRows.min],
    ...when(isListAsked, ['lower', askedRows, listRows.min]),
    ...when(isListAsked || isGuided === true, ['log', tableRows]),
    ...when(isGuided === true, ['log', tableRows + 1]),
    ...when(isListAsked, ['lower', lowerRows, listRows.min]),
    ['lower', isGuided ? listRows.short : listRows.min],
    ['timeline', timelineRows.usual, timelineRows.leadersOnly],
    ['log', tableRows],
    ['lower', listRows.usual, listRows.short],
    ['log', tableRows + 1],
    ['nodes', nodesUsual],
    ['lower', listRows.tall, listRows.short],
    ['timeline', timelineRows.tall],
    ...nodesMore.map((rows): Request => ['nodes', rows]),
  ];
  const hasTimeline = !isGuided && !ui.entryHistory;
  return all.filter(
    ([part]) => (part !== 'log' || hasPanel(view, part)) && (part !== 'timeline' || hasTimeline),
  );
}
