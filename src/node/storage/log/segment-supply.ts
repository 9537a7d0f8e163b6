/**
 * Keeps the next segments of a log ready, so that no write has to wait for one: it preallocates
 * them, or takes those that the log has given up. Their content is up to segment-log.ts.
 */

import { deleteFile, renamePath, syncFolder } from '../../platform/index.js';
import {
  preallocateSegment,
  type SegmentSize,
  segmentBytesMax,
  segmentBytesOf,
  segmentPath,
} from './segment-file.js';

/** Given up segments are kept for reuse up to this number, which limits the room that they take. */
const readyMax = 16;

/** Prepares segments in the background, with asynchronous calls, one after the other. */
export class SegmentSupply {
  readonly #folder: string;
  /** The segments right after the one in use, in order. They hold zeros, or records of the past. */
  readonly #ready: SegmentSize[];
  #last: SegmentSize;
  #tasks: Promise<void> = Promise.resolve();
  #isPreparing = false;

  /** `unused` are the segments after the current one that a start has found. */
  constructor(folder: string, current: SegmentSize, unused: readonly SegmentSize[]) {
    this.#folder = folder;
    // What does not follow in order, or was not finished, is written anew when its turn comes.
    const isReady = ({ number, bytes }: SegmentSize, at: number) =>
      number === current.number + 1 + at && bytes >= segmentBytesOf(number);
    const end = unused.findIndex((segment, at) => !isReady(segment, at));
    this.#ready = unused.slice(0, end === -1 ? unused.length : end);
    this.#last = this.#ready.at(-1) ?? current;
  }

  /** Begins to prepare the next segment, unless there is one. */
  prepare(): void {
    if (this.#isPreparing || this.#ready.length > 0) return;
    this.#isPreparing = true;
    // What fails here is tried again by `take`, which needs the segment and reports the failure.
    this.#run(() => this.#preallocate()).finally(() => {
      this.#isPreparing = false;
    });
  }

  /** Returns the next segment, and waits for it if it is not ready. */
  async take(): Promise<SegmentSize> {
    if (this.#ready.length === 0) await this.#tasks;
    if (this.#ready.length === 0) await this.#preallocate();
    return this.#ready.shift() as SegmentSize;
  }

  /** Takes back segments that the log has given up, for good: it is durable that it has. */
  recycle(segments: readonly SegmentSize[]): void {
    if (segments.length === 0) return;
    void this.#run(async () => {
      for (const segment of segments) await this.#recycle(segment);
    });
  }

  /** Waits for what is under way. */
  async close(): Promise<void> {
    await this.#tasks;
  }

  #run(task: () => Promise<void>): Promise<void> {
    // A failure costs no data, only a segment that is created or removed later.
    this.#tasks = this.#tasks.then(task).catch(() => {});
    return this.#tasks;
  }

  async #preallocate(): Promise<void> {
    if (this.#ready.length > 0) return;
    const number = this.#last.number + 1;
    const bytes = segmentBytesOf(number);
    await preallocateSegment(this.#folder, number, bytes);
    this.#add({ number, bytes });
  }

  async #recycle({ number, bytes }: SegmentSize): Promise<void> {
    const path = segmentPath(this.#folder, number);
    if (bytes !== segmentBytesMax || this.#ready.length >= readyMax) {
      await deleteFile(path);
      return;
    }
    const next = this.#last.number + 1;
    await renamePath(path, segmentPath(this.#folder, next));
    // A power loss must not take the new name back once the segment holds records.
    await syncFolder(this.#folder);
    this.#add({ number: next, bytes });
  }

  #add(segment: SegmentSize): void {
    this.#last = segment;
    this.#ready.push(segment);
  }
}
