/** Polls a cluster member for its status and its peers. */

import {
  type Address,
  emptyReport,
  formatAddress,
  healthProblems,
  isValidName,
  type NodeId,
  type NodeReport,
  nodeId,
  type PeerReport,
  parseAddress,
  usualMasterName,
} from '../../core/control/index.ts';
import {
  type ClientConnection,
  fieldsIn,
  integerIn,
  itemsIn,
  type RespReply,
  stringIn,
} from '../../node/client/index.ts';
import { type MemberAccess, MemberRefusal, poll, refusalOfReply } from './member-connection.ts';

export interface MemberReading {
  readonly id: NodeId;
  /** The cluster's id, or null if `leto-cluster up` started it. Keep it secret: it admits peers to the Raft port. */
  readonly clusterId: string | null;
  /** Differs for each start of the node. */
  readonly runId: string;
  readonly uptimeMs: number;
  /** The member's Raft status, without the log index at which each term starts. term-runs.ts fetches those. */
  readonly report: NodeReport;
  /** The client addresses of the member's peers, as the member reports them. */
  readonly advertised: ReadonlyMap<NodeId, Address>;
}

/** The commands of one poll. SENTINEL SENTINELS gives the peers' client addresses, which RAFT STATUS lacks. */
const questions = [
  ['raft', 'status'],
  ['raft', 'leader'],
  ['sentinel', 'sentinels', usualMasterName],
  ['info', 'server'],
  ['info', 'keyspace'],
];

/** @throws {MemberRefusal} or the error of the connection */
export async function readMember(
  connection: ClientConnection,
  access: MemberAccess,
): Promise<MemberReading> {
  const [status, leader, sentinels, server, keyspace] = await poll(connection, access, questions);
  if (status?.type === 'error') throw refusalOfReply(status.text, access);
  const fields = fieldsIn(status);
  const id = idIn(fields.get('id'));
  if (id === null) throw new MemberRefusal('it is not a leto node');
  const infoField = (name: string) =>
    new RegExp(`^${name}:(\\w+)`, 'm').exec(stringIn(server))?.[1] ?? '';
  const counts = [...stringIn(keyspace).matchAll(/:keys=(\d+)/g)];
  return {
    id,
    clusterId: stringIn(fields.get('clusterId')) || null,
    runId: infoField('run_id'),
    uptimeMs: 1000 * (Number(infoField('uptime_in_seconds')) || 0),
    report: { ...reportIn(id, fields), keys: counts.reduce((sum, [, n]) => sum + Number(n), 0) },
    advertised: advertisedIn(leader, sentinels),
  };
}

type Fields = ReadonlyMap<string, RespReply>;

const roles = ['follower', 'preCandidate', 'candidate', 'leader'] as const;
const numberNames = [
  ...['term', 'lastLogIndex', 'lastLogTerm', 'commitIndex', 'lastApplied'],
  ...['firstLogIndex', 'snapshotIndex'],
];

function reportIn(id: NodeId, fields: Fields): NodeReport {
  const idsAt = (name: string) => itemsIn(fields.get(name)).flatMap((item) => idIn(item) ?? []);
  const [voters, learners] = [idsAt('voters'), idsAt('learners')];
  const role = roles.find((one) => one === stringIn(fields.get('role'))) ?? 'follower';
  return {
    ...emptyReport,
    ...Object.fromEntries(numberNames.map((name) => [name, integerIn(fields.get(name))])),
    role: learners.includes(id) ? 'learner' : role,
    votedFor: idIn(fields.get('votedFor')),
    leader: idIn(fields.get('leader')),
    voter: voters.includes(id),
    voters,
    learners,
    peers: itemsIn(fields.get('peers')).map(fieldsIn).flatMap(peerIn),
    ...healthIn(fields),
  };
}

function peerIn(fields: Fields): PeerReport[] {
  const id = idIn(fields.get('id'));
  const [nextIndex, matchIndex] = [fields.get('nextIndex'), fields.get('matchIndex')].map(
    integerIn,
  );
  const mode = stringIn(fields.get('mode'));
  return id === null
    ? []
    : [{ id, mode, nextIndex, matchIndex, ...healthIn(fields) } as PeerReport];
}

function healthIn(fields: Fields): Pick<NodeReport, 'unhealthy' | 'slowDisk'> {
  const unhealthy = healthProblems.find((one) => one === stringIn(fields.get('unhealthy')));
  return { ...(unhealthy && { unhealthy }), ...(unhealthy === 'slowDisk' && { slowDisk: true }) };
}

function advertisedIn(leader?: RespReply, sentinels?: RespReply): Map<NodeId, Address> {
  const [leaderId, leaderAddress] = itemsIn(leader);
  const named = itemsIn(sentinels)
    .map(fieldsIn)
    .map((fields) => {
      const [host, port] = [stringIn(fields.get('ip')), Number(stringIn(fields.get('port')))];
      return [fields.get('name'), formatAddress({ host, port })] as const;
    });
  const advertised = new Map<NodeId, Address>();
  for (const [name, text] of [[leaderId, stringIn(leaderAddress)] as const, ...named]) {
    const [id, address] = [idIn(name), parseAddress(text)];
    if (id !== null && address) advertised.set(id, address);
  }
  return advertised;
}

function idIn(reply?: RespReply): NodeId | null {
  const text = stringIn(reply);
  return isValidName(text) ? nodeId(text) : null;
}
