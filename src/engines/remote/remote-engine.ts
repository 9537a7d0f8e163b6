/** The engine for remote `leto` processes. It connects as a Redis client, so it sees only what a client can query. */

import { assert, LetoError, shownBytes } from '../../core/base/index.ts';
import {
  type Address,
  type Answers,
  type Capability,
  formatAddress,
  type LogEntryView,
  leaderOf,
  type NodeId,
  newClusterView,
  nothingNewText,
  type Order,
  type Question,
  resolveNode,
  resolveTarget,
  stateError,
} from '../../core/control/index.ts';
import {
  explainRefusal,
  integerIn,
  itemsIn,
  type RespReply,
  stringIn,
  tools,
} from '../../node/client/index.ts';
import { Board, type ClusterEngine } from '../cluster/index.ts';
import {
  connectToMember,
  describeFailure,
  type MemberAccess,
  MemberRefusal,
  poll,
  printableReply,
} from './member-connection.ts';
import { memberSilenceMsMax } from './member-probe.ts';
import { type MemberReading, readMember } from './member-reading.ts';
import { MemberWatch } from './member-watch.ts';

const supports: readonly Capability[] = [
  ...(['raft', 'guarantees', 'preVote', 'clock'] as const),
  ...(['transfer', 'snapshot', 'log', 'getAndSet', 'allCommands'] as const),
];

/** The reply timeout for admin commands: the member's own limit of one minute, plus a margin. */
const adminReplyMsMax = 75_000;

/**
 * Connects to the member at `address`.
 * @throws {LetoError} LETO_NODE_STATE, which says what to check
 */
export async function attachToMembers(
  address: Address,
  access: MemberAccess,
): Promise<ClusterEngine> {
  const first = await firstContact(address, access).catch((error) => {
    const why = describeFailure(error, access, false);
    throw stateError(`can't attach to ${formatAddress(address)}: ${why}`);
  });
  return new RemoteEngine(address, access, first);
}

async function firstContact(address: Address, access: MemberAccess) {
  using connection = await connectToMember(address, access, memberSilenceMsMax);
  const first = await readMember(connection, access);
  if (first.report.voters.length === 0) throw new MemberRefusal('it is not in a cluster yet');
  // Later polls read the log too. Report now if the user may not.
  if (access.user) await poll(connection, access, [['raft', 'log', '0', '0']]);
  return first;
}

class RemoteEngine implements ClusterEngine {
  readonly board = new Board({
    ...newClusterView('leto', 1, []),
    supports,
    engineName: 'attach --join',
  });
  readonly dataDir = '';
  readonly isTemporary = false;
  readonly #access: MemberAccess;
  readonly #clusterId: string | null;
  readonly #watch: MemberWatch;
  readonly #closing = new AbortController();

  constructor(address: Address, access: MemberAccess, first: MemberReading) {
    this.#access = access;
    this.#clusterId = first.clusterId;
    this.#watch = new MemberWatch(this.board, address, access, first);
  }

  async carryOut(order: Order): Promise<readonly NodeId[]> {
    assert(
      order.type === 'transfer' || order.type === 'snapshot',
      'an engine is only given what it supports',
    );
    const ids = resolveTarget(this.board.view, order);
    if (order.type === 'transfer') {
      for (const id of ids) await this.#transfer(id);
      return ids;
    }
    const isAsked = (id: NodeId) =>
      order.target !== 'all' || this.board.node(id)?.state === 'running';
    const asked = ids.filter(isAsked);
    await Promise.all(asked.map((id) => this.#send(id, ['snapshot'], adminReplyMsMax)));
    return asked;
  }

  async #transfer(target: string): Promise<void> {
    const leader = leaderOf(this.board.view);
    if (!leader) throw stateError('no leader is reachable, and only the leader can hand over');
    await this.#send(leader.id, ['raft', 'transfer', target], adminReplyMsMax);
  }

  async answer(question: Question): Promise<Answers['log']> {
    assert(question.type === 'log', 'an engine is only asked what it supports');
    const node = resolveNode(this.board.view, question.node);
    const { from, to } = question;
    const range =
      from === null && to === null ? [] : [`${from ?? 1}`, `${to ?? Number.MAX_SAFE_INTEGER}`];
    const { reply, reading } = await this.#send(
      node,
      ['raft', 'log', ...range],
      memberSilenceMsMax,
    );
    return {
      node,
      firstLogIndex: reading.report.firstLogIndex,
      entries: itemsIn(reply).map(entryIn),
    };
  }

  /** Only disconnects; the remote cluster keeps running. */
  async close(): Promise<void> {
    this.#watch.stop();
    this.#closing.abort();
  }

  /** Sends a command on a new connection, after verifying that the node at the other end is `id`. */
  async #send(id: NodeId, words: readonly string[], replyMsMax: number) {
    const { state, host = '', respPort: port, error } = this.board.node(id) ?? {};
    const failure = (why: string) => stateError(`${id}: ${why}`);
    if (state !== 'running' || !port)
      throw stateError(`${id} is unreachable: ${error ?? 'it has not answered yet'}`);
    try {
      using connection = await connectToMember(
        { host, port },
        this.#access,
        replyMsMax,
        this.#closing.signal,
      );
      const reading = await readMember(connection, this.#access);
      if (reading.id !== id || reading.clusterId !== this.#clusterId)
        throw failure('another node answers at its address; try again');
      const reply = await connection.ask(words);
      if (reply.type === 'error' && reply.text !== nothingNewText) {
        const text = printableReply(reply.text);
        throw failure(explainRefusal(text, this.#access, tools.control) ?? text);
      }
      return { reply, reading };
    } catch (thrown) {
      throw thrown instanceof LetoError
        ? thrown
        : failure(describeFailure(thrown, this.#access, true));
    }
  }
}

/** How much of an entry's command is shown, whatever a node sends. */
const commandBytesMax = 200;

function entryIn(reply: RespReply): LogEntryView {
  const [index, term, command, state] = itemsIn(reply);
  return {
    index: integerIn(index),
    term: integerIn(term),
    command: shownBytes(stringIn(command), commandBytesMax),
    committed: stringIn(state) !== 'uncommitted',
    applied: stringIn(state) === 'applied',
  } as LogEntryView;
}
