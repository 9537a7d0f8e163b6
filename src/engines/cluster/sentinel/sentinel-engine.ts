/**
 * The `sentinel` engine: each node is a real Redis server and a Sentinel, run by a child process
 * (src/engines/keeper).
 */

import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { assert, assertPresent, badOption, unreachable } from '../../../core/base/index.ts';
import {
  type Answers,
  type Capability,
  type ClusterPlan,
  faultyLinksWith,
  type KeeperNews,
  type KeeperPlan,
  type KeysAnswer,
  type LinkSetting,
  type NodeId,
  type NodeOrder,
  newClusterView,
  newNodeView,
  type Order,
  portMax,
  publishLinks,
  type Question,
  resolveNode,
  resolveTarget,
  type StateLookup,
  type Telemetry,
  usualMasterName,
} from '../../../core/control/index.ts';
import { redisInstallAdvice, runsRedis } from '../../../node/platform/index.ts';
import { allDone } from '../all-done.ts';
import {
  createTemporaryFolder,
  deleteAbandonedFolders,
  deleteTemporaryFolder,
} from '../data/temporary-folders.ts';
import type { ClusterEngine } from '../engine.ts';
import { untilLeader } from '../members.ts';
import { loopback } from '../threads/node-settings.ts';
import type { Threads } from '../threads/threads.ts';
import { Board } from '../watch/board.ts';
import { NodeLines } from '../watch/node-lines.ts';
import { StorePoll } from '../watch/store-poll.ts';
import { KeeperProcess } from './keeper-process.ts';

const orders = ['kill', 'restart', 'pause', 'resume', 'transfer', 'isolate', 'heal'] as const;
const questions = ['lines', 'keys'] as const;
const commands = ['getAndSet', 'allCommands', 'backgroundWrites'] as const;
const supports: readonly Capability[] = [
  ...orders,
  ...questions,
  ...commands,
  'undo',
  'clock',
  'shell',
  'lessons',
];

const engineName = 'the engine sentinel';

/** Follows Redis's convention: the server on 6379, its Sentinel on 26379. */
const sentinelPortOffset = 20_000;
const askPeriodMsMin = 600;
const askPeriodStepMs = 300;

export async function startSentinelEngine(
  plan: ClusterPlan,
  threads: Threads,
): Promise<ClusterEngine> {
  const program = await findRedisProgram();
  const engine = new SentinelEngine(plan, await createTemporaryFolder(), threads);
  try {
    threads.onLoading?.();
    await Promise.all([engine.start(toKeeperPlan(plan, program)), deleteAbandonedFolders()]);
    return engine;
  } catch (error) {
    await engine.close();
    throw error;
  }
}

/** Assigns ports and timeouts. Each Sentinel gets different timeouts, because equal ones cause split votes. */
function toKeeperPlan(plan: ClusterPlan, program: string): KeeperPlan {
  const { ids, port, electionTimeoutMsMin: min, electionTimeoutMsMax: max } = plan;
  const hasRoom = port !== 0 && port + sentinelPortOffset + ids.length - 1 <= portMax;
  const nodes = ids.map((id, at) => ({
    id,
    port: port && port + at,
    sentinelPort: hasRoom ? port + sentinelPortOffset + at : 0,
    downAfterMs: Math.round(min + (at * (max - min)) / Math.max(1, ids.length - 1)),
    askPeriodMs: askPeriodMsMin + at * askPeriodStepMs,
  }));
  const masterName = plan.masterName ?? usualMasterName;
  const { notifyKeyspaceEvents, flush, keepConnections } = plan;
  return { program, masterName, notifyKeyspaceEvents, flush, keepConnections, nodes };
}

class SentinelEngine implements ClusterEngine {
  readonly board: Board;
  readonly dataDir: string;
  readonly isTemporary = true;
  readonly #keeper: KeeperProcess;
  readonly #lines = new NodeLines();
  readonly #stores: StorePoll;
  /** Pending requests to kill, restart, pause or resume a Redis node. */
  readonly #queued = new Set<NodeOrder>();
  #lastLinkChange: Promise<unknown> = Promise.resolve();
  #closing: Promise<void> | null = null;

  constructor({ name, ids }: ClusterPlan, folder: string, { keeper, letProcessEnd }: Threads) {
    this.dataDir = folder;
    const nodes = ids.map((id) => newNodeView(id, loopback, join(folder, id)));
    this.board = new Board({ ...newClusterView(name, 1, nodes), supports, engineName });
    this.#stores = new StorePoll(this.board, (id, max) => this.#listKeys(id, '', max));
    this.#keeper = new KeeperProcess({
      code: keeper,
      folder,
      onNews: (news) => this.#handleNews(news),
      onEnd: () => this.#keeperEnded(),
    });
    if (letProcessEnd) this.#keeper.unref();
  }

  async start(plan: KeeperPlan): Promise<void> {
    await this.#keeper.order({ type: 'start', plan });
  }

  readonly stateOf: StateLookup = (id) => {
    if ([...this.#queued].some(({ nodes }) => nodes.includes(id))) return null;
    const state = this.board.node(id)?.state;
    return state === 'dead' || state === 'paused' ? state : 'running';
  };

  async carryOut(order: Order): Promise<readonly NodeId[]> {
    if (order.type === 'transfer') {
      await untilLeader(this.board);
      const ids = resolveTarget(this.board.view, order);
      for (const id of ids) await this.#keeper.order({ type: 'transfer', id });
      return ids;
    }
    await (order.type === 'links' ? this.#changeLinks(order.settings) : this.#changeNodes(order));
    return [];
  }

  async #changeNodes(order: Order): Promise<void> {
    assert('nodes' in order && order.type !== 'stop', 'an engine is only given what it supports');
    const { type, nodes } = order;
    this.#queued.add(order);
    await allDone(nodes.map((id) => this.#keeper.order({ type, id }))).finally(() =>
      this.#queued.delete(order),
    );
  }

  /** Redis does not replicate its users, so each server is restored. */
  async restoreDefaultUser(): Promise<boolean> {
    const restore = ({ id }: { readonly id: NodeId }) =>
      this.#keeper.order({ type: 'restoreDefaultUser', id });
    await allDone(this.board.view.nodes.map(restore));
    return true;
  }

  async clearNode(id: NodeId): Promise<void> {
    await this.#keeper.order({ type: 'clear', id });
  }

  async drainClients(): Promise<void> {
    await allDone(
      this.board.view.nodes.map(({ id }) => this.#keeper.order({ type: 'drainClients', id })),
    );
  }

  refresh(id: NodeId): Promise<unknown> {
    // This fails only if the keeper has ended, and then the view shows every node as dead.
    return this.#keeper.order({ type: 'refresh', id }).catch(() => {});
  }

  async answer(question: Question): Promise<Answers['lines' | 'keys']> {
    const { type } = question;
    assert(type === 'lines' || type === 'keys', 'an engine is only asked what it supports');
    const id = resolveNode(this.board.view, question.node);
    if (type === 'lines') return { lines: this.#lines.of(id) };
    return this.#listKeys(id, question.prefix, question.max);
  }

  async #listKeys(id: NodeId, prefix: string, max: number): Promise<KeysAnswer> {
    const { keys } = await this.#keeper.order({ type: 'keys', id, prefix, max });
    return assertPresent(keys, 'the keeper answers what it is asked');
  }

  watch(listener: (telemetry: Telemetry) => void): () => void {
    return this.#stores.watch(listener);
  }

  onLines(node: NodeId, listener: (lines: readonly string[]) => void): () => void {
    return this.#lines.onLines(node, listener);
  }

  /** Stops the Redis servers and deletes their data, which is why no graceful shutdown is needed. */
  close(): Promise<void> {
    this.#stores.stop();
    this.#closing ??= this.#keeper.close().then(() => {
      this.board.record(null, { type: 'stopped' });
      return deleteTemporaryFolder(this.dataDir);
    });
    return this.#closing;
  }

  /** Link changes are serialized, because each builds on the result of the previous one. */
  #changeLinks(settings: readonly LinkSetting[]): Promise<void> {
    const change = this.#lastLinkChange.then(async () => {
      const links = faultyLinksWith(this.board.view, settings);
      await this.#keeper.order({ type: 'links', links });
      publishLinks(this.board, links);
    });
    this.#lastLinkChange = change.catch(() => {});
    return change;
  }

  #handleNews(news: KeeperNews): void {
    switch (news.type) {
      case 'node':
        this.board.publish(news);
        break;
      case 'event':
        this.board.record(news.id, news.event);
        break;
      case 'lines':
        this.#lines.add(news.id, news.lines);
        break;
      default:
        unreachable(news);
    }
  }

  #keeperEnded(): void {
    const error = this.#closing
      ? null
      : 'the process that ran Redis was ended; start a new cluster';
    for (const { id } of this.board.view.nodes) {
      this.board.change(id, { state: 'dead', startedAtMs: null, error });
    }
  }
}

const programs = ['redis-server', 'valkey-server'];
/** The oldest supported Redis. Before 7, Sentinel's timers cannot be shortened, and a failover takes half a minute. */
const majorVersionMin = 7;
const versionMsMax = 10_000;

/** Finds Redis or Valkey on PATH. @throws {LetoError} LETO_BAD_OPTION, with installation advice */
async function findRedisProgram(): Promise<string> {
  let found = '';
  for (const program of runsRedis ? programs : []) {
    const asked = promisify(execFile)(program, ['--version'], { timeout: versionMsMax });
    const { stdout = '', stderr = '' } = await asked.catch(
      (error: Partial<Awaited<typeof asked>>) => error,
    );
    const [, version = ''] = /\bv=([\d.]+)/.exec(stdout) ?? [];
    if (Number.parseInt(version, 10) >= majorVersionMin) return program;
    if (version) found = `, but found ${program} ${version}`;
    else if (stderr) found = `, but ${program} failed: ${stderr.trim().split('\n')[0]}`;
  }
  const need = `${programs.join(' or ')} ${majorVersionMin} or later on PATH`;
  throw badOption(`the engine sentinel needs ${need}${found}; ${redisInstallAdvice}`);
}
