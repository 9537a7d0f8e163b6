/**
 * Writes the steps of a challenge as a short text for a link, and reads them back. The text is a stored format.
 * Steps are joined by `-`, and a digit is a node:
 *
 *     t1 h1 k1 r1     timeout, heartbeat, kill, restart
 *     s1_x_5 g1_x     SET x 5, GET x
 *     cl cw cr        a fault-free period (`calm`) with the goal leader, write or read
 *     d12A x12A       deliver or drop the newest AppendEntries from n1 to n2; also V, AR and VR
 *
 * A message may be followed by its position (`p0` is the oldest, `m2` the second newest), and a delivery then by `o`
 * (one way), `e1` (at most one entry) and `c` (a copy stays).
 */

import { badOption, unreachable } from '../../../core/base/index.ts';
import type { LabStep, MessageName } from '../cluster/steps.ts';

/** Limits the steps of an attempt, so that any shared URL replays quickly. */
export const challengeStepsMax = 200;

const nodeSteps = { t: 'timeout', h: 'heartbeat', k: 'kill', r: 'restart' } as const;
const calmGoals = { l: 'leader', w: 'write', r: 'read' } as const;
const messageTypes = {
  V: 'RequestVote',
  VR: 'RequestVoteReply',
  A: 'AppendEntries',
  AR: 'AppendEntriesReply',
} as const;

const requestForm = /^(?:s([1-3])_([a-z\d]{1,12})_([a-z\d]{1,12})|g([1-3])_([a-z\d]{1,12}))$/;
const messageForm = /^([dx])([1-3])([1-3])([AV]R?)(?:([pm])(\d\d?))?(o)?(?:e(\d{1,3}))?(c)?$/;

export function stepsAsText(steps: readonly LabStep[]): string {
  return steps.map(wordOf).join('-');
}

/** @throws {LetoError} LETO_BAD_OPTION if a step is malformed, or if there are too many steps */
export function stepsOfText(text: string): LabStep[] {
  const words = text === '' ? [] : text.split('-', challengeStepsMax + 1);
  if (words.length > challengeStepsMax) {
    throw badOption(`it has more than ${challengeStepsMax} steps`);
  }
  return words.map((word, at) => {
    const step = simpleStepOf(word) ?? requestStepOf(word) ?? messageStepOf(word);
    if (step) return step;
    throw badOption(
      `its step ${at + 1} was cut or changed, so copy all of it, or ask for it again`,
    );
  });
}

function wordOf(step: LabStep): string {
  switch (step.type) {
    case 'timeout':
    case 'heartbeat':
    case 'kill':
    case 'restart':
      return `${step.type[0]}${step.node.slice(1)}`;
    case 'set':
      return `s${step.node.slice(1)}_${step.key}_${step.value}`;
    case 'get':
      return `g${step.node.slice(1)}_${step.key}`;
    case 'calm':
      return `c${step.goal[0]}`;
    case 'drop':
      return `x${messageWordOf(step)}`;
    case 'deliver': {
      const entries = step.entriesMax === undefined ? '' : `e${step.entriesMax}`;
      return `d${messageWordOf(step)}${step.withReply ? '' : 'o'}${entries}${step.keepsCopy ? 'c' : ''}`;
    }
    case 'retry':
    case 'snapshot':
      throw new Error(`no challenge has the step ${step.type}`);
    default:
      return unreachable(step);
  }
}

function messageWordOf({ from, to, message, position }: MessageName): string {
  const letters = Object.entries(messageTypes).find(([, type]) => type === message)?.[0];
  const place = position >= 0 ? `p${position}` : `m${-position}`;
  return `${from.slice(1)}${to.slice(1)}${letters}${position === -1 ? '' : place}`;
}

function simpleStepOf(word: string): LabStep | null {
  const [first, second] = word;
  if (/^c[lwr]$/.test(word)) {
    return { type: 'calm', goal: calmGoals[second as keyof typeof calmGoals] };
  }
  if (!/^[thkr][1-3]$/.test(word)) return null;
  return { type: nodeSteps[first as keyof typeof nodeSteps], node: `n${second}` };
}

function requestStepOf(word: string): LabStep | null {
  const [, writer, key, value, reader, readKey] = requestForm.exec(word) ?? [];
  if (key && value) return { type: 'set', node: `n${writer}`, key, value };
  return readKey ? { type: 'get', node: `n${reader}`, key: readKey } : null;
}

function messageStepOf(word: string): LabStep | null {
  const [, verb, from, to, letters, end, count, oneWay, entries, copy] =
    messageForm.exec(word) ?? [];
  if (!verb) return null;
  const name = {
    from: `n${from}`,
    to: `n${to}`,
    message: messageTypes[letters as keyof typeof messageTypes],
    position: end === 'p' ? Number(count) : -Number(count ?? 1),
  };
  if (verb === 'x') return { type: 'drop', ...name };
  return {
    type: 'deliver',
    ...name,
    withReply: !oneWay,
    ...(entries !== undefined && { entriesMax: Number(entries) }),
    ...(copy !== undefined && { keepsCopy: true }),
  };
}
