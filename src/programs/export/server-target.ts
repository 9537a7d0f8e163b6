/** Copies data into a server or cluster as Redis commands, checks every reply, and counts the keys at the end. */

import { badOption } from '../../core/base/index.ts';
import type { RespReply } from '../../node/client/index.ts';
import { claimDateAt } from './export-format.ts';
import { KeyTally } from './key-tally.ts';
import type { RedisServer } from './redis-server.ts';
import { type InfoFields, replyItems, replyNumber } from './replies.ts';
import { askOrFail, errorOf, keysByDatabase, refusalBy } from './responder.ts';
import {
  type CommandWords,
  type CopySource,
  type CopyStep,
  type CopyTarget,
  copyError,
  quotedName,
} from './steps.ts';
import { TargetFit } from './target-fit.ts';

/** Source and target clocks within this tolerance count as equal, so expiry times are copied without a shift. */
const sameClockMsMax = 100;
const dateMsMax = 2n ** 63n - 1n;

export class ServerTarget implements CopyTarget {
  readonly label: string;
  readonly #server: RedisServer;
  readonly #fit: TargetFit;
  readonly #mayHoldData: boolean;
  readonly #tallies = new Map<number, KeyTally>();
  #source: Pick<CopySource, 'isLive' | 'clockAheadMs'> = { isLive: false, clockAheadMs: null };
  #infoBefore: InfoFields = new Map();
  #tally = new KeyTally(0);
  #confirmedKeys = 0;
  #hasWritten = false;
  #needsConnection = true;
  #youngerClaims = 0;

  private constructor(server: RedisServer, fit: TargetFit, mayHoldData: boolean) {
    this.label = server.label;
    this.#server = server;
    this.#fit = fit;
    this.#mayHoldData = mayHoldData;
  }

  /** @throws {LetoError} LETO_BAD_OPTION if `server` is a replica; LETO_TRANSFER_FAILED if, say, it is not empty */
  static async open(server: RedisServer, mayHoldData: boolean): Promise<ServerTarget> {
    if ((await server.info()).get('role') === 'slave')
      throw badOption(`${server.label} is a replica; name its master`);
    await askOrFail(server, ['SELECT', '0']);
    const target = new ServerTarget(server, await TargetFit.of(server), mayHoldData);
    await target.#checkEmpty();
    return target;
  }

  get warnings(): readonly string[] {
    const shiftMs = this.#shiftMs;
    const side = shiftMs > 0 ? 'ahead of' : 'behind';
    return [
      shiftMs !== 0 &&
        `the clock of ${this.label} is ${Math.abs(shiftMs)} ms ${side} the source's; expiry dates were shifted, so that each key keeps its TTL`,
      this.#fit.hasDroppedCounters &&
        `${this.label} is older than Redis 7, so its streams have no counters of entries added, read and deleted`,
      this.#youngerClaims > 0 &&
        `${this.#youngerClaims} pending stream entries have been idle for longer than ${this.label} has run; their idle time starts again at 0`,
    ].filter((warning) => warning !== false);
  }

  /** Redis checks names, ACLs and memory when it queues a command, so a discarded transaction reveals refusals. */
  async dryRun(commands: readonly CommandWords[]): Promise<void> {
    for (const command of commands) this.#fit.check(command);
    if (this.#server.isNode) return;
    if (this.#needsConnection) await this.#server.reconnect();
    this.#needsConnection = false;
    if (await errorOf(this.#server, 'MULTI')) return;
    const oneOfEach = new Map(commands.map((command) => [command[0], command])).values();
    const samples = [...commands.filter(([name]) => name === 'DEL'), ...oneOfEach];
    const replies = await this.#server.askAll([...samples, ['DISCARD']]);
    for (const [at, command] of samples.entries()) this.#checkReply(command, replies[at]);
  }

  adapt(command: CommandWords): CopyStep | null {
    const step = this.#fit.adapt(command);
    const at = command[0] === 'XCLAIM' ? claimDateAt : command[0] === 'PEXPIREAT' ? 2 : null;
    if (step !== command || at === null || this.#shiftMs === 0) return step;
    const shifted = BigInt(command[at] ?? '') + BigInt(this.#shiftMs);
    return command.with(at, `${shifted < dateMsMax ? shifted : dateMsMax}`);
  }

  async begin(source: CopySource): Promise<void> {
    this.#source = source;
    await this.#server.reconnect();
    await this.#checkEmpty();
    this.#infoBefore = await this.#server.info();
  }

  /** Pipelines commands, but awaits each SELECT, so that a failed one cannot send data to the wrong database. */
  async write(commands: readonly CommandWords[]): Promise<void> {
    for (let from = 0; from < commands.length;) {
      const select = commands.findIndex(([name], at) => at >= from && name === 'SELECT');
      const pipeline = commands.slice(from, select < 0 ? commands.length : select + 1);
      from += pipeline.length;
      this.#hasWritten ||= pipeline.some(([name]) => name !== 'SELECT');
      const replies = await this.#server.askAll(pipeline);
      for (const [at, command] of pipeline.entries()) this.#take(command, replies[at]);
    }
  }

  async finish(): Promise<number> {
    const counts = await keysByDatabase(this.#server);
    const nowMs = this.#nowMs();
    const evictedIn = (info: InfoFields) => Number(info.get('evicted_keys') ?? 0);
    const evicted = evictedIn(await this.#server.info()) - evictedIn(this.#infoBefore);
    if (evicted > 0)
      throw copyError(`${this.label} evicted ${evicted} keys meanwhile; raise its maxmemory`);
    let expired = 0;
    for (const [database, tally] of this.#tallies) {
      const [found, expected] = [counts[database] ?? 0, tally.remainingAt(nowMs)];
      expired += tally.expiredBy(nowMs);
      if (found >= expected) continue;
      throw copyError(
        `database ${database} of ${this.label} holds ${found} keys instead of ${expected}; stop the clients that delete keys there`,
      );
    }
    return expired;
  }

  describeRemains(): string {
    if (!this.#hasWritten) return `${this.label} was not changed`;
    const remains = `${this.label} holds an incomplete copy: ${this.#confirmedKeys} keys were confirmed, and others may be half written or lack their TTL`;
    const isFile = this.#source.clockAheadMs === null;
    if (isFile) return `${remains}; run the command again with --force to complete it`;
    // A key that has left the source would stay in the target, so a job that was moved would be there twice.
    const stale = 'keys that the source has deleted since';
    return this.#mayHoldData
      ? `${remains}; run the command again with --force, and delete the copied ${stale}`
      : `${remains}; empty it with FLUSHALL and FUNCTION FLUSH and run the command again, because --force would keep ${stale}`;
  }

  get #shiftMs(): number {
    const { clockAheadMs } = this.#source;
    const shiftMs = clockAheadMs === null ? 0 : this.#server.clockAheadMs - clockAheadMs;
    return Math.abs(shiftMs) > sameClockMsMax ? shiftMs : 0;
  }

  #nowMs(): number {
    return Date.now() + this.#server.clockAheadMs;
  }

  #checkReply(command: CommandWords, reply: RespReply | undefined): void {
    if (reply?.type === 'error') throw refusalBy(this.#server, [commandText(command)], reply.text);
  }

  #take(command: CommandWords, reply: RespReply | undefined): void {
    const [name, first = '', second] = command;
    this.#checkReply(command, reply);
    if (name === 'SELECT') {
      this.#tally = this.#tallies.get(Number(first)) ?? new KeyTally(this.#nowMs());
      this.#tallies.set(Number(first), this.#tally);
    } else if (name === 'DEL') {
      this.#confirmedKeys += 1;
      // Count the copied keys by the DEL that precedes each. SCAN on a live source may return a key twice, so a DEL
      // that deleted something is not counted.
      if (!this.#source.isLive || replyNumber(reply) === 0) this.#tally.addKey();
    } else if (name === 'PEXPIREAT') this.#tally.addExpiry(Number(second));
    else if (name === 'XCLAIM') this.#takeClaim(command, reply);
  }

  #takeClaim(command: CommandWords, reply: RespReply | undefined): void {
    if (replyItems(reply).length !== 1)
      throw copyError(`${this.label} ignored ${commandText(command)}`);
    // A leto cluster cannot store a delivery time from before the cluster was created. Count the XCLAIM commands with
    // such a time, to warn the user about them.
    const startMs = Number(this.#infoBefore.get('raft_log_start_ms') ?? 0);
    if (Number(command[claimDateAt]) < startMs) this.#youngerClaims += 1;
  }

  async #checkEmpty(): Promise<void> {
    if (this.#mayHoldData) return;
    const keys = (await keysByDatabase(this.#server)).reduce((sum, count) => sum + count, 0);
    const [libraries] = await this.#server.askAll([['FUNCTION', 'LIST']]);
    const hasLibraries = libraries?.type === 'array' && libraries.items.length > 0;
    if (keys === 0 && !hasLibraries) return;
    const content = keys === 0 ? 'functions' : keys === 1 ? '1 key' : `${keys} keys`;
    throw copyError(
      `${this.label} is not empty: it holds ${content}; empty it, or add --force to replace what has the same name and keep the rest`,
    );
  }
}

/** Names a command and its key, but no value. */
function commandText([name, first = '', second = '']: CommandWords): string {
  if (name === 'SELECT' || name === 'FUNCTION') return `${name} ${first}`;
  return `${name} of ${quotedName(name === 'XGROUP' ? second : first)}`;
}
