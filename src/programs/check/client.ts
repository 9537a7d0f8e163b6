/**
 * One client of the linearizability test, `leto-cluster check`. It sends random operations (workload.ts), records their
 * outcomes (requester.ts), and finds the leader by following redirects.
 */

import type { Prng } from '../../core/base/index.ts';
import type { Address } from '../../core/control/index.ts';
import type { Operation } from '../../core/linearizability/index.ts';
import type { RespAddresses } from './cluster-under-test.ts';
import type { HistoryRecorder } from './history-recorder.ts';
import { Requester } from './requester.ts';
import { type PlannedOperation, parseLeaderAddress } from './requests.ts';
import { sleep } from './sleep.ts';
import type { Workload } from './workload.ts';

/** The longest pause between a client's operations. Pausing leaves the cluster time for elections and recovery. */
const thinkMsMax = 5;
/** The range of the client's back-off after a failed connection, or an error reply that does not name the leader. */
const retryMsMin = 10;
const retryMsMax = 60;
/** The range of the clients' random reply timeouts. They vary so that some requests outlast a node's pause. */
const replyTimeoutMsMin = 300;
const replyTimeoutMsMax = 3000;

interface ClientOptions {
  readonly nodes: Pick<RespAddresses, 'all'>;
  readonly workload: Workload;
  readonly recorder: HistoryRecorder;
  readonly prng: Prng;
  /** If true, each acknowledged write is immediately read back through another node. */
  readonly probesWrites: boolean;
}

/** A load-generating client that sends writes to the leader and reads to random nodes. */
export class Client {
  readonly #options: ClientOptions;
  readonly #requester: Requester;
  readonly #prober: Requester;
  #leader: Address | null = null;

  constructor(options: ClientOptions) {
    const { recorder, prng } = options;
    this.#options = options;
    this.#requester = new Requester(recorder, prng.between(replyTimeoutMsMin, replyTimeoutMsMax));
    this.#prober = new Requester(recorder, prng.between(replyTimeoutMsMin, replyTimeoutMsMax));
  }

  /** Performs operations until the signal aborts or the recorder is full. */
  async run(signal: AbortSignal): Promise<void> {
    const { workload, recorder, prng } = this.#options;
    try {
      while (!signal.aborted && !recorder.isFull) {
        const plan = workload.draw(prng);
        const isDone = plan.op === 'get' ? await this.#read(plan) : await this.#write(plan);
        const pauseMs = isDone ? prng.below(thinkMsMax) : prng.between(retryMsMin, retryMsMax);
        await sleep(pauseMs, signal);
      }
    } finally {
      this.#requester.close();
      this.#prober.close();
    }
  }

  async #read(plan: PlannedOperation): Promise<boolean> {
    const { prng, nodes } = this.#options;
    const operation = await this.#requester.perform(plan, prng.pick(nodes.all));
    return operation?.ok === true;
  }

  /** Performs a write. Resolves with true if the leader is known afterwards, so the client need not back off. */
  async #write(plan: PlannedOperation): Promise<boolean> {
    const { prng, nodes, probesWrites } = this.#options;
    const address = this.#leader ?? prng.pick(nodes.all);
    const operation = await this.#requester.perform(plan, address);
    this.#leader = leaderAfter(operation, address);
    if (operation?.ok && probesWrites) await this.#probe(plan.key, address);
    return this.#leader !== null;
  }

  async #probe(key: string, written: Address): Promise<void> {
    const { prng, nodes } = this.#options;
    const others = nodes.all.filter(({ port }) => port !== written.port);
    if (others.length === 0) return;
    const plan = { op: 'get', key, value: null, expected: null } as const;
    await this.#prober.perform(plan, prng.pick(others));
  }
}

/** Returns the leader's address after a write to `address`, judging by its success or redirect. Null if unknown. */
function leaderAfter(operation: Operation | null, address: Address): Address | null {
  if (!operation) return null;
  return operation.ok ? address : parseLeaderAddress(operation.result ?? '');
}
