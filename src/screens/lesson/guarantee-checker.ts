/**
 * Checks Raft's safety guarantees (dissertation 3.2) throughout a lesson, whatever the lesson or the student does. It
 * sees only what nodes report; the full invariant checks are in test/core/sim.
 */

import type { LogEntryView } from '../../core/control/index.ts';
import { type LessonScene, runningIn } from './lesson-scene.ts';

/** The maximum number of applied entries to remember. No lesson creates this many. */
const entriesMax = 10_000;

interface AppliedEntry extends LogEntryView {
  readonly node: string;
}

export class GuaranteeChecker {
  /** True once any disk has been set to fake its fsyncs. From then on, votes and applied entries may be lost. */
  #hasLied = false;
  /** The highest term seen, keyed by node and start time, because a restart may lose an unsynced term. */
  readonly #terms = new Map<string, number>();
  /** The applied entry seen at each log index, for comparison across nodes. */
  readonly #applied = new Map<number, AppliedEntry>();
  /** The leader of each term. */
  readonly #leaders = new Map<number, string>();

  /** Describes a violated guarantee; returns null while all hold. */
  findViolation(scene: LessonScene): string | null {
    this.#hasLied ||= scene.view.events.some(({ fault }) => fault === 'lying');
    const violation = this.#findTermViolation(scene);
    if (violation !== null || this.#hasLied) return violation;
    return this.#findLeaderViolation(scene) ?? this.#findLogViolation(scene);
  }

  /** Returns one line of text for each guarantee that has held so far. */
  heldGuarantees(): string[] {
    const leaders = [...this.#leaders].sort(([a], [b]) => a - b);
    const led = leaders.map(([term, id]) => `${id} in term ${term}`).join(', ');
    const logs = `no applied entry changed, and no two nodes applied different commands at the same index (indexes compared: ${this.#applied.size})`;
    return [
      `each term had at most one leader: ${led}${this.#hasLied ? '; nothing is sure since a disk lied' : ''}`,
      'no node went back to a lower term while it ran',
      ...(this.#hasLied ? [] : [logs]),
    ];
  }

  #findLeaderViolation({ view }: LessonScene): string | null {
    for (const { event, node, term } of view.events) {
      if (event !== 'becameLeader' || node === null || term === undefined) continue;
      const known = this.#leaders.get(term);
      if (known !== undefined && known !== node)
        return `${known} and ${node} both led term ${term}`;
      this.#leaders.set(term, node);
    }
    return null;
  }

  #findTermViolation(scene: LessonScene): string | null {
    for (const { id, startedAtMs, report } of runningIn(scene)) {
      const incarnation = `${id} ${startedAtMs}`;
      const before = this.#terms.get(incarnation) ?? 0;
      if (report.term < before) return `${id} went back from term ${before} to term ${report.term}`;
      this.#terms.set(incarnation, report.term);
    }
    return null;
  }

  #findLogViolation({ contents }: LessonScene): string | null {
    for (const [node, { entries }] of contents) {
      for (const entry of entries) {
        if (!entry.applied) continue;
        const known = this.#applied.get(entry.index);
        if (known && (known.term !== entry.term || known.command !== entry.command)) {
          return `at index ${entry.index}, ${known.node} applied ${known.command} (term ${known.term}), but ${node} applied ${entry.command} (term ${entry.term})`;
        }
        if (this.#applied.size < entriesMax) this.#applied.set(entry.index, { ...entry, node });
      }
    }
    return null;
  }
}
