/** Counts the background writer's writes: which were acknowledged, and which of those the leader still has. */

import { pluralize } from './pluralize.ts';

export interface WriteTally {
  readonly acknowledged: number;
  /** Writes that may or may not have happened. Refused writes are not counted at all. */
  readonly uncertain: number;
  /** Acknowledged writes that were missing when they were last read. */
  readonly lost: number;
  /** Acknowledged writes that have yet to be read from the latest leader. */
  readonly unread: number;
  /** How many of the cluster's keys are the writer's. */
  readonly keys: number;
  /** True while writing is on, and the latest write has failed or is overdue. */
  readonly isFailing: boolean;
}

export const noWrites: WriteTally = {
  acknowledged: 0,
  uncertain: 0,
  lost: 0,
  unread: 0,
  keys: 0,
  isFailing: false,
};

const textCharsMax = 54;

/** Returns a line such as `42 writes acknowledged, all read back; 3 uncertain`. Empty before the first write. */
export function tallyText({ acknowledged, uncertain, lost, unread }: WriteTally): string {
  if (acknowledged === 0) return uncertain > 0 ? `${pluralize(uncertain, 'write')} uncertain` : '';
  const read = unread > 0 ? `${unread} not read yet` : 'all read back';
  const verdict = lost > 0 ? `${lost} LOST` : read;
  const doubt = uncertain > 0 ? `; ${uncertain} uncertain` : '';
  const text = `${pluralize(acknowledged, 'write')} acknowledged, ${verdict}${doubt}`;
  return text.length > textCharsMax ? text.replace(' writes', '') : text;
}

/** Tracks writes by their serial numbers. A `leadership` identifies one leader, until its term or its process ends. */
export class WriteLedger {
  uncertain = 0;
  /** For each acknowledged write, the latest leadership that is known to have had it. */
  readonly holders = new Map<number, string>();
  readonly unread = new Set<number>();
  readonly lost = new Set<number>();
  /** The write that was last found. Reading it again reveals whether a client has deleted the writer's key. */
  lastFound: number | null = null;

  acknowledge(serial: number, leadership: string): void {
    this.holders.set(serial, leadership);
    this.unread.add(serial);
  }

  markAllUnread(): void {
    for (const serial of this.holders.keys()) this.unread.add(serial);
    this.lastFound = null;
  }

  markRead(serial: number, leadership: string, isFound: boolean): void {
    this.unread.delete(serial);
    if (isFound) {
      this.lost.delete(serial);
      this.holders.set(serial, leadership);
      this.lastFound = serial;
    } else this.lost.add(serial);
  }
}
