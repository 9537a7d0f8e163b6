/** Translates user actions such as `cut` and `partition` into faults on the network links between nodes. */

import { badOption, unreachable } from '../../base/index.ts';
import type { NodeId } from '../../raft/index.ts';
import {
  type FaultyLink,
  findLink,
  isSameFault,
  type LinkFault,
  noFault,
} from '../events/link-fault.ts';
import { checkLinkIntent } from '../intents/check-intent.ts';
import type { LinkIntent } from '../intents/intents.ts';
import { resolveNode } from '../view/node-names.ts';
import type { ClusterView } from '../view/view.ts';
import { resolveTarget } from './targets.ts';

/** One fault property, such as `cut`, with its value on the network link from one node to another. */
export interface LinkSetting {
  readonly type: 'link';
  readonly from: NodeId;
  readonly to: NodeId;
  readonly property: keyof LinkFault;
  readonly value: Partial<LinkFault>;
}

/**
 * Returns the link fault properties that a user action such as `partition` sets, even those whose value stays the same.
 * @throws {LetoError} LETO_NO_SUCH_NODE, LETO_BAD_OPTION
 */
export function linkSettingsOf(view: ClusterView, intent: LinkIntent): LinkSetting[] {
  checkLinkIntent(intent);
  const changeOf = faultChangeFor(view, intent);
  return allLinks(view).flatMap((link) => {
    const { from, to } = link;
    const change = changeOf(link);
    return (Object.keys(change) as (keyof LinkFault)[]).map((property): LinkSetting => {
      return { type: 'link', from, to, property, value: { [property]: change[property] } };
    });
  });
}

/** Returns a copy of `setting` with the value that its link currently has for that property. */
export function currentSetting({ links }: ClusterView, setting: LinkSetting): LinkSetting {
  const { from, to, property } = setting;
  return { ...setting, value: { [property]: (findLink(links, from, to) ?? noFault)[property] } };
}

/** Returns the network links that have a fault once `settings` are applied. Ignores links of removed nodes. */
export function faultyLinksWith(view: ClusterView, settings: readonly LinkSetting[]): FaultyLink[] {
  const links = allLinks(view).map((link): FaultyLink => {
    const own = settings.filter(({ from, to }) => from === link.from && to === link.to);
    return Object.assign({}, link, ...own.map(({ value }) => value));
  });
  return links.filter((link) => !isSameFault(link, noFault));
}

function allLinks({ nodes, links }: ClusterView): FaultyLink[] {
  const ids = nodes.map(({ id }) => id);
  return ids.flatMap((from) =>
    ids
      .filter((to) => to !== from)
      .map((to) => findLink(links, from, to) ?? { from, to, ...noFault }),
  );
}

/** Returns a function that maps each network link to the fault settings that the user's action gives it. */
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
  { from, to, oneWay }: { from: string; to: string; oneWay: boolean },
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
 * Returns a function that maps a node to its side of a network partition: its index in `groups`, or -1 if unlisted.
 * @throws {LetoError} LETO_BAD_OPTION when all nodes are in one group
 */
function groupLookup(
  view: ClusterView,
  groups: readonly (readonly string[])[],
): (id: NodeId) => number {
  const idGroups = groups.map((group) => group.map((name) => resolveNode(view, name)));
  if (idGroups[0]?.length === view.nodes.length) {
    throw badOption('all nodes are in one group; use `heal` to restore links that are cut');
  }
  return (id) => idGroups.findIndex((group) => group.includes(id));
}
