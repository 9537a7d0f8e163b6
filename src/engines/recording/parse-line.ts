/** Parses and validates single lines of a recording. Each error names the file and says what the user can do. */

import * as v from 'valibot';
import { checkFormatVersion, excessIn, LetoError } from '../../core/base/index.ts';
import { withoutOldSecrets } from '../../core/control/index.ts';
import {
  type RecordingHead,
  type RecordingLine,
  recordingFormat,
  recordingLimits,
  recordingVersion,
} from './format.ts';
import { anyObject, headSchema, linesSchema } from './line-schemas.ts';
import { jsonValueOf, type LineSource } from './line-source.ts';
import { changeWithFacts, viewWithFacts } from './old-sentences.ts';
import { type OldLine, Version1Migration } from './version-1.ts';

type Fields = Readonly<Record<string, unknown>>;

/**
 * Parses the first line of a recording.
 * @throws {LetoError} LETO_DATA_FOREIGN when it is not a head, or of a newer version
 */
export function parseHead(path: string, text: string): RecordingHead {
  const head = parse(text);
  if (typeof head === 'string' || head.format !== recordingFormat) throw notARecordingError(path);
  const { version } = head;
  checkFormatVersion(path, version, recordingVersion);
  if (version !== 1 && version !== recordingVersion) throw notARecordingError(path);
  if (!v.is(headSchema, head)) throw notARecordingError(path);
  return head as unknown as RecordingHead;
}

/**
 * Parses a line after the header, and migrates it to the current format. `number` is its line number, for errors.
 * @throws {LetoError} LETO_DATA_DAMAGED when it is not a line of a recording
 */
export type LineParser = (number: number, text: string) => readonly RecordingLine[];

/** Returns the parser for the lines of a recording, which begin at `offset`. */
export function lineParserFor(source: LineSource, version: number, offset: number): LineParser {
  const migration = version === 1 ? new Version1Migration(oldLines(source, offset)) : null;
  return (number, text) => {
    const line = parse(text);
    if (typeof line === 'string') throw damagedRecordingError(source.name, number, line);
    const lines = migration ? migrated(migration, line) : [line];
    if (v.is(linesSchema, lines)) return (lines as unknown as RecordingLine[]).map(withFacts);
    throw damagedRecordingError(source.name, number, 'this is not a line of a recording');
  };
}

function withFacts(line: RecordingLine): RecordingLine {
  if ('telemetry' in line) return { ...line, telemetry: changeWithFacts(line.telemetry) };
  return 'view' in line ? { ...line, view: viewWithFacts(line.view) } : line;
}

function* oldLines(source: LineSource, offset: number): Generator<OldLine | null> {
  for (const line of source.lines(offset, source.end)) {
    const fields = line && parse(line.text);
    yield typeof fields === 'string' ? null : (fields as OldLine | null);
  }
}

/** Migrates a version 1 line. Returns null if the line is malformed. */
function migrated(migration: Version1Migration, line: object): readonly unknown[] | null {
  try {
    return migration.migrate(line as OldLine);
  } catch {
    return null;
  }
}

/** Matches from the name of the command to the end of its JSON string, which has a limited length in a valid line. */
const userChange = new RegExp(
  String.raw`(?<=[\s"])USER_SET (?:[^"\\]|\\.){0,${recordingLimits.shape.textLengthMax}}`,
  'g',
);

/** Returns a line without the secrets that earlier releases recorded, because replays and reports are shown to others. */
export function shownLine(text: string): string {
  return text.replace(userChange, withoutOldSecrets);
}

/** Returns the fields of a line, or what is wrong with it. */
function parse(text: string): Fields | string {
  const { lineLengthMax, shape, durationMsMax } = recordingLimits;
  if (text.length > lineLengthMax) return 'the line is too long';
  const value = jsonValueOf(shownLine(text));
  if (!v.is(anyObject, value)) return 'this is not JSON';
  const excess = excessIn(value, shape);
  if (excess !== null) return `the line has ${excess}`;
  const isLate = typeof value.t === 'number' && value.t > durationMsMax;
  return isLate ? `the time is beyond the limit of ${durationMsMax} ms` : value;
}

export function notARecordingError(path: string): LetoError {
  const message = `${path}, line 1: not a recording; give a file written by \`leto-cluster up --record\`, saved as UTF-8`;
  return new LetoError('LETO_DATA_FOREIGN', message);
}

export function emptyRecordingError(path: string): LetoError {
  const message = `${path} is an empty recording: the cluster had not started when it was written`;
  return new LetoError('LETO_DATA_FOREIGN', message);
}

export function damagedRecordingError(path: string, number: number, what: string): LetoError {
  const message = `${path}, line ${number}: ${what}; \`head -n ${number - 1}\` keeps the intact part`;
  return new LetoError('LETO_DATA_DAMAGED', message);
}
