/** Polls the cluster member at one address. Behind a Kubernetes Service, it may not always be the same member. */

import { setTimeout } from 'node:timers/promises';
import type { Address, NodeReport, TermRun } from '../../core/control/index.ts';
import { type ClientConnection, integerIn, itemsIn } from '../../node/client/index.ts';
import {
  connectToMember,
  describeFailure,
  type MemberAccess,
  MemberRefusal,
  poll,
} from './member-connection.ts';
import { type MemberReading, readMember } from './member-reading.ts';
import { findTermRuns } from './term-runs.ts';

/** A member that is silent for this long is unreachable. */
export const memberSilenceMsMax = 3000;
/** The delay between polls, for each outcome. It is longest after a refusal, to avoid flooding the member's log. */
const pauseMs = { answered: 250, failed: 1000, refused: 10_000 };

interface ProbeOptions {
  readonly access: MemberAccess;
  readonly clusterId: string | null;
  readonly onUpdate: () => void;
}

export class MemberProbe {
  readonly address: Address;
  /** The member's state from the latest poll. Null if that poll failed, or if no poll has finished yet. */
  reading: MemberReading | null = null;
  failure: string | null = null;
  readonly #options: ProbeOptions;
  readonly #stop = new AbortController();
  #hasWorked = false;

  constructor(address: Address, options: ProbeOptions) {
    this.address = address;
    this.#options = options;
    void this.#run();
  }

  stop(): void {
    this.#stop.abort();
  }

  async #run(): Promise<void> {
    const { signal } = this.#stop;
    while (!signal.aborted) {
      const error = await this.#readUntilFailure(signal);
      if (signal.aborted) return;
      this.reading = null;
      this.failure = describeFailure(error, this.#options.access, this.#hasWorked);
      this.#options.onUpdate();
      const ms = error instanceof MemberRefusal ? pauseMs.refused : pauseMs.failed;
      await setTimeout(ms, null, { signal }).catch(() => {});
    }
  }

  async #readUntilFailure(signal: AbortSignal): Promise<unknown> {
    const { access, clusterId, onUpdate } = this.#options;
    let connection: ClientConnection | undefined;
    try {
      connection = await connectToMember(this.address, access, memberSilenceMsMax, signal);
      let runs: readonly TermRun[] = [];
      for (;;) {
        const reading = await readMember(connection, access);
        if (reading.clusterId !== clusterId) throw foreignNodeError(reading);
        runs = await termRunsOf(connection, access, reading.report, runs);
        this.reading = { ...reading, report: withTermRuns(reading.report, runs) };
        this.failure = null;
        this.#hasWorked = true;
        onUpdate();
        await setTimeout(pauseMs.answered, null, { signal });
      }
    } catch (error) {
      return error;
    } finally {
      connection?.close();
    }
  }
}

function foreignNodeError({ report }: MemberReading): Error {
  return report.voters.length === 0
    ? new Error('the node there is not in a cluster yet')
    : new MemberRefusal('the node there belongs to another cluster');
}

/**
 * Finds where each term starts in the remote log. By Log Matching (dissertation 3.5), the previous result, `known`,
 * stays valid until the term of the last entry changes.
 */
async function termRunsOf(
  connection: ClientConnection,
  access: MemberAccess,
  report: NodeReport,
  known: readonly TermRun[],
): Promise<readonly TermRun[]> {
  if ((known.at(-1)?.term ?? 0) === report.lastLogTerm) return known;
  const runs = await findTermRuns(report, async (indexes) => {
    const commands = indexes.map((at) => ['raft', 'log', `${at}`, `${at}`]);
    const replies = await poll(connection, access, commands);
    return replies.map((reply) => integerIn(itemsIn(itemsIn(reply)[0])[1]));
  });
  const isSameLog =
    (await readMember(connection, access)).report.lastLogTerm === report.lastLogTerm;
  return isSameLog ? runs : [];
}

function withTermRuns(report: NodeReport, logTerms: readonly TermRun[]): NodeReport {
  const latest = logTerms.at(-1);
  const hasBegun = report.role === 'leader' && latest?.term === report.term;
  return { ...report, logTerms, termStartIndex: hasBegun ? latest.from : null };
}
