/**
 * Appends to the segmented log: turns each write into one record, rolls over to the next segment when one is full, and
 * releases segments that a snapshot has made obsolete. disk-store.ts performs the resulting writes, and
 * read-segments.ts finds the end of the log at startup.
 *
 * The log, the term and the vote are stored in preallocated files, called *segments*, so appending to the log takes one
 * `write` and one `fdatasync`. Storing the log in LevelDB would be slower for three reasons: each sync also writes file
 * metadata, each write passes between threads twice more, and LevelDB later rewrites every entry into its tables.
 * LevelDB can also skip a damaged record silently.
 */

import { assert, assertPresent } from '../../../core/base/index.ts';
import type { HardState, SnapshotInstall } from '../../../core/raft/index.ts';
import { isFlushing } from '../../platform/index.ts';
import type { PlaceCheck } from '../files/blocking-file.ts';
import { waitOutShortage } from '../files/descriptor-shortage.ts';
import type { AppendChange } from '../files/faulty-disk.ts';
import {
  alignRecord,
  type ChainEnd,
  type EncodedRecord,
  fitsSegment,
  type LogRecord,
  type LogWrite,
  RecordEncoder,
} from './log-record.ts';
import type { LogStart } from './log-start.ts';
import type { LogSegment, StoredLog } from './read-segments.ts';
import { TrailerEncoder, trailerBytesMax } from './record-trailer.ts';
import type { RunList } from './run-list.ts';
import { SegmentFile, segmentBytesOf } from './segment-file.ts';
import { SegmentSupply } from './segment-supply.ts';

interface OpenSegment extends LogSegment {
  readonly file: SegmentFile;
}

/** The in-memory state of the segmented log. After a failed write it must be rebuilt from disk. */
export class SegmentLog {
  readonly runs: RunList;
  /** The log's segment files with this number or higher all have their full preallocated size. */
  readonly firstFullSize: number;
  /** True if the log ended with a torn write when it was read. */
  readonly wasTorn: boolean;
  readonly #folder: string;
  readonly #checkPlace: PlaceCheck;
  readonly #encoder: RecordEncoder;
  readonly #trailers: TrailerEncoder;
  readonly #supply: SegmentSupply;
  #segments: OpenSegment[];
  #hardState: HardState;
  #discardedUpTo: number;
  #end: ChainEnd;
  #position: number;

  constructor(folder: string, mark: number, log: StoredLog, checkPlace: PlaceCheck = () => {}) {
    this.runs = log.runs;
    const short = log.segments.findLast(({ number, bytes }) => bytes < segmentBytesOf(number));
    this.firstFullSize = (short?.number ?? 0) + 1;
    this.wasTorn = log.remains.isTorn;
    this.#folder = folder;
    this.#checkPlace = checkPlace;
    this.#encoder = new RecordEncoder(mark);
    this.#trailers = new TrailerEncoder(mark);
    this.#segments = log.segments.map((segment) => this.#open(segment));
    this.#hardState = log.hardState;
    this.#discardedUpTo = log.discardedUpTo;
    this.#end = log.end;
    this.#position = log.position;
    this.#supply = new SegmentSupply(folder, this.#current, log.unused, checkPlace);
    this.#supply.recycle(log.obsolete);
  }

  get hardState(): HardState {
    return this.#hardState;
  }

  /** The number of log records (one per write) since the log was created. */
  get records(): number {
    return this.#end.number;
  }

  get lastSegment(): number {
    return this.#current.number;
  }

  /**
   * Updates the in-memory state, and returns the disk changes that append `write`: one, or two if the segment is full.
   * `onShortage` is called if creating the next segment has to wait for a file descriptor.
   */
  async append(write: LogWrite, onShortage: () => void = () => {}): Promise<AppendChange[]> {
    const record = this.#encoder.encode(this.#end, write);
    const seals = this.#hasRoomFor(record) ? [] : [await this.#beginSegment(onShortage)];
    // Data that is not flushed is never opened after a power loss, and after a kill synced.mark is exact.
    const bytes = isFlushing()
      ? await waitOutShortage(async () => this.#withTrailer(record), onShortage)
      : record.bytes;
    const change = this.#change(bytes);
    this.#take(record);
    return [...seals, change];
  }

  get files(): SegmentFile[] {
    return this.#segments.map(({ file }) => file);
  }

  /** Compacts the log in memory and returns its new start, which the caller must persist for it to survive a crash. */
  cut({ base, keepsLog }: SnapshotInstall): LogStart {
    if (keepsLog) {
      this.runs.removeUpTo(base.index);
    } else {
      this.runs.clear();
      this.#discardedUpTo = this.#end.number;
    }
    const number = this.runs.first?.segment ?? this.#current.number;
    return {
      segment: number,
      previous: this.#segment(number).previous,
      hardState: this.#hardState,
      discardedUpTo: this.#discardedUpTo,
    };
  }

  /** Recycles the segments before the given log start, which must already be durable. */
  release({ segment: first }: LogStart): void {
    if ((this.#segments[0]?.number ?? first) >= first) return;
    const released = this.#segments.filter(({ number }) => number < first);
    this.#segments = this.#segments.slice(released.length);
    for (const { file } of released) file.close();
    this.#supply.recycle(released);
  }

  /** Waits until spare segment files are no longer being prepared. */
  untilIdle(): Promise<void> {
    return this.#supply.untilIdle();
  }

  async close(): Promise<void> {
    await this.untilIdle();
    for (const { file } of this.#segments) file.close();
  }

  /** Closes the segment files that were opened for reading. The last segment stays open for appends. */
  closeRead(): void {
    for (const { file } of this.#segments.slice(0, -1)) file.close();
  }

  fileOf(number: number): SegmentFile {
    return this.#segment(number).file;
  }

  #segment(number: number): OpenSegment {
    const segment = this.#segments.find((each) => each.number === number);
    return assertPresent(segment, 'a run is in an unknown segment');
  }

  get #current(): OpenSegment {
    return assertPresent(this.#segments.at(-1), 'a log has no segment');
  }

  /** True if the record fits the current segment file. An empty one accepts any size, and grows if necessary. */
  #hasRoomFor({ length }: EncodedRecord): boolean {
    const room = length + trailerBytesMax(length);
    return this.#position === 0 || fitsSegment(this.#position, room, this.#current.bytes);
  }

  #withTrailer({ buffer, length }: EncodedRecord): Uint8Array {
    const span = { from: this.#position, to: alignRecord(this.#position + length) };
    buffer.fill(0, length, span.to - span.from);
    const end = this.#trailers.add(buffer, this.#current.file, span, this.#end.checksum);
    return buffer.subarray(0, end);
  }

  /** Rolls over to the next segment file. Returns the pending write of the previous segment's end marker. */
  async #beginSegment(onShortage: () => void): Promise<AppendChange> {
    const seal = this.#change(this.#encoder.encodeSeal(this.#end));
    const size = await waitOutShortage(() => this.#supply.take(), onShortage);
    this.#segments.push(this.#open({ ...size, previous: this.#end }));
    this.#position = 0;
    return { ...seal, isSeal: true };
  }

  #change(bytes: Uint8Array): AppendChange {
    return { type: 'append', file: this.#current.file, position: this.#position, bytes };
  }

  /** Adds a record to the log's in-memory state. The caller is responsible for writing it to disk. */
  #take(record: LogRecord): void {
    assert(record.end.number === this.records + 1, 'a record does not continue the log');
    const segment = this.#current;
    for (const { firstIndex, lastIndex, offset, length, checksum } of record.runs) {
      const position = this.#position + offset;
      this.runs.add({ firstIndex, lastIndex, segment: segment.number, position, length, checksum });
    }
    this.#hardState = record.hardState ?? this.#hardState;
    this.#end = record.end;
    this.#position = alignRecord(this.#position + record.length);
    if (this.#position > segment.bytes) {
      this.#segments.splice(-1, 1, { ...segment, bytes: this.#position });
    }
    if (this.#position > segment.bytes / 2) this.#supply.prepare();
  }

  #open(segment: LogSegment): OpenSegment {
    return {
      ...segment,
      file: new SegmentFile(this.#folder, segment.number, 'r+', this.#checkPlace),
    };
  }
}
