/** PING, ECHO, SELECT, TIME, WAIT and (S)PUBLISH for Lua scripts. The server has separate implementations for clients. */

import {
  arrayReply,
  bulkReply,
  errorReply,
  integerReply,
  notAnIntegerReply,
  okReply,
  type Reply,
} from '../../../base/index.ts';
import { ScriptLimitError } from '../../../lua/index.ts';
import type { Args } from '../../arguments/arguments.ts';
import { findDatabase } from '../../arguments/database-number.ts';
import type { CommandCost, ScriptTrait } from '../../command-spec/command-cost.ts';
import { parseInt64 } from '../../numbers/integers.ts';
import type { Store } from '../../store/store.ts';
import { sortSteps } from '../keys/sort-command.ts';
import type { JudgedCommand } from '../users/permissions.ts';
import { elementScanSteps, messageSteps } from './command-steps.ts';

export const readOnlyReply = errorReply(
  'ERR Write commands are not allowed from read-only scripts.',
);

/** Returns the error for a read-only script that writes or publishes, or null if the node lets this call run. */
export function refuseWrite({ scripts }: Store, name: string, args: Args): Reply | null {
  return scripts.refusal ? scripts.refusal(name, args) : readOnlyReply;
}

/** The estimated memory overhead per published message. */
const messageBytes = 64;

/** The state of the running script that the commands in this file may read or change. */
interface PlainScope {
  readonly nowMs: number;
  readonly isReadOnly: boolean;
  store: Store;
  publishedBytes: number;
}

type Run = (args: Args, scope: PlainScope) => Reply;

export interface PlainCommand extends JudgedCommand {
  readonly argCount: readonly [min: number, max: number];
  readonly cost: CommandCost;
  readonly run: Run;
}

const common = { kind: null, keys: null, group: 'connection', categories: ['fast'] } as const;
const publishing = {
  ...common,
  group: 'pubsub',
  argCount: [2, 2],
  channels: 'first',
  cost: { elements: null, scriptSteps: messageSteps },
} as const;

const all: readonly PlainCommand[] = [
  {
    ...common,
    name: 'ping',
    argCount: [0, Number.POSITIVE_INFINITY],
    cost: { elements: null, inScripts: ['lookUp'] },
    run: ping,
  },
  {
    ...common,
    name: 'echo',
    argCount: [1, 1],
    cost: { elements: null },
    run: ([text = '']) => bulkReply(text),
  },
  { ...common, name: 'select', argCount: [1, 1], cost: { elements: null }, run: select },
  {
    ...common,
    name: 'time',
    group: 'server',
    argCount: [0, 0],
    cost: { elements: null, inScripts: ['lookUp'] },
    run: (_args, { nowMs, store }) => timeReply(nowMs + (store.owner.dateAheadMs ?? 0)),
  },
  {
    ...common,
    name: 'wait',
    categories: [],
    argCount: [2, 2],
    cost: { elements: null },
    run: wait,
  },
  { ...publishing, name: 'publish', run: publishCommand(false) },
  { ...publishing, name: 'spublish', run: publishCommand(true) },
];

export const plainCommands: ReadonlyMap<string, PlainCommand> = new Map(
  all.map((command) => [command.name, command]),
);

/**
 * Returns the cost of a script's call to a command that does not exist. Earlier releases derived costs from patterns in
 * the lower-case name, and replaying their logs must give the same results. Do not add real commands here.
 */
export function costOfUnknown(name: string): CommandCost {
  const inScripts: ScriptTrait[] = [];
  if (/^(geo|bitfield|sort|[sz](union|inter|diff))|float$/.test(name)) inScripts.push('slow');
  if (/^(z|geo|p?expire|persist|rename)/.test(name)) inScripts.push('tree');
  const cost = { elements: null, inScripts };
  if (name.endsWith('scan')) return { ...cost, scriptSteps: elementScanSteps };
  if (name.endsWith('publish')) return { ...cost, scriptSteps: messageSteps };
  return name.startsWith('sort') ? { ...cost, scriptSteps: sortSteps } : cost;
}

/**
 * PUBLISH from a script always reports 0 receivers, because each node has different subscribers and a script must get
 * the same result on all nodes.
 */
function publishCommand(isSharded: boolean): Run {
  return ([channel = '', text = ''], scope) => {
    const { store, isReadOnly } = scope;
    const refusal =
      isReadOnly && refuseWrite(store, isSharded ? 'spublish' : 'publish', [channel, text]);
    if (refusal) return refusal;
    const { publishedBytesMax } = store.owner.rules;
    scope.publishedBytes += messageBytes + channel.length + text.length;
    if (scope.publishedBytes > publishedBytesMax)
      throw new ScriptLimitError(
        `the script was ended since it published more than ${publishedBytesMax} bytes`,
      );
    store.scripts.published.add({ isSharded, channel, text });
    return integerReply(0);
  };
}

function ping([text, ...others]: Args): Reply {
  if (others.length > 0) return errorReply("ERR wrong number of arguments for 'ping' command");
  return text === undefined ? { type: 'simple', text: 'PONG' } : bulkReply(text);
}

/** WAIT in a script never waits, as in Redis. It counts no followers, because only the leader knows how far they are. */
function wait([count = '', timeout = '']: Args, { store }: PlainScope): Reply {
  // Only a node that acts as a replica replaces the refusals of its scripts.
  if (store.scripts.refusal) return errorReply('ERR WAIT cannot be used with replica instances.');
  if (parseInt64(count) === null) return notAnIntegerReply;
  const timeoutMs = parseInt64(timeout);
  if (timeoutMs === null) return errorReply('ERR timeout is not an integer or out of range');
  return timeoutMs < 0 ? errorReply('ERR timeout is negative') : integerReply(0);
}

/** Selects a database for the rest of the script. The calling client's selected database does not change. */
function select([text = '']: Args, scope: PlainScope): Reply {
  const number = findDatabase(text);
  if (typeof number !== 'number') return number;
  scope.store = scope.store.owner.database(number);
  return okReply;
}

/**
 * Formats the reply to TIME, which is frozen during a script as in Redis. `dateMs` is Unix time or, if the script's log
 * entry carries none, the replicated clock that is used for key expiry.
 */
export function timeReply(dateMs: number, fractionUs = 0): Reply {
  const [seconds, milliseconds] = [Math.floor(dateMs / 1000), dateMs % 1000];
  return arrayReply([bulkReply(`${seconds}`), bulkReply(`${milliseconds * 1000 + fractionUs}`)]);
}
