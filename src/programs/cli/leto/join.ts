/**
 * The client side of joining: asks an existing member, over the Redis protocol, for the cluster's id and members, and
 * to add this node. leto-node.ts decides how the process reacts to a refusal.
 *
 * A node creates its data before it asks to join. So if its folder is empty although its id is already a member, the
 * node must have lost its data.
 */

import { setTimeout } from 'node:timers/promises';
import { badOption, LetoError } from '../../../core/base/index.ts';
import {
  type Address,
  formatAddress,
  type NodeId,
  nodeId,
  parseAddress,
} from '../../../core/control/index.ts';
import {
  ClientConnection,
  ConnectionClosed,
  explainRefusal,
  fieldsIn,
  integerIn,
  logIn,
  type RespReply,
  readWithoutRedirect,
  tools,
} from '../../../node/client/index.ts';
import { probePort, toTlsDialOptions } from '../../../node/runtime/index.ts';
import { askForRespPort, type MemberEndpoint } from './http-member.ts';

/** How long to wait for an answer before the member is asked again. */
const answerMsMax = 5000;
const backoffMsMin = 50;
const backoffMsMax = 2000;
export const reportedReasonsMax = 10;
/** How long to wait for the answer to JOIN or LEAVE before it is sent again. */
export const changeMsMax = 60_000;

export type { MemberEndpoint };

/** How long to keep asking, and a signal to give up earlier. */
export interface RetryLimits {
  readonly retryMsMax: number;
  readonly signal: AbortSignal;
  /** Called before a retry with the reason why the last attempt failed, once for each reason. */
  readonly onRetry?: (reason: string) => void;
}

/** The outcome of asking once: a result, or the reason to ask again. */
export type JoinAttempt<T> = { readonly result: T } | { readonly retryReason: string };

type Joiner = { readonly id: NodeId; readonly raft: Address };

export const noClusterYet = 'it is not in a cluster yet';
export const unreachedAdvice =
  'check -advertise, the firewall, and that all nodes have the same secret';
const statusCommand = ['raft', 'status'];
/** A dummy read, used to wait until a node has applied all entries committed before it (dissertation 6.4). */
const catchUpCommand = ['exists', 'leto'];

/**
 * Asks a member for its cluster id, and retries until it has one.
 * @throws {LetoError} LETO_TIMED_OUT; LETO_NODE_STATE on a permanent refusal; LETO_BAD_OPTION when the address is not a
 * client port
 */
export function askForCluster(member: MemberEndpoint, limits: RetryLimits): Promise<string> {
  const { signal } = limits;
  return retryUntilDeadline(member, limits, async () => {
    const asking = ask(member, [statusCommand], answerMsMax, signal);
    const status = fieldsIn(await asking.catch((error) => explainHangUp(member, error, signal)));
    const [clusterId] = textsIn(status.get('clusterId'));
    if (clusterId) return { result: clusterId };
    if (textsIn(status.get('voters')).length === 0) return { retryReason: noClusterYet };
    throw joinRefusedError(member, 'its nodes are managed by a supervisor; use `leto-cluster add`');
  });
}

/** Rethrows a connection error, or a clearer one if -join was mistakenly given a node's Raft port. */
async function explainHangUp(
  member: MemberEndpoint,
  error: unknown,
  signal: AbortSignal,
): Promise<never> {
  const isSilent = error instanceof ConnectionClosed && error.foreignStart === null;
  if (!isSilent || signal.aborted || (await probePort(member, member.tls)) !== 'raft') throw error;
  throw badOption(
    `${formatAddress(member)} is the Raft port of a node, which is only for its peers; give -join the ` +
      '-p, -http or -listen address of that node',
  );
}

/**
 * Replaces a member's HTTP port with its Redis port, for -backup. Returns `member` unchanged if it is not HTTP or is unreachable.
 * @throws {LetoError} whatever `askForRespPort` throws
 */
export async function withRespPort(member: MemberEndpoint): Promise<MemberEndpoint> {
  const { signal } = new AbortController();
  const anonymous = { ...member, user: null, password: null };
  const failure = await askRespPort(anonymous, [['ping']], answerMsMax, signal).catch(
    (error) => error,
  );
  if (!isFromHttpPort(failure)) return member;
  return askForRespPort(member, tools.letoBackup, signal).catch((error) => {
    if (error instanceof LetoError) throw error;
    return member;
  });
}

/** A member's view of its cluster. The membership is the latest in its log, committed or not. */
export interface MemberStatus {
  readonly clusterId: string | null;
  readonly voters: readonly string[];
  /** The voters and the learners. */
  readonly members: readonly string[];
  readonly addresses: ReadonlyMap<string, string>;
  readonly storeIds: ReadonlyMap<string, string>;
  readonly term: number;
  readonly lastLogIndex: number;
  readonly commitIndex: number;
}

/**
 * Asks a member once for its status, after a linearizable read that brings it up to date. A stale member list could
 * make this node look new when it is really an existing member that has lost its data.
 * @throws {LetoError} LETO_NODE_STATE on a permanent refusal
 * @throws any connection error
 */
export async function askForStatus(
  member: MemberEndpoint,
  signal: AbortSignal,
): Promise<JoinAttempt<MemberStatus>> {
  const asking = ask(member, [catchUpCommand, statusCommand], answerMsMax, signal);
  const reply = await asking.catch((error) => explainHangUp(member, error, signal));
  if (reply.type === 'error') return { retryReason: reply.text };
  const status = fieldsIn(reply);
  const voters = textsIn(status.get('voters'));
  const byMember = (field: string) =>
    new Map([...fieldsIn(status.get(field))].map(([id, text]) => [id, textsIn(text).join()]));
  return {
    result: {
      clusterId: textsIn(status.get('clusterId'))[0] ?? null,
      voters,
      members: [...voters, ...textsIn(status.get('learners'))],
      addresses: byMember('addresses'),
      storeIds: byMember('storeIds'),
      term: integerIn(status.get('term')),
      lastLogIndex: integerIn(status.get('lastLogIndex')),
      commitIndex: integerIn(status.get('commitIndex')),
    },
  };
}

/**
 * Sends JOIN or LEAVE once to a member, which passes it on to the leader.
 * @throws whatever `askForStatus` throws
 */
export async function askForChange(
  member: MemberEndpoint,
  command: readonly string[],
  msMax: number,
  signal: AbortSignal,
): Promise<JoinAttempt<void>> {
  const reply = await ask(member, [command], msMax, signal);
  if (reply.type === 'simple') return { result: undefined };
  return { retryReason: 'text' in reply ? reply.text : `unexpected reply of type ${reply.type}` };
}

/**
 * Asks a member once for the Raft addresses of all members. For the member itself, its current address overrides the
 * recorded one. Returns null when it belongs to another cluster, or to none yet.
 * @throws {LetoError} LETO_NODE_STATE on a permanent refusal
 * @throws any connection error
 */
export async function askForAddresses(
  member: MemberEndpoint,
  clusterId: string,
  signal: AbortSignal,
): Promise<ReadonlyMap<NodeId, Address> | null> {
  const status = fieldsIn(await ask(member, [statusCommand], answerMsMax, signal));
  if (textsIn(status.get('clusterId'))[0] !== clusterId) return null;
  const texts = ['addresses', 'id', 'raftAddress'].flatMap((name) => textsIn(status.get(name)));
  const addresses = new Map<NodeId, Address>();
  for (let at = 0; at + 1 < texts.length; at += 2) {
    const address = parseAddress(texts[at + 1] ?? '');
    if (address) addresses.set(nodeId(texts[at] ?? ''), address);
  }
  return addresses;
}

/**
 * Sends JOIN to a member, which forwards it to the leader. Retries until this node is a voter, and resolves with true.
 * Resolves with false instead of retrying once `isReached()`: the node then knows other members to ask.
 * @throws {LetoError} LETO_TIMED_OUT; LETO_NODE_STATE on a permanent refusal
 */
export function askToJoin(
  member: MemberEndpoint,
  joiner: Joiner,
  limits: RetryLimits,
  isReached = () => false,
): Promise<boolean> {
  // JOIN is answered only once this node has caught up with the log, so let it wait until the deadline.
  return retryUntilDeadline(member, limits, (leftMs) =>
    askOnceToJoin(member, joiner, leftMs, limits.signal, isReached),
  );
}

/** One attempt of `askToJoin`. */
export async function askOnceToJoin(
  member: MemberEndpoint,
  { id, raft }: Joiner,
  msMax: number,
  signal: AbortSignal,
  isReached: () => boolean,
): Promise<JoinAttempt<boolean>> {
  const asking = askForChange(member, ['join', formatAddress(raft), id], msMax, signal);
  const outcome = await asking.catch((error) => toAttempt(member, error));
  if ('result' in outcome) return { result: true };
  return isReached() ? { result: false } : outcome;
}

/** Removes the learner that a failed JOIN has left. True if there was one with this id and address, and it is gone. */
export async function withdrawJoin(member: MemberEndpoint, joiner: Joiner, signal: AbortSignal) {
  const status = await askForStatus(member, signal);
  if (!('result' in status) || status.result.voters.includes(joiner.id)) return false;
  if (status.result.addresses.get(joiner.id) !== formatAddress(joiner.raft)) return false;
  return 'result' in (await askForChange(member, ['leave', joiner.id], answerMsMax, signal));
}

/**
 * Retries a request to a cluster member, with backoff, until it has a result. Connection errors are retried too.
 * @throws {LetoError} LETO_TIMED_OUT, or what `attempt` throws
 */
export async function retryUntilDeadline<T>(
  member: MemberEndpoint,
  { retryMsMax, signal, onRetry }: RetryLimits,
  attempt: (leftMs: number) => Promise<JoinAttempt<T>>,
): Promise<T> {
  const deadlineMs = performance.now() + retryMsMax;
  const reported = new Set<string>();
  for (let backoffMs = backoffMsMin; ; backoffMs = Math.min(2 * backoffMs, backoffMsMax)) {
    const leftMs = Math.max(1, deadlineMs - performance.now());
    const outcome = await attempt(leftMs).catch((error) => toAttempt(member, error));
    signal.throwIfAborted();
    if ('result' in outcome) return outcome.result;
    const hasTime = performance.now() + backoffMs < deadlineMs;
    if (hasTime && !reported.has(outcome.retryReason) && reported.size < reportedReasonsMax) {
      reported.add(outcome.retryReason);
      onRetry?.(outcome.retryReason);
    }
    if (hasTime) await setTimeout(backoffMs, null, { signal });
    // Also give up if the sleep left almost no time: a last attempt would time out and hide the real failure.
    if (!hasTime || performance.now() + backoffMsMin >= deadlineMs)
      throw joinTimeoutError(member, outcome.retryReason);
  }
}

/** Turns a connection failure into a reason to retry. A LetoError is permanent, and is rethrown. */
function toAttempt(member: MemberEndpoint, error: unknown): { readonly retryReason: string } {
  if (error instanceof LetoError) throw error;
  return { retryReason: failureText(member, error as NodeJS.ErrnoException) };
}

const unknownHost = 'its host name is unknown';
const failureCauses: Readonly<Record<string, string>> = {
  ECONNREFUSED: 'nothing listens there',
  ENOTFOUND: unknownHost,
  EAI_AGAIN: unknownHost,
  ERR_SSL_WRONG_VERSION_NUMBER: 'it does not use TLS, and this node does',
};

/** Says why a request to a member has failed. */
export function failureText({ tls }: MemberEndpoint, error: NodeJS.ErrnoException): string {
  if (error instanceof LetoError) return error.message;
  if (error instanceof ConnectionClosed) {
    const what =
      error.foreignStart === null ? 'closed the connection' : 'speaks neither Redis nor HTTP';
    return `it ${what}; ${tls ? 'check that both nodes have the same -tls-ca' : 'if it uses TLS, give -tls-cert, -tls-key and -tls-ca'}`;
  }
  const { code = '', message } = error;
  const isHandshakeCut = tls !== null && code === 'ECONNRESET';
  const cause = isHandshakeCut ? 'it hung up; check that it uses TLS too' : failureCauses[code];
  // A host with several addresses, such as localhost, fails with a code and an empty message.
  return cause === undefined ? message.trim() || code : `${cause} (${code})`;
}

function isFromHttpPort(error: unknown): boolean {
  return error instanceof ConnectionClosed && error.foreignStart?.startsWith('HTTP/') === true;
}

/**
 * Sends commands to a member whose address may be its Redis or its HTTP port. Tries Redis first, because an HTTP port
 * answers that with a plain 400, whereas a Redis port logs an HTTP request as an attack.
 */
async function ask(
  member: MemberEndpoint,
  commands: readonly (readonly string[])[],
  msMax: number,
  signal: AbortSignal,
): Promise<RespReply> {
  try {
    return await askRespPort(member, commands, msMax, signal);
  } catch (error) {
    if (!isFromHttpPort(error)) throw error;
  }
  const resp = await askForRespPort(member, tools.join, signal);
  return askRespPort(resp, commands, msMax, signal).catch((error) => {
    if (error instanceof LetoError) throw error;
    throw new Error(`its Redis port is ${resp.port}, but ${failureText(resp, error)}`);
  });
}

/**
 * Sends the commands in order; returns the last reply, or the first that is an error.
 * @throws {LetoError} LETO_NODE_STATE on a permanent refusal
 */
async function askRespPort(
  member: MemberEndpoint,
  commands: readonly (readonly string[])[],
  msMax: number,
  signal: AbortSignal,
): Promise<RespReply> {
  const tls = member.tls && toTlsDialOptions(member.tls);
  using connection = await ClientConnection.open({ ...member, tls }, msMax, signal);
  const login = await logIn(member, (words) => connection.ask(words));
  let reply = checkFinal(member, login ?? { type: 'null' });
  for (const command of commands) {
    if (reply.type === 'error') break;
    reply = checkFinal(
      member,
      await readWithoutRedirect(command, (words) => connection.ask(words)),
    );
  }
  return reply;
}

/**
 * Throws on the permanent errors ERR, NOAUTH and WRONGPASS. Returns any other reply, including transient errors. NOPERM
 * is permanent only with `-user`: a node without it waits for the operator to grant the permission.
 * @throws {LetoError} LETO_NODE_STATE
 */
function checkFinal(member: MemberEndpoint, reply: RespReply): RespReply {
  if (reply.type !== 'error') return reply;
  const refusal = explainRefusal(reply.text, member, tools.join);
  if (refusal && !member.user && reply.text.startsWith('NOPERM'))
    return { ...reply, text: refusal };
  if (refusal) throw joinRefusedError(member, refusal);
  if (reply.text.split(' ', 1)[0] === 'ERR') throw joinRefusedError(member, reply.text);
  return reply;
}

function textsIn(reply: RespReply | undefined): string[] {
  if (reply?.type === 'bulk') return [reply.bytes];
  return reply?.type === 'array' ? reply.items.flatMap(textsIn) : [];
}

function joinRefusedError(member: Address, reason: string): LetoError {
  const message = `${formatAddress(member)} refused the join: ${reason}`;
  return new LetoError('LETO_NODE_STATE', message);
}

function joinTimeoutError(member: Address, reason: string): LetoError {
  const message = `timed out asking ${formatAddress(member)} to let this node join: ${reason}; check that it runs and knows a leader, then start this node again`;
  return new LetoError('LETO_TIMED_OUT', message);
}
