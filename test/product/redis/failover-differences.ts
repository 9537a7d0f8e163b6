/** Finds where the outcomes of a scene differ between Raft and Redis, and lists the differences that we keep. */

import { findCommand } from '../../../src/core/kv/index.ts';
import type { Scene } from './failover-scenes.ts';
import type { Outcome } from './failover-stage.ts';
import { type ReplyTree, sentText } from './reply-text.ts';

/** An outcome as text, by the names of its parts, such as `reply 2` or `later subscriber`. */
type Parts = Readonly<Record<string, string>>;

interface Difference {
  readonly scene: Scene;
  readonly part: string;
  readonly raft: Parts;
  readonly redis: Parts;
}

const isCallOf = (pattern: RegExp, { call }: Scene) => pattern.test(call.join(' '));

/** The differences that we keep, by the first cell of their rows in the table of failovers. */
export const keptDifferences: Readonly<Record<string, (difference: Difference) => boolean>> = {
  'An error for WAIT in a script': ({ scene, part, redis }) =>
    isCallOf(/^wait /, scene) &&
    /script|function/.test(scene.form) &&
    part.startsWith('reply') &&
    /-ERR/.test(redis[part] ?? ''),
  '`NOSCRIPT` on a former primary after SCRIPT FLUSH on the new one': ({ part, raft }) =>
    part === 'surviving scripts after a flush on the primary' && raft[part] === '*1[":0"]',
  'An ACL user is missing after a failover or a restart': ({ part }) => part === 'surviving users',
  '`READONLY` for ACL SETUSER and ACL DELUSER': ({ scene, part, raft }) =>
    isCallOf(/^acl (set|del)user/, scene) && raft[part] === '-READONLY',
};

/** The data commands whose replies depend on chance, on the time, or on the order of a hash table. */
const unsteadyData =
  /^(keys|scan|randomkey|spop|[shz]rand\w+|sunion|sinter|sdiff|object|function|x(add|info|pending|(auto)?claim))$/;
/** The other commands, apart from these, describe the server itself. */
const steadyOthers =
  /^(ping|echo|select|auth|quit|reset|(un)?watch|multi|exec|discard|\w*subscribe|s?publish)$/;
/** Redis refuses these while it is still saving. */
const saving = /^(save|bgsave|bgrewriteaof)$/;
/** The errors that do not depend on what other scenes have done to the data, or on a node's view as a Sentinel. */
const refusal = /-(?!ERR|WRONGTYPE|NOGROUP|BUSYGROUP|NOQUORUM)\w+/g;

/** Prints each error by its first word. Without `isExact`, any other value is printed only as `value`. */
function show(reply: ReplyTree, isExact: boolean): string {
  if ('line' in reply) {
    if (reply.line.startsWith('-')) return reply.line.split(' ')[0] as string;
    return isExact ? JSON.stringify(reply.line) : 'value';
  }
  const items = reply.items.map((item) => show(item, isExact));
  if (isExact) return `${reply.header}[${items.join(' ')}]`;
  return ['value', ...new Set(items.filter((item) => item !== 'value'))].join(' ');
}

function showReply(name: string, reply: ReplyTree, isConcurrent: boolean): string {
  if (isConcurrent || saving.test(name))
    return show(reply, false).match(refusal)?.join(' ') ?? 'served';
  const text = show(reply, findCommand(name) ? !unsteadyData.test(name) : steadyOthers.test(name));
  const hasRole = /^(role|info|hello)$/.test(name) && text === 'value';
  return (hasRole && /\b(master|slave|replica)\b/.exec(sentText(reply))?.[0]) || text;
}

function partsOf({ call: [name = ''] }: Scene, outcome: Outcome, isConcurrent: boolean): Parts {
  const isFromMonitor = (reply: ReplyTree) => /^\+\d+\.\d+ \[/.test(sentText(reply));
  const replies = outcome.replies
    .filter((reply) => !isFromMonitor(reply))
    .map((reply, at) => [`reply ${at + 1}`, showReply(name, reply, isConcurrent)]);
  const survivors = Object.entries(outcome.survivors).map(([what, text]) => [
    `surviving ${what}`,
    text,
  ]);
  const connection = outcome.hasReconnected ? 'closed by the fault' : 'open';
  return { ...Object.fromEntries([...replies, ...survivors]), connection, ...outcome.seen };
}

type Pair = readonly [raft: Outcome, redis: Outcome];

/**
 * Returns the differences that the fault has made. `plain` is the same scene without a fault.
 *
 * Scenes that ran concurrently are compared only by whether each command was served. They may also have met their fault
 * too early or too late, so Raft may answer as in one of the `otherMoments`, which is compared with Redis separately.
 */
export function differencesIn(
  scene: Scene,
  outcomes: Pair,
  plain: Pair,
  otherMoments: readonly Pair[] | null,
): Difference[] {
  const partsIn = (pair: Pair) =>
    pair.map((outcome) => partsOf(scene, outcome, otherMoments !== null)) as [Parts, Parts];
  const [[raft, redis], [plainRaft, plainRedis]] = [partsIn(outcomes), partsIn(plain)];
  const hasError = (text = '') => /(^|[ [])-[A-Z]/.test(text);
  // Without a fault, Redis may have refused such a call too, but only for its arguments.
  const isRefusedInScript =
    scene.form.includes('script') && findCommand(scene.call[0] ?? '')?.isRefusedInScripts;
  const differsWithoutFault = (part: string) =>
    raft[part] === plainRaft[part] &&
    (raft[part] !== plainRedis[part] || isRefusedInScript) &&
    (redis[part] === plainRedis[part] || hasError(raft[part]) || !hasError(redis[part]));
  // Concurrent scenes with this call flush each other's scripts.
  const isFlushedMeanwhile = (part: string) =>
    otherMoments !== null &&
    isCallOf(/^script flush/, scene) &&
    [raft[part], redis[part]].includes('-NOSCRIPT');
  return Object.keys({ ...raft, ...redis })
    .filter((part) => !isFlushedMeanwhile(part))
    .filter((part) => raft[part] !== redis[part] && !differsWithoutFault(part))
    .filter((part) => !otherMoments?.some((pair) => partsIn(pair)[0][part] === raft[part]))
    .map((part) => ({ scene, part, raft, redis }));
}

export function describeDifference({ scene, part, raft, redis }: Difference): string {
  const call = JSON.stringify(scene.call.join(' ').slice(0, 60));
  const [ours, theirs] = [raft, redis].map((parts) => (parts[part] || 'nothing').slice(0, 100));
  return `${call} ${scene.form}: ${part} is ${ours} on Raft, and ${theirs} on Redis`;
}
