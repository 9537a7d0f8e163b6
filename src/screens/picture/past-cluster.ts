/** Reconstructs, event by event, who led a cluster and which nodes could reach each other. */

import { type ClusterEvent, type ClusterView, majority } from '../../core/control/index.ts';
import { changeLinks } from './role-history.ts';
import { nodesNamedIn } from './standing.ts';

export class PastCluster {
  /** The leader of `term`, until it dies or steps down. */
  leader: string | null = null;
  /** The highest term that has had a leader. */
  term = 0;
  voters: readonly string[];
  learners: readonly string[];
  /** The cut directions, as `n1 n2`. */
  readonly cuts = new Set<string>();
  readonly #down = new Set<string>();

  /** No event lists the first members. They are all nodes but those that started after a leader was known. */
  constructor({ nodes, events }: ClusterView) {
    const ledFrom = events.find(isByLeader)?.order ?? Number.POSITIVE_INFINITY;
    const present = nodes.map(({ id }) => id);
    const ids = nodesNamedIn(present, events).filter((id) => {
      const first = events.find(({ node }) => node === id);
      return first?.event !== 'started' || first.order < ledFrom;
    });
    this.voters = ids.filter((id) => nodes.find((one) => one.id === id)?.report?.voter ?? true);
    this.learners = ids.filter((id) => !this.voters.includes(id));
  }

  get members(): string[] {
    return [...this.voters, ...this.learners].sort();
  }

  reachesMajority(id: string | null): boolean {
    if (id === null || this.#down.has(id)) return false;
    const isLinked = (to: string) => !this.cuts.has(`${id} ${to}`) && !this.cuts.has(`${to} ${id}`);
    const reached = this.voters.filter((to) => !this.#down.has(to) && isLinked(to));
    return reached.length >= majority(this.voters.length);
  }

  take(change: ClusterEvent): void {
    const { event, node, term = 0, voters, learners } = change;
    changeLinks(this.cuts, change, ({ cut }) => Boolean(cut));
    if (node === null) return;
    const isDeath = ['killed', 'crashed', 'stopped', 'removed'].includes(event);
    if (isDeath || event === 'paused') this.#down.add(node);
    if (['started', 'restarted', 'resumed'].includes(event)) this.#down.delete(node);
    if (node === this.leader && (isDeath || event === 'steppedDown')) this.leader = null;
    if (isByLeader(change) && term > this.term) [this.leader, this.term] = [node, term];
    // Followers repeat old configurations while they catch up.
    if (voters && node === this.leader) [this.voters, this.learners] = [voters, learners ?? []];
  }
}

function isByLeader({ event }: ClusterEvent): boolean {
  return event === 'becameLeader' || event === 'entryCommitted';
}
