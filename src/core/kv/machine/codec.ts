/**
 * The format of a command in a log entry. Entries outlive the version that wrote them, so a format
 * never changes: a new one gets a new version byte. For snapshots see state-machine-snapshot.ts.
 */

import { assert, type ByteString, encodeNumber, printable } from '../../base/index.js';
import { findCommand } from '../commands/table.js';
import type { CommandReader } from '../encoding/command-reader.js';
import { encodeBytes, isEncodable } from '../encoding/entry-fields.js';
import { EntryReader } from '../encoding/entry-reader.js';
import { newerVersion } from '../encoding/newer-version.js';
import { PiecesReader } from '../encoding/pieces-reader.js';
import type { Command, CommandSpec } from '../spec/command.js';
import { decodePart } from './command-parts.js';
import { type SessionSerial, sessionIdBytesMax } from './sessions.js';

/** The metadata that a leader adds to a command when it appends the command's entry. */
export interface CommandMetadata {
  /**
   * The leader's log time, in whole milliseconds. It continues from the latest in the leader's log.
   */
  readonly logTimeMs: number;
  /** Null when the command has no session, and then runs each time that it is in the log. */
  readonly session: SessionSerial | null;
  /** The leader's date at `logTimeMs`, in ms since 1970. Only commands that need it have one. */
  readonly dateMs?: number;
  /** The rule set that starts with this command, unless it or a later one has started: see rule-sets.ts. */
  readonly ruleSet?: number;
  /** The leader's memory limit, for a command that may store far more than its entry holds: see growth.ts. */
  readonly usedBytesMax?: number;
}

/**
 * A command is encoded as a version byte, the log time, the session's id and serial (an empty id
 * and no serial when there is no session), the number of arguments, the name, and the arguments.
 * Numbers are LEB128, and strings of bytes follow their length.
 */
const formatVersion = '\u0001';

/** The version of a command on another database than 0, whose number comes before the log time. */
const databaseVersion = '\u0004';

/** The version of a command with a date. The number of its database and the date come before the log time. */
const dateVersion = '\u0005';

/**
 * The version of a command that starts a rule set, so it is not written while rule-sets.ts has only one. The number of
 * the rule set is followed by the command in one of the versions above.
 */
const ruleSetVersion = '\u0006';

/**
 * The version of a command with a memory limit, which is written only under a later rule set than the first. The limit is
 * followed by the command in one of the versions above.
 */
const memoryVersion = '\u0007';

/** Only a newer version of this program writes entries with a higher version byte. */
const latestVersion = memoryVersion.charCodeAt(0);

const noSession = encodeNumber(0);
const nameCharsMax = 64;

/** @throws {LetoError} LETO_ASSERTION when the metadata cannot be encoded */
export function encodeCommand(command: Command, metadata: CommandMetadata): ByteString {
  const { args } = command;
  const pieces = new Array<ByteString>(1 + 2 * args.length);
  pieces[0] = encodeHeader(command, metadata);
  args.forEach((arg, at) => {
    pieces[1 + 2 * at] = encodeNumber(arg.length);
    pieces[2 + 2 * at] = arg;
  });
  // Unlike `+`, this leaves the garbage collector a single string.
  return pieces.join('');
}

/** Arguments up to this size are joined to pieces, since a piece for each of them takes longer. */
const joinedBytesMax = 1024;

/**
 * Encodes a command in pieces, which need not be joined in memory when it is large.
 * @throws {LetoError} LETO_ASSERTION when the metadata cannot be encoded
 */
export function encodeInPieces(command: Command, metadata: CommandMetadata): ByteString[] {
  const pieces: ByteString[] = [];
  let joined = encodeHeader(command, metadata);
  for (const arg of command.args) {
    joined += encodeNumber(arg.length);
    const isJoined = arg.length <= joinedBytesMax;
    if (isJoined) joined += arg;
    if (isJoined && joined.length < joinedBytesMax) continue;
    pieces.push(joined);
    if (!isJoined) pieces.push(arg);
    joined = '';
  }
  if (joined !== '') pieces.push(joined);
  return pieces;
}

/** A cache, since many consecutive entries begin alike. */
let latestHeader: (Header & { readonly spec: CommandSpec; readonly bytes: ByteString }) | null =
  null;

function encodeHeader(
  { spec, args, database = 0 }: Command,
  { logTimeMs, session, dateMs, ruleSet, usedBytesMax }: CommandMetadata,
): ByteString {
  const latest = latestHeader;
  const argCount = args.length;
  const isPlain =
    session === null && dateMs === undefined && ruleSet === undefined && usedBytesMax === undefined;
  const isAlike =
    latest?.spec === spec && latest.argCount === argCount && latest.database === database;
  if (isPlain && isAlike && latest.logTimeMs === logTimeMs) return latest.bytes;
  assert(isEncodable(logTimeMs), 'log time is not in whole milliseconds', logTimeMs);
  const start = encodeVersion(database, dateMs) + encodeNumber(logTimeMs) + encodeSession(session);
  const bytes = start + encodeNumber(argCount) + encodeBytes(spec.name);
  if (isPlain) latestHeader = { spec, argCount, database, logTimeMs, session, bytes };
  return prefixOf(memoryVersion, usedBytesMax) + prefixOf(ruleSetVersion, ruleSet) + bytes;
}

function prefixOf(version: string, number: number | undefined): ByteString {
  return number === undefined ? '' : version + encodeNumber(number);
}

/** Returns the version byte with the numbers that only this version has. */
function encodeVersion(database: number, dateMs: number | undefined): ByteString {
  if (dateMs !== undefined) return dateVersion + encodeNumber(database) + encodeNumber(dateMs);
  return database === 0 ? formatVersion : databaseVersion + encodeNumber(database);
}

/** An entry that only advances log time is encoded as this version byte and the log time. */
const timeVersion = '\u0002';

/** Encodes an entry that only advances log time, in whole milliseconds. */
export function encodeTime(logTimeMs: number): ByteString {
  return timeVersion + encodeNumber(logTimeMs);
}

/** Returns the log time in ms of an entry that holds nothing else. Null when it holds a command. */
export function decodeTime(data: ByteString): number | null {
  if (data[0] !== timeVersion) return null;
  const reader = new EntryReader(data, timeVersion.length);
  const logTimeMs = reader.takeNumber();
  reader.checkEnd();
  return logTimeMs;
}

/** Returns the log time in ms of any entry. Null for one of a newer version, which is reported when it is applied. */
export function decodeLogTime(data: ByteString): number | null {
  const version = data.charCodeAt(0);
  if (version > latestVersion) return null;
  return (
    decodeTime(data) ??
    (decodePart(data) ?? readHeader(version, new EntryReader(data, formatVersion.length))).logTimeMs
  );
}

function encodeSession(session: SessionSerial | null): ByteString {
  if (session === null) return noSession;
  const { id, serial } = session;
  assert(
    id.length > 0 && id.length <= sessionIdBytesMax,
    'a session id is empty or too long',
    id.length,
  );
  assert(isEncodable(serial), 'a session serial is not a whole number', serial);
  return encodeBytes(id) + encodeNumber(serial);
}

/**
 * Decodes a command that `encodeCommand` encoded. An entry that cannot be read must stop the node,
 * because skipping it would make the node's state differ from that of the others.
 * @throws {LetoError} LETO_ASSERTION when the entry is malformed, LETO_DATA_FOREIGN when a newer version
 * of this program has written it
 */
export function decodeCommand(data: ByteString): Command & CommandMetadata {
  return readCommand(data.charCodeAt(0), new EntryReader(data, formatVersion.length));
}

/** What an entry says before the name of its command. */
interface Header extends CommandMetadata {
  readonly database: number;
  readonly argCount: number;
}

/** A command with only its first arguments, and the number of all of them. */
export type CommandStart = Command & Header;

/**
 * Decodes the metadata alone, for a caller that still has the command that was encoded.
 * @throws {LetoError} as `decodeCommand` does
 */
export function decodeMetadata(data: ByteString, { spec, args }: Command): CommandMetadata {
  const header = readHeader(data.charCodeAt(0), new EntryReader(data, formatVersion.length));
  assert(header.argCount === args.length, 'an entry holds another command', spec.name);
  return header;
}

/** Decodes the first arguments of a command, at most `argCountMax`; the others take no time. */
export function decodeStart(data: ByteString, argCountMax: number): CommandStart {
  return readStart(data.charCodeAt(0), new EntryReader(data, formatVersion.length), argCountMax);
}

/** Decodes a command as `decodeCommand` does, from pieces that need not be joined in memory. */
export function decodePieces(pieces: readonly ByteString[]): Command & CommandMetadata {
  const [first = '', ...rest] = pieces;
  const afterVersion = [first.slice(formatVersion.length), ...rest].filter((piece) => piece !== '');
  return readCommand(first.charCodeAt(0), new PiecesReader(afterVersion));
}

function readCommand(version: number, reader: CommandReader): Command & CommandMetadata {
  const start = readStart(version, reader, Number.POSITIVE_INFINITY);
  reader.checkEnd();
  return start;
}

function readStart(version: number, reader: CommandReader, argCountMax: number): CommandStart {
  const header = readHeader(version, reader);
  const name = reader.takeBytes();
  const args = takeArgs(reader, Math.min(header.argCount, argCountMax));
  const start = withCommand(header, specOf(name), args);
  const hasPrefix = header.ruleSet !== undefined || header.usedBytesMax !== undefined;
  return hasPrefix ? { ...start, ...header } : start;
}

/** A cache, since many consecutive entries have the same command, and a name is compared faster than hashed. */
let latestSpec: CommandSpec | undefined;

function specOf(name: ByteString): CommandSpec {
  if (latestSpec?.name !== name) latestSpec = findCommand(name);
  if (!latestSpec) throw newerVersion(`the log holds the command ${printable(name, nameCharsMax)}`);
  return latestSpec;
}

function readHeader(version: number, reader: CommandReader): Header {
  if (version !== memoryVersion.charCodeAt(0)) return readRuleSetHeader(version, reader);
  const usedBytesMax = reader.takeNumber();
  return { ...readRuleSetHeader(reader.takeNumber(), reader), usedBytesMax };
}

function readRuleSetHeader(version: number, reader: CommandReader): Header {
  if (version !== ruleSetVersion.charCodeAt(0)) return readCommandHeader(version, reader);
  const ruleSet = reader.takeNumber();
  return { ...readCommandHeader(reader.takeNumber(), reader), ruleSet };
}

function readCommandHeader(version: number, reader: CommandReader): Header {
  const hasDate = version === dateVersion.charCodeAt(0);
  const hasDatabase = hasDate || version === databaseVersion.charCodeAt(0);
  const isKnown = hasDatabase || version === formatVersion.charCodeAt(0);
  if (version > latestVersion) throw newerVersion(`the log holds an entry of format ${version}`);
  assert(isKnown, 'an entry is no command', version);
  const database = hasDatabase ? reader.takeNumber() : 0;
  const dateMs = hasDate ? reader.takeNumber() : undefined;
  const logTimeMs = reader.takeNumber();
  const session = takeSession(reader);
  const argCount = reader.takeNumber();
  if (dateMs === undefined) return { database, logTimeMs, session, argCount };
  return { database, logTimeMs, session, argCount, dateMs };
}

function withCommand(
  { database, logTimeMs, session, argCount, dateMs }: Header,
  spec: CommandSpec,
  args: readonly ByteString[],
): CommandStart {
  if (dateMs === undefined) return { spec, args, database, logTimeMs, session, argCount };
  return { spec, args, database, logTimeMs, session, argCount, dateMs };
}

/** Most commands have one or two arguments. An array that is made with them takes a fifth of the memory. */
function takeArgs(reader: CommandReader, count: number): ByteString[] {
  if (count === 1) return [reader.takeBytes()];
  if (count === 2) return [reader.takeBytes(), reader.takeBytes()];
  const args: ByteString[] = [];
  while (args.length < count) args.push(reader.takeBytes());
  return args;
}

function takeSession(reader: CommandReader): SessionSerial | null {
  const id = reader.takeBytes();
  return id === '' ? null : { id, serial: reader.takeNumber() };
}
