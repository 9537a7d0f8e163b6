/** Validates each line that a node writes. The harness, the checks and the UIs trust whatever passes here. */

import { joinNames } from '../../../core/base/index.ts';
import {
  type DoneBody,
  harnessName,
  type LabAnswer,
  type LabEntry,
  labInputTypes,
  protocolVersion,
  snapshotsVersion,
} from '../cluster/protocol.ts';
import {
  checkFields,
  checkSpelling,
  type FieldKind,
  type FieldKinds,
  type Fields,
  isFields,
  isRespelled,
  shownValue,
  WireMistake,
} from './fields.ts';

/** Upper bounds far beyond any real run. A larger number is a bug, and is rejected before anything loops up to it. */
const indexMax = 1_000_000;
const termMax = 1_000_000_000;
const electionTimerMsMin = 10;
const electionTimerMsMax = 10_000;
const typeLengthMax = 64;
const customLengthMax = 2 ** 20;

function wholeUpTo(max: number, min = 0): FieldKind {
  return {
    fits: (value) => Number.isInteger(value) && Number(value) >= min && Number(value) <= max,
    wanted: `a whole number from ${min} to ${max}`,
  };
}

function oneOf(...words: string[]): FieldKind {
  return {
    fits: (value) => words.includes(value as string),
    wanted: `one of ${joinNames(words.map(shownValue))}`,
  };
}

function optional(kind: FieldKind): FieldKind {
  return { ...kind, wanted: `null or ${kind.wanted}`, isOptional: true };
}

const term = wholeUpTo(termMax);
const index = wholeUpTo(indexMax);
const flag: FieldKind = { fits: (value) => typeof value === 'boolean', wanted: 'true or false' };
const text: FieldKind = { fits: (value) => typeof value === 'string', wanted: 'a string' };
const object: FieldKind = { fits: isFields, wanted: 'an object' };
const list: FieldKind = { fits: Array.isArray, wanted: 'a list' };
const nodeId: FieldKind = {
  fits: (value, nodeIds) => nodeIds.includes(value as string),
  wanted: 'one of the nodeIds of Init, such as "n1"',
};
const clientId: FieldKind = {
  fits: (value) => typeof value === 'string' && /^c\d{1,15}$/.test(value),
  wanted: 'the client of a command, such as "c1"',
};
const indexByNode: FieldKind = {
  fits: (value, nodeIds) =>
    isFields(value) &&
    Object.keys(value).every((id) => nodeIds.includes(id) && index.fits(value[id], nodeIds)),
  wanted: `an object such as {"n2":1,"n3":1}, with ${index.wanted} for each node`,
};
const diskField = oneOf('currentTerm', 'votedFor', 'log', 'custom');

const kindsOf = (kinds: Record<string, FieldKind>): FieldKinds => Object.entries(kinds);

const envelopeKinds = kindsOf({ src: text, dest: text, body: object });
const entryKinds = kindsOf({ term, command: optional(object) });
const getKinds = kindsOf({ client: clientId, op: oneOf('set', 'get'), key: text });
const setKinds: FieldKinds = [...getKinds, ['value', text]];
const logKinds = kindsOf({ from: wholeUpTo(indexMax, 1), entries: optional(list) });
const snapshotKinds = kindsOf({
  lastIncludedIndex: index,
  lastIncludedTerm: term,
  store: optional({
    fits: (value) =>
      isFields(value) && Object.values(value).every((one) => typeof one === 'string'),
    wanted: 'an object such as {"x":"1"}, with a string for each key that was set',
  }),
});
const doneKinds = kindsOf({
  role: oneOf('follower', 'candidate', 'leader'),
  currentTerm: term,
  votedFor: optional(nodeId),
  commitIndex: index,
  lastApplied: index,
  log: optional({ ...object, wanted: 'an object with from and entries' }),
  persist: optional({
    fits: (value, ids) => Array.isArray(value) && value.every((name) => diskField.fits(name, ids)),
    wanted: `a list in which each item is ${diskField.wanted}`,
  }),
  electionTimerMs: optional({
    fits: (value) =>
      typeof value === 'number' && value >= electionTimerMsMin && value <= electionTimerMsMax,
    wanted: `a number of milliseconds from ${electionTimerMsMin} to ${electionTimerMsMax}`,
  }),
  leaderId: optional(nodeId),
  nextIndex: optional(indexByNode),
  matchIndex: optional(indexByNode),
});
const doneNames = new Set(['type', ...doneKinds.map(([name]) => name)]);

const bodyKinds = new Map<unknown, FieldKinds>(
  Object.entries({
    RequestVote: kindsOf({ term, candidateId: nodeId, lastLogIndex: index, lastLogTerm: term }),
    RequestVoteReply: kindsOf({ term, voteGranted: flag }),
    AppendEntries: kindsOf({
      term,
      leaderId: nodeId,
      prevLogIndex: index,
      prevLogTerm: term,
      entries: optional(list),
      leaderCommit: index,
    }),
    AppendEntriesReply: kindsOf({ term, success: flag }),
    ClientReply: kindsOf({ ok: flag, value: optional(text), leaderId: optional(nodeId) }),
    Done: doneKinds,
  }),
);
const typeName: FieldKind = {
  fits: (value) => typeof value === 'string' && value !== '' && value.length <= typeLengthMax,
  wanted: `a string of 1 to ${typeLengthMax} characters`,
};
const successKinds = kindsOf({ matchIndex: optional(index) });
/** A rejection may carry matchIndex -1, which some implementations use for "nothing matches". */
const refusalKinds = kindsOf({ matchIndex: optional(wholeUpTo(indexMax, -1)) });

/** The node whose output is being parsed, and all nodes of its cluster. */
export interface WireSender {
  readonly nodeId: string;
  readonly nodeIds: readonly string[];
  /** The version that the node declared in its answer to `Init`. */
  readonly protocolVersion?: number | undefined;
}

/** @throws {WireMistake} */
export function readEnvelope(
  line: Fields,
  sender: WireSender,
): LabAnswer['messages'][number] | DoneBody {
  const { nodeId: src, nodeIds } = sender;
  if (line.body === undefined && line.type !== undefined) {
    throw new WireMistake('It has no envelope. Write {"src": ..., "dest": ..., "body": {...}}.');
  }
  checkFields('the line', line, envelopeKinds, nodeIds);
  const { dest, body } = line as { dest: string; body: Fields };
  checkVersion(body);
  if (!bodyKinds.has(body.type)) checkCustomType(body);
  const type = body.type as string;
  if (line.src !== src) {
    throw new WireMistake(
      `Its src is ${shownValue(line.src)}. It must be the node's id, "${src}".`,
    );
  }
  checkDest(type, dest, sender);
  checkNextIndex(type, body);
  checkFields(type, body, bodyKinds.get(type) ?? [], nodeIds);
  if (type === 'Done') return readDone(body, sender);
  if (type === 'AppendEntries') body.entries = readEntries(body, type, nodeIds);
  if (type === 'AppendEntriesReply')
    checkFields(type, body, body.success ? successKinds : refusalKinds, nodeIds);
  return { src, dest, body } as unknown as LabAnswer['messages'][number];
}

/** Rejects a node that speaks a newer protocol version. Call before other validation, which such a node may fail. */
function checkVersion({ type, protocolVersion: version }: Fields): void {
  if (type !== 'Done' || typeof version !== 'number' || version <= protocolVersion) return;
  throw new WireMistake(
    `It speaks version ${version} of the protocol, and this lab only up to ${protocolVersion}. Upgrade leto-cluster.`,
  );
}

/** Names the cause of a negative index, which a leader only gets to by lowering nextIndex too far. */
function checkNextIndex(type: string, body: Fields): void {
  const indexes = type === 'Done' && isFields(body.nextIndex) ? Object.values(body.nextIndex) : [];
  const isNegative = (value: unknown) => typeof value === 'number' && value < 0;
  if (!indexes.some(isNegative) && !(type === 'AppendEntries' && isNegative(body.prevLogIndex)))
    return;
  throw new WireMistake(
    'Its nextIndex has fallen below 1, the index of the first entry. Never lower it further than that.',
  );
}

function checkCustomType(body: Fields): void {
  checkFields('the body', body, [['type', typeName]], []);
  const type = body.type as string;
  const found = `The type of its body is ${shownValue(type)}`;
  const meant = [...bodyKinds.keys()].find((known) => isRespelled(type, String(known)));
  if (meant) throw new WireMistake(`${found}: did you mean ${meant}?`);
  if (labInputTypes.includes(type))
    throw new WireMistake(`${found}, which only the lab sends. Choose another type.`);
}

function checkDest(type: string, dest: string, { nodeId: self, nodeIds }: WireSender): void {
  let wanted: string;
  if (type === 'Done') {
    if (dest === harnessName) return;
    wanted = `"${harnessName}"`;
  } else if (type === 'ClientReply') {
    if (clientId.fits(dest, nodeIds)) return;
    wanted = clientId.wanted;
  } else {
    if (dest !== self && nodeIds.includes(dest)) return;
    const others = 'the lab takes only Done, and a client only ClientReply';
    wanted = `one of the other nodeIds of Init: ${dest === self ? 'a node sends nothing to itself' : others}`;
  }
  throw new WireMistake(`The dest of ${type} is ${shownValue(dest)}. It must be ${wanted}.`);
}

/**
 * Parses a list of log entries. `entries` and `command` may be null or missing, because some languages serialize an
 * empty list as null, and omit null fields.
 */
function readEntries(holder: Fields, owner: string, nodeIds: readonly string[]): LabEntry[] {
  if (holder.entries === undefined) checkSpelling(owner, holder, 'entries');
  const entries = (holder.entries ?? []) as unknown[];
  for (const entry of entries) {
    if (!isFields(entry)) {
      throw new WireMistake(
        `In ${owner}, an entry is ${shownValue(entry)}. It must be an object with term and command.`,
      );
    }
    checkFields('an entry', entry, entryKinds, nodeIds);
    if (entry.command === undefined) checkSpelling('an entry', entry, 'command');
    entry.command ??= null;
    const command = entry.command as Fields | null;
    if (command) checkFields('a command', command, command.op === 'set' ? setKinds : getKinds, []);
  }
  return entries as LabEntry[];
}

/** Parses the `Done` message that ends a node's response. Unknown fields are dropped, as nothing reads them. */
function readDone(body: Fields, sender: WireSender): DoneBody {
  const { nodeIds } = sender;
  // Report misspelled optional fields, which would otherwise be silently ignored.
  if (Object.keys(body).some((name) => !doneNames.has(name)))
    for (const name of doneNames) if (!(name in body)) checkSpelling('Done', body, name);
  const done: Fields = { type: 'Done', votedFor: null };
  for (const [name] of doneKinds) if ((body[name] ?? null) !== null) done[name] = body[name];
  if (isFields(body.log)) {
    const owner = 'the log of Done';
    checkFields(owner, body.log, logKinds, nodeIds);
    done.log = { from: body.log.from, entries: readEntries(body.log, owner, nodeIds) };
  }
  if ((done.persist as string[] | undefined)?.includes('custom')) done.custom = readCustom(body);
  if (includesSnapshots(body.protocolVersion)) done.protocolVersion = body.protocolVersion;
  if (hasSnapshot(body, sender)) done.snapshot = readSnapshot(body);
  return done as unknown as DoneBody;
}

/** Before version 3, the name was free for a node's own use. */
function hasSnapshot({ snapshot, protocolVersion: version }: Fields, sender: WireSender): boolean {
  return !!snapshot && includesSnapshots(version ?? sender.protocolVersion);
}

function includesSnapshots(version: unknown): boolean {
  return typeof version === 'number' && version >= snapshotsVersion;
}

function readSnapshot(body: Fields): Fields {
  checkFields('Done', body, [['snapshot', object]], []);
  const snapshot = body.snapshot as Fields;
  checkFields('the snapshot', snapshot, snapshotKinds, []);
  if (snapshot.store !== undefined) return snapshot;
  checkSpelling('the snapshot', snapshot, 'store');
  throw new WireMistake(
    'In the snapshot, store is missing. It must have the keys and their values.',
  );
}

function readCustom(body: Fields): unknown {
  if (body.custom === undefined) checkSpelling('Done', body, 'custom');
  if (JSON.stringify(body.custom ?? null).length <= customLengthMax) return body.custom;
  throw new WireMistake(`In Done, custom is over ${customLengthMax / 2 ** 20} MiB. Persist less.`);
}
