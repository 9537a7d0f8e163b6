/**
 * The faults of a link between two nodes, and their descriptions. node/transport/faults.ts injects the faults, and
 * planner/link-changes.ts works out how an intent changes them.
 */

import type { NodeId } from '../../raft/index.ts';

/** The fault of the link from one node to another. The sender's transport applies it. */
export interface LinkFault {
  /** True while every message is lost. The connection stays open, so neither end notices. */
  readonly cut: boolean;
  /** The fraction of messages that are lost, from 0 to 1. */
  readonly drop: number;
  /** How long each message takes at least, in virtual milliseconds. */
  readonly delayMs: number;
  /** The maximum random delay added to `delayMs`, so that messages may overtake each other. */
  readonly jitterMs: number;
}

/** The link from one node to another, with its fault. */
export interface FaultyLink extends LinkFault {
  readonly from: NodeId;
  readonly to: NodeId;
}

/** A change to the fault injected on a link between two nodes. Unless `oneWay`, it applies in both directions. */
export interface LinkChange extends FaultyLink {
  readonly oneWay: boolean;
}

export const noFault: LinkFault = { cut: false, drop: 0, delayMs: 0, jitterMs: 0 };

export function isSameFault(a: LinkFault, b: LinkFault): boolean {
  const areSameDelays = a.delayMs === b.delayMs && a.jitterMs === b.jitterMs;
  return a.cut === b.cut && a.drop === b.drop && areSameDelays;
}

/** Returns a sentence about a link and its fault, as in "the link from n1 to n2 is cut". */
export function describeLink(
  link: { readonly from?: string | number; readonly to?: string | number } & Partial<
    Omit<LinkChange, 'from' | 'to'>
  >,
): string {
  const { from, to, oneWay } = link;
  const ends = oneWay ? `from ${from} to ${to}` : `between ${from} and ${to}`;
  return `the link ${ends} ${describeFault(link)}`;
}

export function describeFault(fault: Partial<LinkFault>): string {
  const { cut = false, drop = 0, delayMs = 0, jitterMs = 0 } = fault;
  if (cut) return 'is cut';
  if (isSameFault({ cut, drop, delayMs, jitterMs }, noFault)) return 'is healthy again';
  const losses = drop > 0 ? [`drops ${Math.round(drop * 1000) / 10}% of messages`] : [];
  const range = jitterMs > 0 ? `${delayMs} to ${delayMs + jitterMs}` : `${delayMs}`;
  const delays = delayMs + jitterMs > 0 ? [`adds ${range} ms of delay`] : [];
  return [...losses, ...delays].join(' and ');
}

/** Returns the links that changed. A change that is the same in both directions is listed once. */
export function diffLinks(
  before: readonly FaultyLink[],
  after: readonly FaultyLink[],
): LinkChange[] {
  const healed = before.filter(({ from, to }) => !findLink(after, from, to));
  const changed = [
    ...after.filter((link) => !isSameFault(link, findLink(before, link.from, link.to) ?? noFault)),
    ...healed.map((link) => ({ ...link, ...noFault })),
  ];
  return changed.flatMap((link, at): LinkChange[] => {
    const reverse = findLink(changed, link.to, link.from);
    if (!reverse || !isSameFault(link, reverse)) return [{ ...link, oneWay: true }];
    return changed.indexOf(reverse) > at ? [{ ...link, oneWay: false }] : [];
  });
}

export function findLink(
  links: readonly FaultyLink[],
  from: NodeId,
  to: NodeId,
): FaultyLink | undefined {
  return links.find((link) => link.from === from && link.to === to);
}
