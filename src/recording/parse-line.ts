/**
 * Parses and validates single lines of a recording, since the file may come from elsewhere. The
 * checks cover what the readers rely on; format.ts has the full types.
 */

import { checkFormatVersion } from '../base/index.js';
import { isValidName, type NodeReport, noArmedFaults } from '../control/index.js';
import {
  type RecordingHead,
  type RecordingLine,
  recordingFormat,
  recordingVersion,
} from './format.js';
import type { LineSource } from './line-source.js';
import { damagedRecordingError, notARecordingError } from './recording-errors.js';
import { type OldLine, Version1Migration } from './version-1.js';

type Fields = Readonly<Record<string, unknown>>;

/**
 * Parses the first line of a recording.
 * @throws {LetoError} LETO_DATA_FOREIGN when it is not a head, or of a newer version
 */
export function parseHead(path: string, text: string): RecordingHead {
  const head = parse(text);
  if (head?.format !== recordingFormat) throw notARecordingError(path);
  const { version, cluster, startedAt, clockMs } = head;
  checkFormatVersion(path, version, recordingVersion);
  if (version !== 1 && version !== recordingVersion) throw notARecordingError(path);
  const hasStart = typeof startedAt === 'string' && Number.isFinite(Date.parse(startedAt));
  const hasClock = clockMs === undefined || isNumber(clockMs);
  if (!hasStart || !hasClock || !isId(cluster)) throw notARecordingError(path);
  return head as unknown as RecordingHead;
}

/**
 * Parses a line after the head into lines of today's version; `number` is its line number in the file,
 * for the error.
 * @throws {LetoError} LETO_DATA_DAMAGED when it is not a line of a recording
 */
export type LineParser = (number: number, text: string) => readonly RecordingLine[];

/** Returns the parser for the lines of a recording, which begin at `offset`. */
export function lineParserFor(source: LineSource, version: number, offset: number): LineParser {
  const migration = version === 1 ? new Version1Migration(oldLines(source, offset)) : null;
  return (number, text) => {
    const line = parse(text);
    if (!line) throw damagedRecordingError(source.name, number, 'this is not JSON');
    const lines = migration ? migrated(migration, line) : [line];
    if (isArrayOf(lines, isLine)) return lines as readonly RecordingLine[];
    throw damagedRecordingError(source.name, number, 'this is not a line of a recording');
  };
}

function* oldLines(source: LineSource, offset: number): Generator<OldLine | null> {
  for (const line of source.lines(offset, source.end)) {
    yield line && (parse(line.text) as OldLine | null);
  }
}

/** Returns null for a line that lacks what version 1 wrote. */
function migrated(migration: Version1Migration, line: object): readonly unknown[] | null {
  try {
    return migration.migrate(line as OldLine);
  } catch {
    return null;
  }
}

function isLine(line: unknown): boolean {
  const { t, view, telemetry, missed } = line as Fields;
  return isNumber(t) && t >= 0 && (isView(view) || isTelemetry(telemetry) || isMissed(missed));
}

function parse(text: string): Fields | null {
  try {
    const value: unknown = JSON.parse(text);
    return isObject(value) ? value : null;
  } catch {
    return null;
  }
}

function isView(view: unknown): boolean {
  if (!isObject(view)) return false;
  const { cluster, speed, nodes, links, events, notes, rates, held, dropped, faults } = view;
  const areArrays = [links, notes, rates, held].every((list) => isArrayOf(list, isObject));
  return (
    isId(cluster) &&
    isNumber(speed) &&
    areArrays &&
    areFaults(faults) &&
    isArrayOf(nodes, isNode) &&
    isArrayOf(events, isEvent) &&
    isArrayOf(dropped, isBiography)
  );
}

/** Checks, by type, the fields that `foldTelemetry` and the terminal UI rely on. */
const telemetryChecks: Readonly<Record<string, (telemetry: Fields) => boolean>> = {
  node: ({ id, change }) => isId(id) && isObject(change) && isReportOrNone(change.report),
  nodeAdded: ({ node }) => isNode(node),
  nodeRemoved: ({ id }) => isId(id),
  rows: ({ rows }) => isArrayOf(rows, isRow),
  links: ({ links }) => isArrayOf(links, isObject),
  faults: ({ change }) => isObject(change) && areFaults({ ...noArmedFaults, ...change }),
  act: ({ act }) => isObject(act) && typeof act.verb === 'string' && isArrayOf(act.nodes, isId),
  speed: ({ speed }) => isNumber(speed),
  held: ({ held }) => isArrayOf(held, isObject),
  dropped: ({ biography }) => isBiography(biography),
  traffic: ({ from, report }) =>
    isId(from) &&
    isObject(report) &&
    isArrayOf(report.notes, isObject) &&
    isArrayOf(report.sent, isObject),
  event: ({ event }) => isEvent(event),
};

function isTelemetry(telemetry: unknown): boolean {
  if (!isObject(telemetry) || typeof telemetry.type !== 'string') return false;
  const check = Object.hasOwn(telemetryChecks, telemetry.type)
    ? telemetryChecks[telemetry.type]
    : undefined;
  return check?.(telemetry) ?? false;
}

function areFaults(faults: unknown): boolean {
  if (!isObject(faults)) return false;
  const { disks, recording } = faults;
  return isArrayOf(disks, isObject) && (recording === null || isObject(recording));
}

function isMissed(missed: unknown): boolean {
  if (!isObject(missed)) return false;
  return isNumber(missed.messages) && isNumber(missed.changes);
}

function isNode(node: unknown): boolean {
  return isObject(node) && isId(node.id) && isReportOrNone(node.report);
}

function isRow(row: unknown): boolean {
  return isObject(row) && isId(row.id) && isArrayOf(row.numbers, isNumber);
}

const numericReportFields: readonly (keyof NodeReport)[] = [
  'term',
  'lastLogIndex',
  'commitIndex',
  'lastApplied',
  'snapshotIndex',
  'firstLogIndex',
];

function isReportOrNone(report: unknown): boolean {
  if (report === undefined || report === null) return true;
  if (!isObject(report) || typeof report.role !== 'string') return false;
  const lists = [report.voters, report.learners, report.peers, report.logTerms];
  return lists.every(Array.isArray) && numericReportFields.every((name) => isNumber(report[name]));
}

function isEvent(event: unknown): boolean {
  if (!isObject(event)) return false;
  const { at, node, event: type, order, text } = event;
  const hasPlace = typeof at === 'string' && Number.isFinite(Date.parse(at)) && isNumber(order);
  const hasNode = node === null || isId(node);
  return hasPlace && hasNode && typeof type === 'string' && typeof text === 'string';
}

function isBiography(biography: unknown): boolean {
  if (!isObject(biography) || !isNumber(biography.index)) return false;
  return isArrayOf(biography.entries, isToldEntry);
}

function isToldEntry(entry: unknown): boolean {
  if (!isObject(entry) || !isArrayOf(entry.steps, isObject)) return false;
  return typeof entry.title === 'string' && typeof entry.because === 'string';
}

function isNumber(value: unknown): value is number {
  return typeof value === 'number' && Number.isFinite(value);
}

function isId(id: unknown): boolean {
  return typeof id === 'string' && isValidName(id);
}

function isArrayOf(list: unknown, isItem: (item: unknown) => boolean): boolean {
  return Array.isArray(list) && list.every(isItem);
}

function isObject(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
