/**
 * Routes a RESP client's commands to the local replica or to the leader, and handles their outcomes. The connection to
 * the leader is in forward/leader-proxy.ts.
 */

import type { Reply } from '../../core/base/index.ts';
import { keysOf } from '../../core/kv/index.ts';
import type { NodeId } from '../../core/raft/index.ts';
import type { Outcome } from '../../core/replica/index.ts';
import { requestBehind } from './access/forwarded-client.ts';
import { withCheckedCalls, withScriptsAs } from './access/script-permissions.ts';
import type { ClientState } from './client/client-state.ts';
import type { PendingCommand, Router, WaitingRequest } from './client/pending-command.ts';
import { redirectsReads } from './forward/cluster-redirects.ts';
import { ForwardingSessions } from './forward/forwarding-sessions.ts';
import { leaderWithAddress } from './forward/known-leader.ts';
import type { ProxyContext } from './forward/leader-proxy.ts';
import { LeaderRoutes } from './forward/leader-routes.ts';
import { LeaderSearch } from './forward/leader-search.ts';
import { replyTo } from './forward/outcome-reply.ts';
import { ScriptSharing } from './forward/script-sharing.ts';
import type { NodeContext } from './node-context.ts';
import type { ConnectionTurns } from './sockets/connection-turns.ts';

export class CommandRouter implements Router {
  readonly #node: NodeContext;
  readonly #turns: ConnectionTurns;
  readonly #search: LeaderSearch;
  readonly #forwardingSessions = new ForwardingSessions();
  readonly scriptSharing: ScriptSharing;

  constructor(node: NodeContext, turns: ConnectionTurns) {
    this.#node = node;
    this.#turns = turns;
    this.#search = new LeaderSearch(node);
    this.scriptSharing = new ScriptSharing(node, () => this.#proxyContext());
  }

  /** Acts on the local replica's outcome: replies, blocks the client (as in BLPOP), or forwards to the leader. */
  handleOutcome(command: PendingCommand, given: Outcome, nowMs: number): void {
    // A read may have waited for this node to catch up, and must not reveal what was written after its user lost access.
    const isChecked = command.isRepeatable && given.type !== 'notLeader';
    const checked = (isChecked && command.refusal()) || this.#unlessRedirected(command, given);
    const outcome = command.client.isKept
      ? this.#node.demotedPrimary.takeOver(command, checked)
      : checked;
    if (!outcome) return;
    const { isClosed, routes } = command.origin;
    if (outcome.type === 'null' && outcome.wait && !isClosed) {
      this.#node.waitingClients.foundNothing(command, outcome.wait);
      return;
    }
    this.#node.waitingClients.remove(command.origin);
    if (isClosed || !this.#isForLeader(command, outcome)) {
      this.#returnSession(command);
      const reply = replyTo(outcome, (leader) => this.#redirection(command, leader));
      const { wait } = this.scriptSharing;
      if (wait && mayRunScriptAsRead(command)) void this.#resolveAfter(wait, command, reply);
      else this.#resolve(command, reply, nowMs);
      return;
    }
    command.mayHaveHappened = outcome.type === 'uncertain';
    if (!routes.isBusy) command.origin.closeIfReset();
    routes.addRefused(command);
  }

  /** A read that began to wait on the leader must not go on waiting on a follower that would have redirected it. */
  #unlessRedirected({ client }: PendingCommand, outcome: Outcome): Outcome {
    if (outcome.type !== 'null' || !outcome.wait || !redirectsReads(this.#node, client))
      return outcome;
    return { type: 'notLeader', leader: this.#node.replica.raftState.leaderId };
  }

  refuseAfterWait(waiting: WaitingRequest): Reply | null {
    const { known, gate } = this.#node.access;
    if (!known.hasUsers) return null;
    const { client, request, command, parts = [] } = waiting;
    const verdict = gate.judge(client, request ?? []);
    if (verdict.type === 'refuse') return verdict.reply;
    if (!verdict.user) return null;
    for (const { spec, args } of parts) {
      const ofPart = gate.judge(client, requestBehind([spec.name, ...args]));
      if (ofPart.type === 'refuse') return ofPart.reply;
    }
    // The user may have been unrestricted when the command arrived.
    if (command) waiting.command = withScriptsAs(verdict.user, command, this.#node.replica);
    return null;
  }

  /** Holds back a reply until its script is cached, so that the client's next EVALSHA finds it on any node. */
  async #resolveAfter(cached: Promise<void>, command: PendingCommand, reply: Reply): Promise<void> {
    await cached;
    this.#resolve(command, reply, performance.now());
    command.origin.proceed();
  }

  /** Replies, and records statistics. Blocking commands count as 0 ms, because waiting for data is not server latency. */
  #resolve(command: PendingCommand, reply: Reply, nowMs: number): void {
    command.resolve(reply);
    const tookMs = command.mayWait ? 0 : nowMs - command.arrivedMs;
    if (this.#node.statistics.answered(command.name, tookMs, reply))
      this.#node.statistics.slowLog.add(command, tookMs);
    if (reply.type !== 'array') return;
    for (const [at, { spec }] of command.parts.entries())
      this.#node.statistics.commands.ran(spec.name, 0, reply.items[at] ?? reply);
  }

  /**
   * Returns true when a command that was tried locally must be forwarded to the leader: either this node is not the
   * leader, or the command is a read that must see the effect of an earlier command that has since been forwarded.
   */
  #isForLeader(
    { client, command, isOvertaken, session }: PendingCommand,
    { type }: Outcome,
  ): boolean {
    if (client.followerMode !== 'proxy') return false;
    if (type === 'uncertain') return session !== null && !this.#isLeader;
    return type === 'notLeader' || (isOvertaken && command.spec.kind === 'read');
  }

  /**
   * Submits a command to this node. If earlier commands from the same client are still being forwarded to the leader,
   * forwards this one instead, so that they run in order.
   */
  submit(command: PendingCommand): void {
    const { routes } = command.origin;
    if (routes.isBusy) {
      routes.forward(command);
      return;
    }
    // If this leader steps down, the write is retried on the next one. A session keeps it from being applied twice.
    const isForwardable = command.client.followerMode === 'proxy' && !command.isRepeatable;
    if (isForwardable && this.#isLeader) {
      command.session ??= this.#forwardingSessions.take(command.mayWait);
    }
    if (mayRunScriptAsRead(command)) {
      // This may be the node's first turn.
      this.scriptSharing.followReplica();
      command.command = withCheckedCalls(this.#node.access.known, command.client, command.command);
    }
    this.submitHere(command);
  }

  submitHere(command: PendingCommand): void {
    command.submitted();
    this.#node.submit(command);
  }

  /** Frees a write's deduplication session for reuse, unless another node forwarded the write and so owns it. */
  #returnSession({ client, session, mayWait }: PendingCommand): void {
    if (client.followerMode === 'proxy') this.#forwardingSessions.release(session, mayWait);
  }

  get #isLeader(): boolean {
    return this.#node.replica.raftState.role === 'leader';
  }

  newRoutes(client: ClientState): LeaderRoutes {
    const { peers, known } = this.#node.access;
    const access = { claims: () => peers.claimsOf(client.login), catchUp: () => known.catchUp() };
    return new LeaderRoutes(Object.assign(this.#proxyContext(), { access }));
  }

  /** Returns what a proxy needs to reach the leader in this node's own name. */
  #proxyContext(): ProxyContext {
    const { settings, access } = this.#node;
    return {
      leaderAddress: () => this.#search.address(),
      memory: this.#node.clientMemory,
      turns: this.#turns,
      runLong: this.#node.runLong,
      sessions: this.#forwardingSessions,
      onLeaderMissed: (address) => this.#search.missed(address),
      // Read lazily, because the credentials and TLS settings may change before the leader is dialled.
      login: () => access.peers.words(),
      onLoginRefused: (login) => access.peers.handleRefusal(login),
      get tls() {
        return settings.tls;
      },
    };
  }

  #redirection({ client, command, parts }: PendingCommand, leaderId: NodeId | null) {
    const keys = [command, ...parts].values().flatMap(({ spec, args }) => keysOf(spec, args));
    const key = keys.next().value?.key ?? null;
    const leader = leaderWithAddress(leaderId, this.#node.addresses);
    return { follower: client.followerMode, leader, key };
  }
}

function mayRunScriptAsRead({ command: { spec }, isRepeatable }: PendingCommand): boolean {
  return isRepeatable && (spec.runsScript !== undefined || spec.internalTo === 'EXEC');
}
