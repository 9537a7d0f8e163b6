/**
 * The events that a Sentinel publishes, derived from the changes of the topology. ioredis listens for
 * `+switch-master`. node-redis looks at the topology again after `+sdown`, `-sdown`, `+odown`, `+slave` or `+sentinel`.
 * The steps of Sentinel's own failover, such as `+try-failover`, have no counterpart here.
 */

import { hostAndPort } from './redirection.ts';
import type { RedisNode, Topology } from './topology.ts';

export const switchMasterChannel = '+switch-master';

interface SentinelEvent {
  readonly channel: string;
  /** Formats the message for the given master name. */
  readonly text: (name: string) => string;
}

type Seen = Topology & { readonly master: RedisNode; readonly term: number };

export class SentinelEvents {
  /** The topology that the next one is compared with to find changes. Null until the first leader is known. */
  #announced: Seen | null = null;

  /** Returns the Sentinel events, such as `+switch-master`, for how the cluster has changed since the last call. */
  take(topology: Topology, term: number): readonly SentinelEvent[] {
    const { master, hasLeader } = topology;
    const before = this.#announced;
    const isSwitch = !master || !before || !isSame(master, before.master);
    // While this node knows no Raft leader, `master` is only a guess, so do not announce a switch to it.
    if (!master || (isSwitch && !hasLeader)) return [];
    const now = { ...topology, master, term };
    this.#announced = now;
    if (!before) return [];
    return [
      ...(isSwitch ? switchEvents(before, now) : masterEvents(before, now)),
      ...memberEvents('slave', isSwitch ? [] : before.replicas, now.replicas, master),
      ...memberEvents('sentinel', otherNodes(before), otherNodes(now), master),
    ];
  }
}

function masterEvents(before: Seen, now: Seen): SentinelEvent[] {
  if (before.isMasterDown === now.isMasterDown) return [];
  return [masterEvent(now.isMasterDown ? '+sdown' : '-sdown', now.master)];
}

/** Returns the events that Sentinel would publish for a leader change, including `+odown` if the old one failed. */
function switchEvents(before: Seen, now: Seen): SentinelEvent[] {
  const { master: old } = before;
  const hasFailed = before.isMasterDown || now.members.some((is) => is.id === old.id && is.isDown);
  const { quorum } = now;
  return [
    ...(hasFailed && !before.isMasterDown ? [masterEvent('+sdown', old)] : []),
    ...(hasFailed ? [masterEvent('+odown', old, ` #quorum ${quorum}/${quorum}`)] : []),
    { channel: '+new-epoch', text: () => String(now.term) },
    { channel: switchMasterChannel, text: (name) => `${name} ${place(old)} ${place(now.master)}` },
  ];
}

function masterEvent(channel: string, master: RedisNode, suffix = ''): SentinelEvent {
  return { channel, text: (name) => `master ${name} ${place(master)}${suffix}` };
}

/** Returns Sentinel events for members that joined, failed or recovered. `kind` is the role to report them in. */
function memberEvents(
  kind: 'slave' | 'sentinel',
  before: readonly RedisNode[],
  now: readonly RedisNode[],
  master: RedisNode,
): SentinelEvent[] {
  return now.flatMap((member) => {
    const known = before.find((other) => isSame(other, member));
    const channels = known ? [] : [`+${kind}`];
    if (member.isDown !== (known?.isDown ?? false))
      channels.push(member.isDown ? '+sdown' : '-sdown');
    const label = kind === 'slave' ? hostAndPort(member.address) : member.hexId;
    const text = (name: string) => `${kind} ${label} ${place(member)} @ ${name} ${place(master)}`;
    return channels.map((channel) => ({ channel, text }));
  });
}

function otherNodes({ members }: Topology): readonly RedisNode[] {
  return members.filter(({ isSelf }) => !isSelf);
}

/** Compares nodes by address, which is how clients identify them. */
function isSame(one: RedisNode, other: RedisNode): boolean {
  return place(one) === place(other);
}

function place({ address: { host, port } }: RedisNode): string {
  return `${host} ${port}`;
}
