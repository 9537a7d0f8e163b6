/**
 * Membership changes, leadership transfer and snapshots: everything that goes through Raft itself.
 * core/raft/extensions/membership.ts has the rules; this file creates and removes the threads and folders.
 */

import { LetoError, thrownMessage, unreachable } from '../../core/base/index.ts';
import {
  type AdminCommand,
  adminError,
  adminLateError,
  adminMsMax,
  firstFreeId,
  leaderOf,
  type MemberIntent,
  type NodeId,
  noLeaderError,
  resolveTarget,
} from '../../core/control/index.ts';
import type { ClusterFolder } from './data/cluster-folder.ts';
import type { Departures } from './departures.ts';
import type { NodeHandle } from './threads/node-handle.ts';
import type { Board } from './watch/board.ts';

/** How long to wait for a promoted node to learn that it is a voter. A partitioned node might never learn it. */
const voterWaitMsMax = 4000;

/**
 * How long an action that needs a leader waits for one, in real time. A CLI command must answer within 5 s, including
 * the time to start its process.
 */
const leaderWaitMsMax = 4000;

/** What a membership change needs from the supervisor, which starts and stops the cluster's node threads. */
export interface Members {
  readonly board: Board;
  readonly folder: ClusterFolder;
  readonly departures: Departures;
  readonly nodes: ReadonlyMap<NodeId, NodeHandle>;
  /** Creates a node, opens its disk and adds it to the view, without starting it. */
  createNode(id: NodeId): NodeHandle;
  /** Drops the bookkeeping for a node that has left the cluster. Its disk must already be closed. */
  forget(id: NodeId, whyNotAdded?: string): void;
}

/**
 * Adds, promotes or removes a member, transfers leadership, or takes a snapshot. Resolves with the affected nodes.
 * @throws {LetoError} LETO_NO_SUCH_NODE, LETO_NODE_STATE, LETO_TIMED_OUT, LETO_BAD_OPTION
 */
export async function changeMembers(members: Members, intent: MemberIntent): Promise<NodeId[]> {
  if (intent.type === 'add') return [await addMember(members, intent.learner, intent.force)];
  const retired = intent.type === 'remove' && members.departures.findRetired(intent.target);
  if (retired) {
    members.departures.retired.delete(retired.view.id);
    return [retired.view.id];
  }
  // A target such as `leader` must not name the node that led before the previous change.
  members.board.refreshRows();
  const targets = resolveTarget(members.board.view, intent);
  const isServing = (id: NodeId) => members.nodes.get(id)?.state === 'running';
  const ids = intent.target === 'all' ? targets.filter(isServing) : targets;
  for (const id of ids) await changeMember(members, intent, id);
  return ids;
}

async function changeMember(
  members: Members,
  intent: Exclude<MemberIntent, { readonly type: 'add' }>,
  id: NodeId,
): Promise<void> {
  switch (intent.type) {
    case 'snapshot':
      await takeSnapshot(members, id);
      break;
    case 'remove':
      // Refuse before Raft commits a removal that cluster.json could not record.
      await members.folder.checkInPlace();
      await submit(members, { type: 'remove', id, force: intent.force ?? false });
      await retire(members, id);
      break;
    case 'promote':
      await submit(members, { type: 'promote', id, force: intent.force ?? false });
      await untilVoter(members.board, id);
      break;
    case 'transfer':
      members.nodes.get(id)?.checkAnswers();
      await submit(members, { type: 'transfer', target: id });
      break;
    default:
      unreachable(intent);
  }
}

/** Starts a new node and adds it: as a learner, or as a voter once it has caught up (dissertation 4.2.1). */
async function addMember(members: Members, staysLearner: boolean, force = false): Promise<NodeId> {
  const { folder } = members;
  const id = firstFreeId((one) => folder.isFreeId(one));
  const isFormer = folder.isFormer(id);
  await folder.addNode(id, { isVoter: !staysLearner });
  members.departures.retired.delete(id);
  const node = members.createNode(id);
  try {
    await node.diskOpened;
    await folder.markJoined(id);
    await node.start();
    await untilLeader(members.board);
  } catch (error) {
    await rollBackAdd(members, id, isFormer, thrownMessage(error));
    throw error;
  }
  // No rollback from here on: the node may become a member even if the command reports an error, and
  // promotions.ts then finishes the change.
  await submit(members, { type: staysLearner ? 'addLearner' : 'addVoter', id, force });
  if (staysLearner) return id;
  // The node is a voter even if cluster.json cannot be written now.
  await folder.markPromoted(id).catch(() => {});
  await untilVoter(members.board, id);
  return id;
}

/** Waits until the node knows that it is a voter. The majority that committed the change need not include it. */
async function untilVoter(board: Board, id: NodeId): Promise<void> {
  const knowsItIsVoter = () => board.node(id)?.report?.voter !== false || board.view.speed === 0;
  if (!knowsItIsVoter()) await board.untilChange(knowsItIsVoter, voterWaitMsMax);
}

/**
 * Removes a new node whose `add` failed before the request reached the leader. If the node was a member before, its
 * data stays on disk, because a node must not forget its term, vote and log (dissertation 3.8).
 */
async function rollBackAdd(
  members: Members,
  id: NodeId,
  isFormer: boolean,
  why: string,
): Promise<void> {
  await members.nodes.get(id)?.close(true);
  await (isFormer ? members.folder.removeNode(id) : members.folder.discardNode(id));
  members.forget(id, why);
}

/** Stops a node whose removal is committed, and takes it out of cluster.json and the view. */
export async function retire(members: Members, id: NodeId): Promise<void> {
  const node = members.nodes.get(id);
  // Stop gracefully, so that the node's clients get replies to their requests in flight.
  if (node?.state === 'running') await node.stop();
  await node?.close(false);
  await members.folder.removeNode(id).finally(() => members.forget(id));
}

async function takeSnapshot({ nodes }: Members, id: NodeId): Promise<void> {
  const outcome = await nodes.get(id)?.admin({ type: 'snapshot' });
  if (outcome?.type === 'done' || outcome?.type === 'nothingNew') return;
  if (outcome?.type === 'refused') throw adminError({ type: 'snapshot' }, outcome);
  const message = `${id} did not finish its snapshot in time; it may still finish`;
  throw new LetoError('LETO_TIMED_OUT', message);
}

/**
 * @throws {LetoError} LETO_NODE_STATE when there is no leader within `leaderWaitMsMax`, LETO_CLUSTER_GONE
 */
export async function untilLeader(board: Board, errorNote = ''): Promise<void> {
  board.checkOpen();
  const hasLeader = () => leaderOf(board.view) !== null;
  if (hasLeader() || (await board.untilChange(hasLeader, leaderWaitMsMax))) return;
  const { code, message } = noLeaderError(board.view);
  throw new LetoError(code, message + errorNote);
}

/**
 * Sends an admin command to the leader, and retries on the next leader if it is deposed. Retrying is safe because the
 * commands are idempotent.
 * @throws {LetoError} LETO_TIMED_OUT, or LETO_NODE_STATE when the command is refused or there is no leader
 */
async function submit(members: Members, command: AdminCommand): Promise<void> {
  const { board } = members;
  const deadlineMs = performance.now() + adminMsMax;
  for (let note = ''; ; note = '; the change may still happen') {
    await untilLeader(board, note);
    const outcome = await askLeader(members, command);
    if (outcome?.type === 'done') return;
    if (outcome && outcome.type !== 'notLeader')
      throw adminError(command, outcome, { promotesLater: true });
    if (!(await board.untilChange(() => true, deadlineMs - performance.now()))) {
      throw adminLateError(command);
    }
  }
}

/** There is no outcome if the leader dies before it answers. A new node may still join unless it was refused. */
async function askLeader({ board, nodes, departures }: Members, command: AdminCommand) {
  const leader = leaderOf(board.view);
  const node = leader ? nodes.get(leader.id) : undefined;
  const outcome = await node?.admin(command).catch(() => null);
  if (command.type !== 'addVoter' && command.type !== 'addLearner') return outcome;
  if (outcome?.type === 'refused') departures.expected.delete(command.id);
  else departures.expected.add(command.id);
  return outcome;
}
