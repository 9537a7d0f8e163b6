/** A fault of a node's disk. It lasts until another one replaces it; `ok` means a healthy disk. */
export type DiskFault =
  | { readonly type: 'ok' }
  /** Each write takes `delayMs` real milliseconds longer. */
  | { readonly type: 'slow'; readonly delayMs: number }
  /** Every write fails: no space is left. */
  | { readonly type: 'full' }
  /** Every write fails with an I/O error. */
  | { readonly type: 'failing' }
  /** The disk confirms every sync, but killing the node loses everything written since the fault was set. */
  | { readonly type: 'lying' };

const descriptions: Readonly<Record<DiskFault['type'], string>> = {
  ok: 'is healthy again',
  slow: 'is slow',
  full: 'is full: every write fails',
  failing: 'is failing: every write fails',
  lying:
    'lies: it confirms every sync, but everything written from now on is lost at the next kill',
};

export const diskFaultTypes = Object.keys(descriptions) as readonly DiskFault['type'][];

/** Returns the predicate of a sentence whose subject is the disk, as in "is full: ...". */
export function describeDisk(fault: DiskFault['type'], delayMs: number): string {
  const delay = fault === 'slow' ? `: every write takes ${delayMs} ms longer` : '';
  return descriptions[fault] + delay;
}
