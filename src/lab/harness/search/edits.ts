/** Edits that minimize a failing test's list of steps (its trace). An edited trace may no longer fail. */

import { unreachable } from '../../../core/base/index.ts';
import { messagesLike, nameOfMessage, prefixOf } from '../cluster/network.ts';
import { isCustomBody, isPaperBody, paperTypes } from '../cluster/protocol.ts';
import type { LabCall, LabTurn, WaitingMessage } from '../cluster/state.ts';
import type { DeliverStep, LabStep, PlainStep } from '../cluster/steps.ts';
import { retryStepOf } from '../judge/calm-goal.ts';
import type { StepRecord } from '../judge/harm.ts';
import { cutIn, withoutCut } from '../report/cut-messages.ts';
import type { Draft, DraftStep } from './draft.ts';

/** Returns candidate traces in which the step at index `at` is changed or removed. */
export type Edit = (draft: Draft, at: number) => Draft[];

const votesMovedMax = 2;
/** Removing pairs of steps takes quadratic time, so it is only tried on traces up to this length. */
const pairedStepsMax = 30;
const simplerGoals = { retry: 'read', read: 'write', write: 'leader', leader: 'leader' } as const;
const plainKeys = ['x', 'y', 'z'];

function replaced(draft: Draft, at: number, count: number, ...steps: DraftStep[]): Draft {
  return { ...draft, steps: draft.steps.toSpliced(at, count, ...steps) };
}

export function withoutSteps(count: number): Edit {
  return (draft, at) => [replaced(draft, at, count)];
}

/** Removes a step, and the deliveries of all messages that it caused directly or indirectly. */
export const withoutEffects: Edit = (draft, at) => {
  const gone = new Set([draft.steps[at]?.id]);
  for (const { id, sentBy } of draft.steps) if (sentBy && gone.has(sentBy)) gone.add(id);
  return [{ ...draft, steps: draft.steps.filter(({ id }) => !gone.has(id)) }];
};

/**
 * Returns one candidate trace for each way of removing step `at` together with a later step. Some steps can only be
 * removed in pairs, such as two timeouts that keep two nodes' terms equal.
 */
export const withoutPair: Edit = (draft, at) => {
  if (draft.steps.length > pairedStepsMax) return [];
  const rest = replaced(draft, at, 1);
  return rest.steps.slice(at).map((_, after) => replaced(rest, at + after, 1));
};

function isReplyTo({ from, to, message }: DeliverStep, step: LabStep): boolean {
  if (step.type !== 'deliver' || step.from !== to || step.to !== from) return false;
  const isPaperType = (type: string) => paperTypes.includes(type);
  return step.message === `${message}Reply` || ![message, step.message].some(isPaperType);
}

/** Returns candidate traces in which fewer clients take part in the write at step `at`. */
export const withFewerWrites: Edit = (draft, at) => {
  const drafted = draft.steps[at];
  if (drafted?.step.type !== 'set' || !drafted.step.count) return [];
  const { count, ...single } = drafted.step;
  return [1, Math.floor(count / 2), Math.floor(0.8 * count), count - 1].map((fewer) =>
    replaced(draft, at, 1, { ...drafted, step: fewer > 1 ? { ...single, count: fewer } : single }),
  );
};

/**
 * Merges the deliveries of a request and its reply into one step. Returns two candidate traces: one has the merged step
 * where the request was delivered, and the other where the reply was.
 */
export const withReplyMerged: Edit = (draft, at) => {
  const request = draft.steps[at];
  if (request?.step.type !== 'deliver' || request.step.withReply) return [];
  const asked = request.step;
  const replyAt = draft.steps.findIndex(
    ({ step, sentBy }) => sentBy === request.id && isReplyTo(asked, step),
  );
  const reply = draft.steps[replyAt];
  if (!reply) return [];
  const merged = { ...request, step: { ...request.step, withReply: true } };
  const steps = draft.steps.map((other) =>
    other.sentBy === reply.id ? { ...other, sentBy: request.id } : other,
  );
  return [
    replaced(replaced({ ...draft, steps }, replyAt, 1), at, 1, merged),
    replaced(replaced({ ...draft, steps }, replyAt, 1, merged), at, 1),
  ];
};

/** Shortens a test's steps by merging adjacent request and reply deliveries, and by dropping unused message copies. */
export function tidied(draft: Draft, from: number): Draft {
  const steps = draft.steps.map((drafted, at): DraftStep => {
    const { step } = drafted;
    const isUsed = draft.steps.slice(at + 1).some((later) => takeSameMessage(drafted, later));
    if (at < from || step.type !== 'deliver' || isUsed) return drafted;
    const { keepsCopy: _, ...once } = step;
    return { ...drafted, step: once };
  });
  let tidy: Draft = { ...draft, steps };
  for (let at = steps.length - 2; at >= from; at -= 1) {
    const next = tidy.steps[at + 1];
    const isLast = next?.step.type === 'deliver' && !next.step.keepsCopy;
    if (isLast && next.sentBy === steps[at]?.id) {
      tidy = withReplyMerged(tidy, at)[0] ?? tidy;
    }
  }
  return tidy;
}

function takeSameMessage(a: DraftStep, b: DraftStep): boolean {
  if (a.step.type !== 'deliver' || b.step.type !== 'deliver') return false;
  return a.sentBy === b.sentBy && a.step.to === b.step.to && a.step.message === b.step.message;
}

/**
 * Removes step `at` from a failing trace, and redirects an earlier RequestVote to that step's node. If the step served
 * only to tell the node of a new term, the RequestVote now does so, and the shorter trace still fails.
 */
export const withOtherVoter: Edit = (draft, at) => {
  const rest = replaced(draft, at, 1);
  const gone = draft.steps[at];
  const votes = rest.steps.flatMap(({ step, ...drafted }, place) =>
    place < at && step.type === 'deliver' && step.message === 'RequestVote'
      ? { step, drafted, place }
      : [],
  );
  return (gone && !('key' in gone.step) ? nodesOfStep(gone.step).slice(0, 1) : []).flatMap((to) =>
    votes
      .filter(({ step }) => step.from !== to && step.to !== to)
      .slice(-votesMovedMax)
      .map(({ step, drafted, place }) =>
        replaced(rest, place, 1, { ...drafted, step: { ...step, to } }),
      ),
  );
};

/**
 * Returns the steps of a run without its cuts. A message that was cut short is replaced by an older one with just the
 * entries that arrived, if the leader has sent one.
 */
export function withWholeMessages(records: readonly StepRecord[]): DraftStep[] {
  return records.flatMap((record, at) => {
    const { step, message } = record;
    const [cut, waiting = []] = [cutIn(record), records[at - 1]?.after.messages];
    const older = cut && message && prefixOf(message, cut.arrived.entries.length, waiting);
    return step
      ? { step: withoutCut({ ...step, ...(older && nameOfMessage(waiting, older)) }) }
      : [];
  });
}

function plainerDeliveries(step: DeliverStep): DeliverStep[] {
  const { keepsCopy, ...once } = step;
  const { entriesMax, ...whole } = step;
  const { withReply, ...oneWay } = step;
  return [keepsCopy && once, entriesMax && whole, withReply && oneWay].flatMap((s) => s || []);
}

function plainerSteps(step: LabStep): LabStep[] {
  if (step.type === 'deliver') return plainerDeliveries(step);
  if (step.type !== 'calm') return [];
  const { type, goal, catchesUp } = step;
  const simpler: LabStep = catchesUp
    ? { ...step, catchesUp: false }
    : { ...step, goal: simplerGoals[goal] };
  const keepingMessages: LabStep = catchesUp ? { type, goal, catchesUp } : { type, goal };
  return [
    (catchesUp || goal !== 'leader') && simpler,
    step.dropsMessages && keepingMessages,
  ].flatMap((s) => s || []);
}

export const withPlainerStep: Edit = (draft, at) => {
  const drafted = draft.steps[at];
  if (!drafted) return [];
  const { step } = drafted;
  const plainer = plainerSteps(step).map((other) => ({ ...drafted, step: other }));
  const isOld = step.type === 'deliver' && step.position !== -1;
  const newest = isOld ? [{ ...drafted, sentBy: undefined, step: { ...step, position: -1 } }] : [];
  return [...plainer, ...newest].map((other) => replaced(draft, at, 1, other));
};

function stepOfTurn(
  { number, input: { src, dest: node, body } }: LabTurn,
  lost: readonly WaitingMessage[],
  calls: readonly LabCall[],
): PlainStep {
  if (isPaperBody(body) || isCustomBody(body)) {
    // A fault-free period delivers the oldest message that it has not lost.
    const name = { from: src, to: node, message: body.type };
    return { type: 'deliver', ...name, position: messagesLike(lost, name).length };
  }
  switch (body.type) {
    case 'Init':
      return { type: 'restart', node };
    case 'ElectionTimeout':
      return { type: 'timeout', node };
    case 'HeartbeatTimeout':
      return { type: 'heartbeat', node };
    case 'ClientRequest': {
      const { command } = body;
      if (calls.some(({ sentInTurn, isRetry }) => isRetry && sentInTurn === number))
        return retryStepOf(node, command);
      const { key } = command;
      return command.op === 'set'
        ? { type: 'set', node, key, value: command.value }
        : { type: 'get', node, key };
    }
    default:
      return unreachable(body);
  }
}

/** Expands each `calm` step (a fault-free period) from index `from` on into the individual steps that it ran. */
export function withCalmsSpelledOut(
  draft: Draft,
  from: number,
  records: readonly StepRecord[],
): Draft {
  const steps = draft.steps.flatMap((drafted, at): DraftStep | DraftStep[] => {
    if (at < from || drafted.step.type !== 'calm') return drafted;
    const { id = 0, step } = drafted;
    const lost = (step.dropsMessages && records[id - 1]?.after.messages) || [];
    const { turns = [], after } = records[id] ?? {};
    return turns.map((turn) => ({ step: stepOfTurn(turn, lost, after?.calls ?? []) }));
  });
  return { ...draft, steps };
}

function nodesOfStep(step: LabStep): string[] {
  if (step.type === 'calm') return [];
  return 'node' in step ? [step.node] : [step.from, step.to];
}

/** Renames the nodes in `order` to n1, n2 and so on, and drops the steps that involve other nodes. */
function withNodes(draft: Draft, order: readonly string[], nodes: number): Draft {
  const named = (id: string) => `n${order.indexOf(id) + 1}`;
  const renamed = (step: LabStep): LabStep => {
    if (step.type === 'calm') return step;
    if ('node' in step) return { ...step, node: named(step.node) };
    return { ...step, from: named(step.from), to: named(step.to) };
  };
  const steps = draft.steps
    .filter(({ step }) => nodesOfStep(step).every((id) => order.includes(id)))
    .map((drafted) => ({ ...drafted, step: renamed(drafted.step) }));
  return { ...draft, nodes, steps };
}

function nodesByAppearance({ nodes, steps }: Draft): string[] {
  const all = Array.from({ length: nodes }, (_, at) => `n${at + 1}`);
  return [...new Set([...steps.flatMap(({ step }) => nodesOfStep(step)), ...all])];
}

/** Returns a copy of a failing trace for each way of removing two nodes or one, provided that at least three remain. */
export function withFewerNodes(draft: Draft): Draft[] {
  const ids = nodesByAppearance(draft);
  const pairs = ids.flatMap((one, at) => ids.slice(0, at).map((other) => [one, other]));
  return [...(ids.length % 2 === 0 ? ids.map((id) => [id]) : []), ...pairs]
    .reverse()
    .map((gone) => ids.filter((id) => !gone.includes(id)))
    .filter((order) => order.length >= 3)
    .map((order) => withNodes(draft, order, order.length));
}

export function withNodesInOrder(draft: Draft): Draft {
  return withNodes(draft, nodesByAppearance(draft), draft.nodes);
}

/** Gives each write a value of its own, so that a report has equal writes only if its failure needs them. */
export function withDistinctValues(draft: Draft): Draft {
  const latest = new Map<string, string>();
  const steps = draft.steps.map((drafted, at): DraftStep => {
    const { step } = drafted;
    if (!('value' in step)) return drafted;
    const write = JSON.stringify([step.key, step.value]);
    if (step.type === 'set') latest.set(write, `${at}`);
    return { ...drafted, step: { ...step, value: latest.get(write) ?? step.value } };
  });
  return { ...draft, steps };
}

/** Renames keys to x, y and z, and values to 1, 2, 3 and so on, in order of appearance. */
export function withPlainRequests(draft: Draft): Draft {
  const keys = [...new Set(draft.steps.flatMap(({ step }) => ('key' in step ? step.key : [])))];
  const hasNumberedKeys = draft.steps.some(({ step }) => 'count' in step);
  const values = [
    ...new Set(draft.steps.flatMap(({ step }) => (step.type === 'set' ? step.value : []))),
  ];
  const steps = draft.steps.map((drafted): DraftStep => {
    const { step } = drafted;
    if (!('key' in step)) return drafted;
    const key = (!hasNumberedKeys && plainKeys[keys.indexOf(step.key)]) || step.key;
    const value = 'value' in step && { value: `${values.indexOf(step.value) + 1}` };
    return { ...drafted, step: { ...step, key, ...value } };
  });
  return { ...draft, steps };
}
