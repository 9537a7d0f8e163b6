/**
 * Keeps spare segment files ready, so that writes need not wait for one. It preallocates new files or recycles those
 * that the log has released.
 */

import { deleteFile, renamePath, syncFolder } from '../../platform/index.ts';
import type { PlaceCheck } from '../files/blocking-file.ts';
import {
  preallocateSegment,
  type SegmentSize,
  segmentBytesMax,
  segmentBytesOf,
  segmentPath,
} from './segment-file.ts';

/** Compacted segment files are kept for reuse only while there are fewer spares than this, to bound disk usage. */
const readyMax = 16;

/** Prepares spare log segment files in the background, one at a time. */
export class SegmentSupply {
  readonly #folder: string;
  readonly #checkPlace: PlaceCheck;
  /** The spare segments that follow the current one, in order. They contain zeros or obsolete records. */
  readonly #ready: SegmentSize[];
  #last: SegmentSize;
  #tasks: Promise<void> = Promise.resolve();
  #isPreparing = false;

  /** `current` is the log segment being appended to. `unused` lists the later segment files found at startup. */
  constructor(
    folder: string,
    current: SegmentSize,
    unused: readonly SegmentSize[],
    checkPlace: PlaceCheck,
  ) {
    this.#checkPlace = checkPlace;
    this.#folder = folder;
    // A segment that is out of sequence or incomplete is recreated when it is needed.
    const isReady = ({ number, bytes }: SegmentSize, at: number) =>
      number === current.number + 1 + at && bytes >= segmentBytesOf(number);
    const end = unused.findIndex((segment, at) => !isReady(segment, at));
    this.#ready = unused.slice(0, end === -1 ? unused.length : end);
    this.#last = this.#ready.at(-1) ?? current;
  }

  /** Starts preallocating the next segment, unless one is ready or in progress. */
  prepare(): void {
    if (this.#isPreparing || this.#ready.length > 0) return;
    this.#isPreparing = true;
    // A failure is ignored here: `take` retries when it needs the segment, and reports the error then.
    this.#run(() => this.#preallocate()).finally(() => {
      this.#isPreparing = false;
    });
  }

  /** Returns the next spare log segment file, waiting for it to be created if necessary. */
  async take(): Promise<SegmentSize> {
    if (this.#ready.length === 0) await this.#tasks;
    if (this.#ready.length === 0) await this.#preallocate();
    return this.#ready.shift() as SegmentSize;
  }

  /** Reuses or deletes segment files that log compaction has freed. The compaction must already be durable. */
  recycle(segments: readonly SegmentSize[]): void {
    if (segments.length === 0) return;
    void this.#run(async () => {
      for (const segment of segments) await this.#recycle(segment);
    });
  }

  untilIdle(): Promise<void> {
    return this.#tasks;
  }

  #run(task: () => Promise<void>): Promise<void> {
    // Ignore a failure to prepare a spare segment: no data is lost, and the file is created or removed later.
    this.#tasks = this.#tasks.then(task).catch(() => {});
    return this.#tasks;
  }

  async #preallocate(): Promise<void> {
    if (this.#ready.length > 0) return;
    const number = this.#last.number + 1;
    const bytes = segmentBytesOf(number);
    await preallocateSegment(this.#folder, number, bytes, this.#checkPlace);
    this.#add({ number, bytes });
  }

  async #recycle({ number, bytes }: SegmentSize): Promise<void> {
    this.#checkPlace();
    const path = segmentPath(this.#folder, number);
    if (bytes !== segmentBytesMax || this.#ready.length >= readyMax) {
      await deleteFile(path);
      return;
    }
    const next = this.#last.number + 1;
    await renamePath(path, segmentPath(this.#folder, next));
    // Make the rename durable before any records are written to the segment.
    syncFolder(this.#folder);
    this.#add({ number: next, bytes });
  }

  #add(segment: SegmentSize): void {
    this.#last = segment;
    this.#ready.push(segment);
  }
}
