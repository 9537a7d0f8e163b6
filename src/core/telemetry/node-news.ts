/** Selects the Raft events that a node reports to users: only a sample of commits, and no repeated vote refusals. */

import type { NodeEvent } from '../control/index.ts';
import type { RaftState } from '../raft/index.ts';
import type { Effects } from '../replica/index.ts';
import { CommitSampler } from './commit-sampler.ts';
import { RefusalFilter } from './refusal-filter.ts';

export class NodeNews {
  readonly #nowMs: () => number;
  readonly #refusalFilter = new RefusalFilter();
  readonly #commitSampler = new CommitSampler();

  /** `nowMs` returns real time in milliseconds, or its simulated equivalent. */
  constructor(nowMs: () => number) {
    this.#nowMs = nowMs;
  }

  /** Returns the events to report, causes before effects. Must be called after each batch of Raft inputs. */
  take(
    raft: Readonly<RaftState>,
    { events, uncertain }: Pick<Effects, 'events' | 'uncertain'>,
  ): readonly NodeEvent[] {
    const committed = this.#commitSampler.take(raft, this.#nowMs);
    if (events.length + uncertain.length + committed.length === 0) return [];
    const answered = uncertain.map(
      (writes) => ({ type: 'clientAnswered', answer: 'UNCERTAIN', ...writes }) as const,
    );
    const news = this.#refusalFilter.filter(events, this.#nowMs());
    return [...news, ...answered, ...committed];
  }
}
