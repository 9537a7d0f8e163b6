/**
 * Fetches and caches the commands of the log entries on screen, because status reports carry only their terms. Index
 * and term identify an entry (dissertation 3.5), so each is fetched once. A student's Raft may break that rule, so such
 * a node reports its latest commands (`lastCommands`), and its older ones are cached per node.
 */

import type { ClusterHandle, ClusterView, NodeView } from '../../core/control/index.ts';
import { reportedCommand } from './log-facts.ts';
import { isFold, type LogGrid, type LogRow } from './log-grid.ts';
import type { CommandOf } from './log-labels.ts';

const commandsKeptMax = 2000;
/** The delay before fetching more log entries' commands: after a success, and after a node failed to answer. */
const pauseMs = { answered: 80, failed: 1000 };

interface Wanted {
  readonly index: number;
  readonly term: number;
}

const keyOf = ({ index, term }: Wanted) => `${index} ${term}`;
const ownKeyOf = (entry: Wanted, { id }: NodeView) => `${keyOf(entry)} ${id}`;

/** Returns a function that finds a log entry's command in the cache `known`, or else among the truncated entries. */
export function commandsIn(
  { dropped }: ClusterView,
  known: ReadonlyMap<string, string>,
): CommandOf {
  return (index, term, holder) => {
    const entry = { index, term };
    if (holder?.lastCommands) {
      return reportedCommand(holder, index) ?? (known.get(ownKeyOf(entry, holder)) || null);
    }
    const droppedEntries = dropped.find((one) => one.index === index)?.entries;
    return (
      known.get(keyOf(entry)) ?? droppedEntries?.find((one) => one.term === term)?.command ?? null
    );
  };
}

export class EntryCommands {
  readonly #known: Map<string, string>;
  readonly #ask: ClusterHandle['ask'];
  readonly #onLearned: () => void;
  #grid: LogGrid | null = null;
  #isBusy = false;
  #timer: ReturnType<typeof setTimeout> | undefined;

  /** `known` is the cache of fetched commands, keyed by "<index> <term>". Each cluster needs its own. */
  constructor(known: Map<string, string>, ask: ClusterHandle['ask'], onLearned: () => void) {
    this.#known = known;
    this.#ask = ask;
    this.#onLearned = onLearned;
  }

  /** Starts fetching the commands that `grid` shows. Null stops fetching. */
  follow(grid: LogGrid | null): void {
    this.#grid = grid;
    if (!grid && this.#timer !== undefined) this.#endPause();
    if (!grid || this.#isBusy) return;
    if (grid.rows.some((row) => this.#wantedOf(grid, row).length > 0)) void this.#learn(grid);
  }

  async #learn(grid: LogGrid): Promise<void> {
    this.#isBusy = true;
    let pause = pauseMs.answered;
    const isRunning = ({ node }: LogRow) => Number(node.state === 'running');
    for (const row of grid.rows.toSorted((a, b) => isRunning(b) - isRunning(a))) {
      await this.#askNode(row, this.#wantedOf(grid, row)).catch(() => {
        pause = pauseMs.failed;
      });
    }
    if (this.#grid) this.#timer = setTimeout(() => this.#endPause(), pause);
    else this.#isBusy = false;
  }

  #endPause(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#isBusy = false;
    this.follow(this.#grid);
  }

  #wantedOf({ columns }: LogGrid, { node, cells }: LogRow): Wanted[] {
    return columns.flatMap((column, at) => {
      const cell = cells[at];
      if (isFold(column) || cell?.type !== 'held' || cell.term === null) return [];
      const entry = { index: column.from, term: cell.term };
      const isKnown = this.#isKnown(entry, node) || reportedCommand(node, entry.index) !== null;
      return isKnown ? [] : [entry];
    });
  }

  #isKnown(entry: Wanted, node: NodeView): boolean {
    return this.#known.has(keyOf(entry)) || this.#known.has(ownKeyOf(entry, node));
  }

  async #askNode({ node }: LogRow, wanted: readonly Wanted[]): Promise<void> {
    if (node.state === 'unreachable') return;
    const isWanted = (index: number) => wanted.some((one) => one.index === index);
    for (const { index, term } of wanted) {
      if (!this.#grid) return;
      if (node.state !== 'running' && !node.lastCommands) await this.#askLedger(node.id, index);
      else if (!isWanted(index - 1)) {
        const to = wanted.find((one) => one.index >= index && !isWanted(one.index + 1))?.index;
        await this.#askLog(node, index, to ?? index);
      }
      // Cache a miss as '', so that this node is not asked for the entry again.
      if (!this.#isKnown({ index, term }, node)) this.#keep(ownKeyOf({ index, term }, node), '');
    }
    if (wanted.length > 0 && this.#grid) this.#onLearned();
  }

  async #askLog(node: NodeView, from: number, to: number): Promise<void> {
    const { entries } = await this.#ask({ type: 'log', node: node.id, from, to });
    for (const entry of entries) {
      const key = node.lastCommands ? ownKeyOf(entry, node) : keyOf(entry);
      this.#keep(key, entry.change ?? entry.command);
    }
  }

  /** Fetches a log entry's command from a dead or paused node, whose recent history is still in shared memory. */
  async #askLedger(node: string, index: number): Promise<void> {
    const { entries } = await this.#ask({ type: 'why', node, index });
    for (const { term, command } of entries) {
      const key = keyOf({ index, term });
      if (command !== null && !this.#known.has(key)) this.#keep(key, command);
    }
  }

  #keep(key: string, command: string): void {
    this.#known.set(key, command);
    if (this.#known.size > commandsKeptMax)
      this.#known.delete(this.#known.keys().next().value ?? '');
  }
}
