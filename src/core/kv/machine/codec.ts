/**
 * The format of a command in a log entry. Entries outlive the version that wrote them, so a format
 * never changes: a new one gets a new version byte. For snapshots see state-machine-snapshot.ts.
 */

import { assert, type ByteString, encodeNumber, LetoError, printable } from '../../base/index.ts';
import type { Command, CommandSpec } from '../command-spec/command.ts';
import { forgetSessionsCommand } from '../commands/forget-sessions.ts';
import { findCommand } from '../commands/table.ts';
import { type CommandReader, encodeBytes, isEncodable } from '../encoding/entry-fields.ts';
import { EntryReader } from '../encoding/entry-reader.ts';
import { newerVersion } from '../encoding/newer-version.ts';
import { PiecesReader } from '../encoding/pieces-reader.ts';
import { decodePart } from './command-parts.ts';
import { type SessionSerial, sessionIdBytesMax } from './sessions.ts';

/** The metadata that a leader adds to a command when it appends the command's entry. */
export interface CommandMetadata {
  /** The entry's timestamp in whole ms, on the cluster-wide clock. A new leader resumes that clock from its log. */
  readonly logTimeMs: number;
  /** Null when the command has no session. It is then not deduplicated, and runs once per copy in the log. */
  readonly session: SessionSerial | null;
  /** The leader's Unix time in ms when it appended the entry. Only for commands that need the wall clock. */
  readonly dateMs?: number;
  /** Upgrades the state machine to this version of the command limits (rule-sets.ts), starting with this command. */
  readonly ruleSet?: number;
  /** The leader's maxmemory, which is checked when applying a command that can store a lot, such as COPY. */
  readonly usedBytesMax?: number;
}

/**
 * A command is encoded as a version byte, the log time, the session's id and serial (an empty id
 * and no serial when there is no session), the number of arguments, the name, and the arguments.
 * Numbers are LEB128, and strings of bytes follow their length.
 */
const formatVersion = '\u0001';

/** The first byte of an encoded command for a database other than 0. The database number follows it. */
const databaseVersion = '\u0004';

/** The first byte of an encoded command that carries a Unix time. The database number and that time follow it. */
const dateVersion = '\u0005';

/**
 * The version byte of a command that switches to a new set of limits and costs (rule-sets.ts). It is followed by the
 * rule set's number, and then by the encoded command with its own version byte.
 */
const ruleSetVersion = '\u0006';

/**
 * The version byte of a command that carries the leader's maxmemory. It is followed by that limit, and then by the
 * encoded command with its own version byte. Written from version 2 of the limits and costs on (rule-sets.ts).
 */
const memoryVersion = '\u0007';

/**
 * The version byte of a command whose session belongs to a user other than the default one. It is followed by that user's
 * creation number, and then by the encoded command with its own version byte. Written from rule set 5 on.
 */
const sessionOwnerVersion = '\u0009';

/** Only a newer version of this program writes entries with a higher version byte. */
const latestVersion = sessionOwnerVersion.charCodeAt(0);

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
  // Unlike `+`, `join` produces one flat string, which is less work for the garbage collector.
  return pieces.join('');
}

/** When a command is encoded as a list of strings, arguments up to this size share a string, which is faster. */
const joinedBytesMax = 1024;

/**
 * Encodes a command as a list of strings, so that a large command is never copied into a single one.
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

/** Caches the last encoded header, because consecutive entries often have the same one. */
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
  const owner = prefixOf(sessionOwnerVersion, session?.owner || undefined);
  return owner + prefixOf(memoryVersion, usedBytesMax) + prefixOf(ruleSetVersion, ruleSet) + bytes;
}

function prefixOf(version: string, number: number | undefined): ByteString {
  return number === undefined ? '' : version + encodeNumber(number);
}

function encodeVersion(database: number, dateMs: number | undefined): ByteString {
  if (dateMs !== undefined) return dateVersion + encodeNumber(database) + encodeNumber(dateMs);
  return database === 0 ? formatVersion : databaseVersion + encodeNumber(database);
}

/** The version byte of an entry that only advances the replicated clock. The new time follows it. */
const timeVersion = '\u0002';

/** Encodes an entry that has no command, and only advances the replicated clock to `logTimeMs` (whole ms). */
export function encodeTime(logTimeMs: number): ByteString {
  return timeVersion + encodeNumber(logTimeMs);
}

/** Returns the timestamp in ms of an entry that only advances the clock, or null for any other entry. */
export function decodeTime(data: ByteString): number | null {
  if (data[0] !== timeVersion) return null;
  const reader = new EntryReader(data, timeVersion.length);
  const logTimeMs = reader.takeNumber();
  reader.checkEnd();
  return logTimeMs;
}

/** Returns a log entry's timestamp in ms. Returns null for a too-new format, which fails later, when applied. */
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

/** The fields of an entry that precede the command name. */
interface Header extends CommandMetadata {
  readonly database: number;
  readonly argCount: number;
}

/** A partly decoded command: `args` holds only the first arguments, and `argCount` is the full count. */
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

/** Decodes a command's header and its first `argCountMax` arguments, without reading the rest. */
export function decodeStart(data: ByteString, argCountMax: number): CommandStart {
  return readStart(data.charCodeAt(0), new EntryReader(data, formatVersion.length), argCountMax);
}

/**
 * Decodes the header of a command that is not applied yet. Returns null if there is none, or if it is unreadable: such an
 * entry stops the node when it is applied, with a message that says what to do.
 */
export function peekCommand(data: ByteString | undefined): CommandStart | null {
  try {
    return data === undefined || decodeTime(data) !== null ? null : decodeStart(data, 0);
  } catch (error) {
    if (error instanceof LetoError) return null;
    throw error;
  }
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
  const { database, logTimeMs, session, argCount, dateMs, ruleSet, usedBytesMax } = header;
  const start: Draft<CommandStart> = {
    spec: specOf(name),
    args,
    database,
    logTimeMs,
    session,
    argCount,
  };
  if (dateMs !== undefined) start.dateMs = dateMs;
  if (ruleSet !== undefined) start.ruleSet = ruleSet;
  if (usedBytesMax !== undefined) start.usedBytesMax = usedBytesMax;
  return start;
}

/** An object that is still being decoded. Adding its optional fields in place is many times faster than spreading. */
type Draft<T> = { -readonly [Field in keyof T]: T[Field] };

/** Caches the last command lookup. Consecutive entries often repeat a name, and comparing is faster than hashing. */
let latestSpec: CommandSpec | undefined;

function specOf(name: ByteString): CommandSpec {
  if (latestSpec?.name !== name)
    latestSpec = name === forgetSessionsCommand.name ? forgetSessionsCommand : findCommand(name);
  if (!latestSpec) throw newerVersion(`the log holds the command ${printable(name, nameCharsMax)}`);
  return latestSpec;
}

function readHeader(version: number, reader: CommandReader): Header {
  if (version !== sessionOwnerVersion.charCodeAt(0)) return readMemoryHeader(version, reader);
  const owner = reader.takeNumber();
  const header = readMemoryHeader(reader.takeNumber(), reader);
  if (header.session === null) return header;
  const { id, serial } = header.session;
  header.session = { id, serial, owner };
  return header;
}

function readMemoryHeader(version: number, reader: CommandReader): Draft<Header> {
  if (version !== memoryVersion.charCodeAt(0)) return readRuleSetHeader(version, reader);
  const usedBytesMax = reader.takeNumber();
  const header = readRuleSetHeader(reader.takeNumber(), reader);
  header.usedBytesMax = usedBytesMax;
  return header;
}

function readRuleSetHeader(version: number, reader: CommandReader): Draft<Header> {
  if (version !== ruleSetVersion.charCodeAt(0)) return readCommandHeader(version, reader);
  const ruleSet = reader.takeNumber();
  const header = readCommandHeader(reader.takeNumber(), reader);
  header.ruleSet = ruleSet;
  return header;
}

function readCommandHeader(version: number, reader: CommandReader): Draft<Header> {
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

/** Reads a command's arguments. Short lists use array literals, which need 80% less memory than `push` allocates. */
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
