/**
 * The rules by which link intents change the table of faulty links. Pure: engines/cluster/link-faults.ts
 * keeps the table and sends it to the nodes.
 */

import { LetoError, unreachable } from '../../base/index.js';
import type { NodeId } from '../../raft/index.js';
import {
  type FaultyLink,
  findLink,
  isSameFault,
  type LinkFault,
  noFault,
} from '../events/link-fault.js';
import type { LinkIntent } from '../intents/intents.js';
import { checkLinkIntent } from '../intents/link-intent.js';
import { resolveNode } from '../view/node-names.js';
import type { ClusterView } from '../view/view.js';
import { resolveTarget } from './targets.js';

/**
 * Returns all faulty links as they are after the intent.
 * @throws {LetoError} LETO_NO_SUCH_NODE, LETO_BAD_OPTION
 */
export function faultyLinksAfter(view: ClusterView, intent: LinkIntent): FaultyLink[] {
  checkLinkIntent(intent);
  return linksAfter(view, faultChangeFor(view, intent));
}

function linksAfter(
  view: ClusterView,
  changeOf: (link: FaultyLink) => Partial<LinkFault>,
): FaultyLink[] {
  return allLinks(view)
    .map((link) => ({ ...link, ...changeOf(link) }))
    .filter((link) => !isSameFault(link, noFault));
}

/** One property of a link, such as `cut`, with its value. */
export interface LinkSetting {
  readonly type: 'link';
  readonly from: NodeId;
  readonly to: NodeId;
  readonly property: keyof LinkFault;
  readonly value: Partial<LinkFault>;
}

/** Returns what an intent is about to set, as it is before, also where the intent changes nothing. */
export function settingsBefore(view: ClusterView, intent: LinkIntent): LinkSetting[] {
  const changeOf = faultChangeFor(view, intent);
  return allLinks(view).flatMap((link) => {
    const { from, to } = link;
    const properties = Object.keys(changeOf(link)) as (keyof LinkFault)[];
    return properties.map((property) => {
      const value = { [property]: link[property] };
      return { type: 'link', from, to, property, value } as const;
    });
  });
}

/** Returns all faulty links as they are with some settings. Those of nodes that have left do nothing. */
export function faultyLinksWith(view: ClusterView, settings: readonly LinkSetting[]): FaultyLink[] {
  return linksAfter(view, ({ from, to }) => {
    const own = settings.filter((setting) => setting.from === from && setting.to === to);
    return Object.assign({}, ...own.map(({ value }) => value));
  });
}

function allLinks({ nodes, links }: ClusterView): FaultyLink[] {
  const ids = nodes.map(({ id }) => id);
  return ids.flatMap((from) =>
    ids
      .filter((to) => to !== from)
      .map((to) => findLink(links, from, to) ?? { from, to, ...noFault }),
  );
}

/** Returns a function that gives the fault fields of a link that the intent changes. */
function faultChangeFor(
  view: ClusterView,
  intent: LinkIntent,
): (link: FaultyLink) => Partial<LinkFault> {
  switch (intent.type) {
    case 'heal': {
      if (!intent.between) return () => noFault;
      const [from, to] = intent.between;
      return changeBetween(view, { from, to, oneWay: false }, noFault);
    }
    case 'isolate': {
      const [id] = resolveTarget(view, intent);
      return ({ from, to }) => (from === id || to === id ? { cut: true } : {});
    }
    case 'partition': {
      const groupOf = groupLookup(view, intent.groups);
      return ({ from, to }) => ({ cut: groupOf(from) !== groupOf(to) });
    }
    case 'cut':
      return changeBetween(view, intent, { cut: true });
    case 'link': {
      const { drop, delayMs, jitterMs } = intent;
      return changeBetween(view, intent, { drop, delayMs, jitterMs });
    }
    default:
      return unreachable(intent);
  }
}

function changeBetween(
  view: ClusterView,
  {
    from,
    to,
    oneWay,
  }: Pick<Extract<LinkIntent, { readonly type: 'cut' }>, 'from' | 'to' | 'oneWay'>,
  change: Partial<LinkFault>,
): (link: FaultyLink) => Partial<LinkFault> {
  const [a, b] = [resolveNode(view, from), resolveNode(view, to)];
  return (link) => {
    const isForward = link.from === a && link.to === b;
    const isBackward = link.from === b && link.to === a;
    return isForward || (isBackward && !oneWay) ? change : {};
  };
}

/**
 * Returns a function that gives the number of a node's group; -1 for all unlisted nodes.
 * @throws {LetoError} LETO_BAD_OPTION when all nodes are in one group
 */
function groupLookup(
  view: ClusterView,
  groups: readonly (readonly string[])[],
): (id: NodeId) => number {
  const idGroups = groups.map((group) => group.map((name) => resolveNode(view, name)));
  if (idGroups[0]?.length === view.nodes.length) {
    const message = 'all nodes are in one group; use `heal` to restore links that are cut';
    throw new LetoError('LETO_BAD_OPTION', message);
  }
  return (id) => idGroups.findIndex((group) => group.includes(id));
}
