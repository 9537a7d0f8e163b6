/**
 * What the lines of a recording must hold, because the file may come from elsewhere. The schemas cover the fields
 * that readers rely on and allow others; format.ts has the full types.
 */

import * as v from 'valibot';
import { isValidName } from '../../core/control/index.ts';

const number = v.pipe(v.number(), v.finite());
const name = v.pipe(v.string(), v.check(isValidName));
/** Dates are capped at the year 10000, so that adding a recording's duration cannot overflow `Date`. */
const dateMsMax = Date.UTC(10_000, 0);
const date = v.pipe(
  v.string(),
  v.check((text) => Math.abs(Date.parse(text)) <= dateMsMax),
);

/** Matches any object except an array, which valibot's own object schema would accept. */
export const anyObject = v.custom<Readonly<Record<string, unknown>>>(
  (value) => typeof value === 'object' && value !== null && !Array.isArray(value),
);

/** A number or null, because JSON serializes NaN and Infinity as null. */
const figure = v.nullable(number);
const text = v.string();
const names = v.array(name);

function figures<const K extends string>(...keys: readonly K[]) {
  return v.entriesFromList(keys, figure);
}

const report = v.nullish(
  v.object({
    role: v.picklist(['follower', 'preCandidate', 'candidate', 'leader', 'learner']),
    ...v.entriesFromList(['voters', 'learners'], names),
    ...v.entriesFromList(['votedFor', 'leader'], v.nullish(name)),
    ...v.entriesFromList(
      ['term', 'lastLogIndex', 'commitIndex', 'lastApplied', 'snapshotIndex', 'firstLogIndex'],
      number,
    ),
    ...figures('lastLogTerm', 'termStartIndex', 'syncMsP99'),
    ...figures('keys', 'usedBytes', 'clients', 'sessions'),
    peers: v.array(v.object({ id: name, mode: text, ...figures('nextIndex', 'matchIndex') })),
    logTerms: v.array(v.object(figures('from', 'term'))),
    votes: v.nullish(v.object(figures('granted', 'needed'))),
    electionTimer: v.nullish(v.object(figures('leftMs', 'timeoutMs'))),
  }),
);
const request = v.object({
  ...v.entriesFromList(['number', 'order'], number),
  ...v.entriesFromList(['command', 'subject', 'state', 'reply'], text),
});
const node = v.object({
  id: name,
  state: v.picklist(['starting', 'running', 'paused', 'dead', 'unreachable']),
  error: v.nullable(text),
  host: text,
  dataDir: text,
  ...figures('respPort', 'raftPort', 'httpPort', 'startedAtMs'),
  report,
  lastCommands: v.optional(v.array(text)),
  requests: v.nullish(v.object({ notes: v.array(request), waitingCount: number })),
  store: v.nullish(
    v.object({ pairs: v.array(v.object({ key: text, value: text })), count: number }),
  ),
});
const links = v.array(
  v.object({ from: name, to: name, ...figures('drop', 'delayMs', 'jitterMs') }),
);
const faults = v.object({
  disks: v.array(v.object({ node: name, type: text, delayMs: v.optional(figure) })),
  recording: v.nullable(v.object({ file: text, startedAtMs: figure })),
});
const reason = v.pipe(
  v.object({
    ...v.entriesFromList(['type', 'kind', 'master'], v.optional(text)),
    storedBy: v.optional(names),
    granted: v.optional(names),
    from: v.optional(name),
    term: v.optional(figure),
  }),
  v.check(({ type, storedBy }) => type !== 'stored' || storedBy !== undefined),
  v.check(
    ({ type, granted }) => (type !== 'tooFewVotes' && type !== 'majority') || granted !== undefined,
  ),
);
const event = v.object({
  at: date,
  order: number,
  node: v.nullable(name),
  // The event's type is used as an object key, so reject inherited property names such as `constructor`.
  event: v.pipe(
    text,
    v.check((type) => !(type in Object.prototype)),
  ),
  learners: v.optional(names),
  unpersisted: v.optional(v.array(text)),
  text,
  reason: v.optional(reason),
  ...v.entriesFromList(['leader', 'candidate', 'follower', 'target'], v.nullish(name)),
  ...v.entriesFromList(['from', 'to'], v.nullish(v.union([number, name]))),
  ...v.entriesFromList(['term', 'index', 'drop', 'delayMs', 'jitterMs'], v.optional(figure)),
});
const fields = v.objectWithRest(
  { entryTerms: v.optional(v.array(number)) },
  v.union([number, v.boolean()]),
);
const note = v.object({
  from: name,
  to: name,
  type: text,
  term: figure,
  details: text,
  fields: v.optional(fields),
});
const held = v.array(
  v.variant('type', [
    v.object({ type: v.literal('message'), node: name, number, message: note }),
    v.object({ type: v.literal('timer'), node: name, inMs: figure }),
  ]),
);
const act = v.object({ verb: text, nodes: names, atMs: figure });
const step = v.object({ at: v.nullable(date), type: text, text });
const entry = v.object({
  ...v.entriesFromList(['title', 'fate', 'because'], text),
  term: figure,
  command: v.nullish(text),
  steps: v.array(step),
});
const biography = v.object({ index: number, entries: v.array(entry), note: v.nullable(text) });

const view = v.object({
  cluster: name,
  supports: v.optional(v.array(text)),
  engineName: v.optional(text),
  speed: number,
  nodes: v.array(node),
  links,
  faults,
  lastAct: v.nullish(act),
  events: v.array(event),
  notes: v.array(note),
  rates: v.array(v.object({ from: name, to: name, perSecond: figure })),
  held,
  dropped: v.array(biography),
});
const traffic = v.object({
  notes: v.array(note),
  sent: v.array(v.object({ to: name, count: number })),
  overMs: figure,
});

function change<const T extends string, E extends v.ObjectEntries>(type: T, entries: E) {
  return v.object({ type: v.literal(type), ...entries });
}

const telemetry = v.variant('type', [
  change('node', { id: name, change: v.pipe(anyObject, v.partial(node)) }),
  change('nodeAdded', { node }),
  change('nodeRemoved', { id: name }),
  change('rows', { rows: v.array(v.object({ id: name, numbers: v.array(number) })) }),
  change('links', { links }),
  change('faults', { change: v.pipe(anyObject, v.partial(faults)) }),
  change('act', { act }),
  change('speed', { speed: number }),
  change('held', { held }),
  change('dropped', { biography }),
  change('traffic', { from: name, report: traffic }),
  change('event', { event }),
]);

const t = v.pipe(number, v.minValue(0));

export const headSchema = v.object({ cluster: name, startedAt: date, clockMs: v.optional(number) });

/** The schema of a recording's lines after the header. The most frequent variant is tried first. */
export const linesSchema = v.array(
  v.union([
    v.object({ t, telemetry }),
    v.object({ t, view }),
    v.object({ t, missed: v.object({ messages: number, changes: number }) }),
  ]),
);
