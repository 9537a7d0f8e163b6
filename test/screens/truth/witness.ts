/**
 * Finds out what a cluster holds, without the help of any code that draws. To see a disk or a snapshot, it cuts a node's
 * power in a copy of the world, and looks at what the node starts with.
 */

import assert from 'node:assert/strict';
import type { NodeReport, NodeView } from '../../../src/core/control/index.ts';
import type { World } from '../../../src/engines/world/index.ts';

/** Returns the term of an entry, or null if the log does not hold it. */
export function termAt(report: NodeReport | null | undefined, index: number): number | null {
  if (!report || index < report.firstLogIndex || index > report.lastLogIndex) return null;
  return report.logTerms.findLast(({ from }) => from <= index)?.term ?? null;
}

export class Witness {
  readonly world: World;
  /** Commands by index and term. They are kept because a picture also shows entries that are lost. */
  readonly #commands = new Map<string, string>();
  /** The keys of each snapshot, by node and index. A copy of the world is costly, and a snapshot never changes. */
  readonly #snapshots = new Map<string, string[]>();
  #restarted: World | null = null;
  #moment = '';

  constructor(world: World) {
    this.world = world;
  }

  /** Must be called after the world has changed. */
  look(): void {
    const { acts, nowMs } = this.world.recipe;
    const moment = `${acts.length} ${nowMs}`;
    if (moment === this.#moment) return;
    this.#moment = moment;
    this.#restarted = null;
    this.#readLogs(this.world);
  }

  commandOf(index: number, term: number): string | undefined {
    const key = `${index} ${term}`;
    if (!this.#commands.has(key)) this.#readLogs(this.#afterPowerFailure());
    const told = () => this.world.ask({ type: 'why', node: null, index }).entries;
    return this.#commands.get(key) ?? told().find((one) => one.term === term)?.command ?? undefined;
  }

  /** Returns what a node would start with: its term, vote and log, and the keys of its snapshot. */
  diskOf({ id }: NodeView) {
    const world = this.#afterPowerFailure();
    const report = world.view.nodes.find((node) => node.id === id)?.report;
    assert.ok(report, `${id} did not start again`);
    return { report, pairs: world.ask({ type: 'keys', node: id, prefix: '', max: 100 }).pairs };
  }

  snapshotKeysOf(node: NodeView): string[] {
    const name = `${node.id} ${node.report?.snapshotIndex}`;
    const keys =
      this.#snapshots.get(name) ??
      this.diskOf(node).pairs.map(({ key, value }) => `${key} = ${value}`);
    this.#snapshots.set(name, keys);
    return keys;
  }

  #afterPowerFailure(): World {
    if (this.#restarted) return this.#restarted;
    const copy = this.world.fork();
    for (const { id: target, state } of copy.view.nodes) {
      if (state !== 'dead') copy.act({ type: 'kill', target });
      copy.act({ type: 'restart', target });
    }
    this.#restarted = copy;
    return copy;
  }

  #readLogs(world: World): void {
    for (const { id: node } of world.view.nodes.filter(({ state }) => state !== 'dead')) {
      const { entries } = world.ask({ type: 'log', node, from: 1, to: null });
      for (const { index, term, change, command } of entries)
        this.#commands.set(`${index} ${term}`, change ?? command);
    }
  }
}
