/** Reconstructs, event by event, who led a cluster and which nodes could reach each other. */

import type { ClusterEvent, ClusterView } from '../../core/control/index.js';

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

  /** The present members stand in for the earlier ones until an event names those. */
  constructor({ nodes }: ClusterView) {
    this.learners = nodes.filter(({ report }) => report?.voter === false).map(({ id }) => id);
    this.voters = nodes.map(({ id }) => id).filter((id) => !this.learners.includes(id));
  }

  get members(): string[] {
    return [...this.voters, ...this.learners].sort();
  }

  reachesMajority(id: string | null): boolean {
    if (id === null || this.#down.has(id)) return false;
    const isLinked = (to: string) => !this.cuts.has(`${id} ${to}`) && !this.cuts.has(`${to} ${id}`);
    const reached = this.voters.filter((to) => !this.#down.has(to) && isLinked(to));
    return 2 * reached.length > this.voters.length;
  }

  take({ event, node, term = 0, from, to, cut, oneWay, voters, learners }: ClusterEvent): void {
    if (event === 'linkChanged') {
      const directions = oneWay ? [`${from} ${to}`] : [`${from} ${to}`, `${to} ${from}`];
      for (const direction of directions) this.cuts[cut ? 'add' : 'delete'](direction);
    }
    if (node === null) return;
    if (event === 'removed') {
      for (const direction of this.cuts) if (direction.includes(node)) this.cuts.delete(direction);
    }
    const isDeath = ['killed', 'crashed', 'stopped'].includes(event);
    if (isDeath || event === 'paused') this.#down.add(node);
    if (['started', 'restarted', 'resumed'].includes(event)) this.#down.delete(node);
    if (node === this.leader && (isDeath || event === 'steppedDown')) this.leader = null;
    if (['becameLeader', 'entryCommitted'].includes(event) && term > this.term) {
      [this.leader, this.term] = [node, term];
    }
    // Followers repeat old configurations while they catch up.
    if (voters && learners && (node === this.leader || this.term === 0)) {
      [this.voters, this.learners] = [voters, learners];
    }
  }
}
