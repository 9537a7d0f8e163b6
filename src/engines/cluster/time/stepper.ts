/**
 * Single-steps the cluster while time is stopped: releases one pending message or timer, and waits until the resulting
 * messages have arrived. step-requests.ts talks to the nodes.
 *
 * Slowing the clock down would not be enough: messages between threads arrive almost instantly, so a node would still
 * be a candidate for only milliseconds.
 */

import type { ClusterClock, ForcedEvent, NodeId, StepReport } from '../../../core/control/index.ts';
import type { HeldStep, StepReportById, StepRequests } from './step-requests.ts';

/** How long (real time) a single step waits for the messages that it caused. After that they count as lost. */
const arrivalMsMax = 1000;
/**
 * How many times the receiving node is polled, at least, before a message to it counts as lost. On a busy machine the
 * first poll alone may use up the timeout, with the message arriving right after it.
 */
const pollsMin = 20;

export class Stepper {
  readonly #stepRequests: StepRequests;
  readonly #clock: ClusterClock;

  constructor(stepRequests: StepRequests, clock: ClusterClock) {
    this.#stepRequests = stepRequests;
    this.#clock = clock;
  }

  /** Delivers one pending message or fires one timer, and resolves with the state of every node afterwards. */
  async execute(step: HeldStep, before: StepReportById): Promise<StepReportById> {
    if (step.type === 'message') {
      return this.force([step.node], { type: 'message', number: step.number }, before);
    }
    this.#clock.advanceTo(step.atMs);
    return this.force([step.node], { type: 'timer' }, before);
  }

  /** Makes the given nodes handle `event`. Returns all nodes' states once the resulting messages have arrived. */
  async force(
    ids: readonly NodeId[],
    event: ForcedEvent,
    before: StepReportById,
  ): Promise<StepReportById> {
    const after = await Promise.all(ids.map((id) => this.#stepRequests.force(id, event)));
    const inFlight = ids.flatMap((id, at) => inFlightFrom(id, before.get(id), after[at] ?? null));
    return this.#untilArrived(inFlight, before);
  }

  async #untilArrived(
    inFlight: readonly InFlight[],
    before: StepReportById,
  ): Promise<StepReportById> {
    const endMs = performance.now() + arrivalMsMax;
    for (let polls = 1; ; polls += 1) {
      const now = await this.#stepRequests.reportAll();
      const isMissing = ({ from, to, count }: InFlight) =>
        now.has(to) && receivedFrom(from, now.get(to)) - receivedFrom(from, before.get(to)) < count;
      const isLost = polls >= pollsMin && performance.now() >= endMs;
      if (!inFlight.some(isMissing) || isLost) return now;
    }
  }
}

/** The number of messages that one node has sent and another has yet to receive. */
interface InFlight {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly count: number;
}

function inFlightFrom(
  from: NodeId,
  before: StepReport | undefined,
  after: StepReport | null,
): InFlight[] {
  return [...(after?.sent ?? [])].map(([to, count]) => ({
    from,
    to,
    count: count - (before?.sent.get(to) ?? 0),
  }));
}

function receivedFrom(from: NodeId, report: StepReport | undefined): number {
  return report?.received.get(from) ?? 0;
}
