/** RAFT and its subcommands, and SNAPSHOT. JOIN and LEAVE are in member-commands.ts. */

import {
  arrayReply,
  bulkReply,
  errorReply,
  integerReply,
  nullReply,
  okReply,
  type Reply,
  syntaxErrorReply,
  toUtf8,
} from '../../../core/base/index.ts';
import {
  followerModes,
  formatAddress,
  loginKindOf,
  readModes,
} from '../../../core/control/index.ts';
import { fieldsReply, sessionIdBytesMax, type Usage } from '../../../core/kv/index.ts';
import {
  type HealthProblem,
  type LogIndex,
  nodeId,
  ownHealthProblem,
  peerHealthProblem,
  type SnapshotChunk,
} from '../../../core/raft/index.ts';
import { describeEntry, entriesBetween } from '../../../core/telemetry/index.ts';
import { readClaims } from '../access/forwarded-client.ts';
import { nodeUserName } from '../access/login.ts';
import { submitAdminCommand } from '../admin-reply.ts';
import { writeOrderIn } from '../client/client-state.ts';
import { PendingReply } from '../client/pending-command.ts';
import { knownLeader } from '../forward/known-leader.ts';
import { hostAndPort } from '../forward/redirection.ts';
import { joinOnLeader, leaveOnLeader, memberCommands } from './member-commands.ts';
import type { Args, CommandContext, ServerCommand } from './server-command.ts';

/** How many entries one answer of RAFT LOG holds at most. */
const logEntriesMax = 1000;
/** How many of the latest entries RAFT LOG shows without a range. */
const logEntriesDefault = 20;

/** The definition of a RAFT subcommand, and the source of its help, ACL category and reference documentation. */
interface RaftSubcommand {
  readonly summary: string;
  readonly usage: Usage;
  /** True when the subcommand reveals stored values or changes the cluster. */
  readonly isAdmin: boolean;
  /** True when the subcommand must wait for the client's earlier commands to finish. */
  readonly readsState?: boolean;
  readonly run: ServerCommand['run'];
}

export const raftSubcommands: ReadonlyMap<string, RaftSubcommand> = new Map(
  Object.entries<RaftSubcommand>({
    leader: {
      summary: 'Names the leader that this node knows.',
      usage: {
        args: '',
        reply: 'An array of the id and `host:port`, or null when this node knows no leader.',
      },
      isAdmin: false,
      run: showLeader,
    },
    status: {
      summary: "Shows this node's Raft state.",
      usage: {
        args: '',
        reply:
          'A map of `id`, `role`, `term`, `votedFor`, `leader`, `lastLogIndex`, `lastLogTerm`, `commitIndex`, ' +
          '`lastApplied`, `firstLogIndex`, `snapshotIndex`, `snapshotTerm`, `voters`, `learners` and `peers`.',
        details:
          'Only the leader lists `peers`, each with `id`, `mode`, `nextIndex` and `matchIndex`. Where nodes join by ' +
          '`JOIN`, the map also has `clusterId`, `raftAddress`, and the `addresses` and `storeIds` of the members. ' +
          'A node or peer that is not healthy has the field `unhealthy`: `outOfTouch`, `slowDisk` or `behind`. The field `login` ' +
          'is `password` on a node that is configured with one, and `certificate` on one that only has TLS.',
      },
      isAdmin: false,
      readsState: true,
      run: showStatus,
    },
    log: {
      summary: "Lists entries of this node's log: index, term, command and state.",
      usage: {
        args: '[from to]',
        reply: 'An array of entries, each an array of these four values.',
        details: `Without a range it lists the last ${logEntriesDefault} entries. One reply holds at most ${logEntriesMax}.`,
      },
      isAdmin: true,
      readsState: true,
      run: showLog,
    },
    reads: {
      summary: "Chooses how this connection's reads are answered.",
      usage: {
        args: readModes.join('|'),
        reply: '`OK`.',
        details:
          'With `linearizable` the leader confirms its leadership with a majority before it answers. With `lease` it ' +
          'relies on its clock instead. With `local` any node answers from its own state, which may be stale.',
      },
      isAdmin: false,
      run: setReads,
    },
    follower: {
      summary: 'Chooses what a follower does with a command that needs the leader.',
      usage: {
        args: followerModes.join('|'),
        reply: '`OK`.',
        details:
          'The mode applies to this connection. `error` replies with an error that names the leader, `readonly` ' +
          'replies `READONLY` like a Redis replica, `moved` replies `MOVED` like Redis Cluster, and `proxy` forwards ' +
          'the command to the leader.',
      },
      isAdmin: false,
      run: setFollower,
    },
    session: {
      summary: 'Tags the next write, so that a retry of it is applied only once.',
      usage: {
        args: 'id serial',
        reply: '`OK`. If it is refused, so is the next command.',
        details:
          `Choose an \`id\` of at most ${sessionIdBytesMax} bytes for each client, and increase \`serial\` with each ` +
          'write. To retry after a lost connection or `UNCERTAIN`, send the same id, serial and write again. ' +
          'Only the ACL user that ran the write gets its reply again.',
      },
      isAdmin: false,
      run: setSession,
    },
    transfer: {
      summary: 'Hands leadership to another voter. Only the leader accepts it.',
      usage: { args: 'id', reply: '`OK`, or an error if the target does not take over in time.' },
      isAdmin: true,
      run: transfer,
    },
    chunk: {
      summary: "Reads one chunk of this node's snapshot, for a backup.",
      usage: {
        args: 'snapshotIndex number',
        reply:
          'An array of the bytes, the checksum of the snapshot up to their end, and 1 for the last chunk or else 0. ' +
          'Null when a newer snapshot has replaced this one.',
      },
      isAdmin: true,
      run: readChunk,
    },
    join: {
      summary: 'Like JOIN, but only the leader accepts it.',
      usage: { args: 'raftAddr id [FORCE]', reply: 'As for `JOIN`.' },
      isAdmin: true,
      run: joinOnLeader,
    },
    leave: {
      summary: 'Like LEAVE, but only the leader accepts it.',
      usage: { args: 'id [FORCE]', reply: 'As for `LEAVE`.' },
      isAdmin: true,
      run: leaveOnLeader,
    },
    help: {
      summary: 'Lists these subcommands.',
      usage: { args: '', reply: 'An array with a line for each subcommand.' },
      isAdmin: false,
      run: showHelp,
    },
  }),
);

function showLeader({ node }: CommandContext): Reply {
  const leader = knownLeader(node);
  return leader
    ? arrayReply([bulkReply(leader.id), bulkReply(hostAndPort(leader.address))])
    : nullReply;
}

function showStatus({ node }: CommandContext): Reply {
  const { raftState: raft } = node.replica;
  const peers = [...(raft.leadership?.progress ?? [])].map(
    ([id, { mode, nextIndex, matchIndex }]) =>
      fieldsReply({ id, mode, nextIndex, matchIndex, ...showProblem(peerHealthProblem(raft, id)) }),
  );
  return fieldsReply({
    id: raft.id,
    role: raft.role,
    term: raft.currentTerm,
    votedFor: raft.votedFor,
    leader: raft.leaderId,
    lastLogIndex: raft.log.lastIndex,
    lastLogTerm: raft.log.lastTerm,
    commitIndex: raft.commitIndex,
    lastApplied: raft.lastApplied,
    firstLogIndex: raft.log.firstIndex,
    snapshotIndex: raft.snapshot.index,
    snapshotTerm: raft.snapshot.term,
    voters: arrayReply(raft.configuration.voters.map(bulkReply)),
    learners: arrayReply(raft.configuration.learners.map(bulkReply)),
    ...showClusterIdAndAddresses(node),
    ...showLogin(node),
    ...showProblem(ownHealthProblem(raft)),
    peers: arrayReply(peers),
  });
}

/** A backup records this. */
function showLogin({ settings }: CommandContext['node']) {
  const login = loginKindOf(settings);
  return login && { login };
}

function showProblem(problem: HealthProblem | null) {
  return problem && { unhealthy: problem };
}

/**
 * Returns the RAFT STATUS fields `clusterId`, `raftAddress` (this node's), `addresses` and `storeIds`. The clusterId
 * grants access to the Raft port, so they are returned only if the Raft configuration lists addresses. Such a cluster
 * admits nodes by JOIN, which reveals the clusterId anyway.
 */
function showClusterIdAndAddresses({ replica, settings }: CommandContext['node']) {
  const { addresses, storeIds = {} } = replica.raftState.configuration;
  if (!addresses) return null;
  const { clusterId, advertised } = settings;
  const raftAddress = advertised ? formatAddress(advertised.raft) : nullReply;
  return {
    clusterId,
    raftAddress,
    addresses: fieldsReply(addresses),
    storeIds: fieldsReply(storeIds),
  };
}

/** RAFT LOG [from to]: returns entries as index, term, command, state. */
function showLog({ node }: CommandContext, args: Args): Reply {
  const { raftState: raft } = node.replica;
  const { lastIndex } = raft.log;
  const [from, to] =
    args.length === 0 ? [lastIndex - logEntriesDefault + 1, lastIndex] : args.map(Number);
  if (!Number.isSafeInteger(from) || !Number.isSafeInteger(to)) return syntaxErrorReply;
  return arrayReply(
    entriesBetween(raft, from as number, to as number, logEntriesMax).map((entry) =>
      arrayReply([
        integerReply(entry.index),
        integerReply(entry.term),
        bulkReply(toUtf8(describeEntry(entry, node.settings.hideValues))),
        bulkReply(stateOf(entry.index, raft.lastApplied, raft.commitIndex)),
      ]),
    ),
  );
}

function stateOf(index: LogIndex, lastApplied: LogIndex, commitIndex: LogIndex): string {
  if (index <= lastApplied) return 'applied';
  return index <= commitIndex ? 'committed' : 'uncommitted';
}

/** RAFT READS mode: sets the read mode of this connection. */
function setReads({ connection }: CommandContext, [word = '']: Args): Reply {
  const mode = readModes.find((known) => known === word.toLowerCase());
  if (!mode) return errorReply(`ERR RAFT READS takes one of ${readModes.join(', ')}`);
  connection.client.readMode = mode;
  return okReply;
}

/**
 * RAFT FOLLOWER mode [forwarder claims...]: sets how a follower answers this connection's writes. A node that forwards writes
 * adds `forwarder` to keep them in order: once one is rejected, so are all later ones, until it repeats this command.
 * It also describes its client (see `claimsOf`).
 */
function setFollower(
  { connection: { client }, node }: CommandContext,
  [word = '', role = '', ...claims]: Args,
): Reply {
  const mode = followerModes.find((known) => known === word.toLowerCase());
  if (!mode) return errorReply(`ERR RAFT FOLLOWER takes one of ${followerModes.join(', ')}`);
  client.followerMode = mode;
  client.writeOrder = role === 'forwarder' ? 'kept' : writeOrderIn(mode);
  const mayClaim = role === 'forwarder' && client.login.name === nodeUserName && !client.forwarded;
  if (mayClaim && claims.length > 0)
    Object.assign(client, readClaims(claims, node.access.known.users, node.settings));
  return okReply;
}

const serialPattern = /^[0-9]{1,15}$/;

/**
 * RAFT SESSION id serial: makes the next write of this connection exactly-once. A node that forwards the
 * write adds the creation number of its client's user. Before rule set 5, a node of 0.7.0 then repeats the command
 * without that number, which must not reset it.
 */
function setSession({ connection, session }: CommandContext, args: Args): Reply {
  const { name, birth } = connection.client.login;
  const [
    id = '',
    serial = '',
    owner = `${(session?.id === id ? session.owner : undefined) ?? birth}`,
  ] = args;
  const argsMax = name === nodeUserName ? 3 : 2;
  const areNumbers = serialPattern.test(serial) && serialPattern.test(owner);
  const isValid = args.length <= argsMax && id !== '' && areNumbers;
  if (!isValid || id.length > sessionIdBytesMax) {
    connection.client.session = 'refused';
    return errorReply(
      'ERR RAFT SESSION takes an id and a serial number that increases with each command',
    );
  }
  connection.client.session = {
    id,
    serial: Number(serial),
    ...(owner !== '0' && { owner: Number(owner) }),
  };
  return okReply;
}

/** RAFT TRANSFER id: transfers leadership; only the leader accepts it. */
function transfer({ connection, node }: CommandContext, args: Args): null {
  const [target = ''] = args;
  return submitAdminCommand(connection, node, { type: 'transfer', target: nodeId(target) });
}

const busyReply = errorReply('BUSY other backups are in progress; try again');
const badChunkReply = errorReply('ERR RAFT CHUNK takes the index of a snapshot and a number');

/**
 * RAFT CHUNK snapshotIndex number: replies with the chunk's bytes, the snapshot's running checksum, and 1 for the last
 * chunk. Replies with nil if that snapshot has been replaced. Its client is `backupMember` in src/programs/cli.
 */
function readChunk({ connection, node }: CommandContext, args: Args): Reply | null {
  const [snapshotIndex, number] = args.map(Number);
  const isValid = Number.isSafeInteger(snapshotIndex) && Number.isSafeInteger(number);
  if (!isValid || args.length !== 2) return badChunkReply;
  if (node.backupReads.isFull) return busyReply;
  const slot = new PendingReply(connection);
  node.backupReads.read(snapshotIndex as LogIndex, number as number, (chunk) =>
    slot.settle(chunk ? showChunk(chunk) : nullReply),
  );
  return null;
}

function showChunk({ data, checksum, isLast }: SnapshotChunk): Reply {
  return arrayReply([bulkReply(data), integerReply(checksum), integerReply(isLast ? 1 : 0)]);
}

function showHelp(): Reply {
  return arrayReply(
    [...raftSubcommands].map(([name, { usage, summary }]) => {
      const syntax = `RAFT ${name.toUpperCase()} ${usage.args}`.trim();
      return { type: 'simple', text: `${syntax} -- ${summary}` };
    }),
  );
}

export const raftCommands: readonly ServerCommand[] = [
  ...memberCommands,
  {
    name: 'snapshot',
    arity: 1,
    group: 'raft',
    summary: 'Writes a snapshot on this node, which lets it shorten its log.',
    usage: {
      args: '',
      reply: '`OK` when the snapshot is on disk, or the error `nothing new to snapshot`.',
    },
    categories: ['admin'],
    readsState: () => true,
    run: ({ connection, node }) => submitAdminCommand(connection, node, { type: 'snapshot' }),
  },
  {
    name: 'raft',
    showsAnyValue: ([word = '']) => /^(log|chunk)$/i.test(word),
    arity: -2,
    group: 'raft',
    summary: 'Inspects and controls Raft, and sets how this connection uses it.',
    isContainer: true,
    subcommands: Object.fromEntries(
      [...raftSubcommands].map(([name, { summary, usage, isAdmin }]) => [
        name,
        {
          // Each subcommand checks its own arguments.
          argCount: { min: 0, max: Number.POSITIVE_INFINITY },
          help: [usage.args, summary],
          categories: isAdmin ? ['admin'] : [],
        },
      ]),
    ),
    readsState: ([word = '']) => raftSubcommands.get(word.toLowerCase())?.readsState ?? false,
    run: (context, [name = '', ...args]) => {
      const subcommand = raftSubcommands.get(name.toLowerCase());
      if (subcommand) return subcommand.run(context, args);
      return errorReply(`ERR unknown subcommand '${name}'. Try RAFT HELP.`);
    },
  },
];
