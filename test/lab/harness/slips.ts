/** Runs correct nodes that make a mistake, a slip, in chosen steps. This reaches any wrong state without a search. */

import {
  type DoneBody,
  JudgedRun,
  type LabAnswer,
  type LabEntry,
  type LabInput,
  type LabStep,
  type LabTask,
  type ProgramFault,
  runTask,
} from '../../../src/lab/harness/index.ts';
import { CountedNodes } from './counted-nodes.ts';
import { SnapshotRaft } from './snapshot-raft.ts';

export interface Slip {
  /** Fields that the node misreads in its input. */
  readonly sees?: object;
  /** Fields that it gets wrong in its Done line. */
  readonly reports?: { readonly [Name in keyof DoneBody]?: DoneBody[Name] | undefined };
  /** Fields that it gets wrong in each message. Null if it sends nothing. */
  readonly sends?: object | null;
  /** A client whom it answers with ok, and the value of that answer. */
  readonly serves?: readonly [client: string, value?: string];
  readonly fault?: ProgramFault['fault'];
  readonly stderr?: string;
}

export type Scenario = readonly (LabStep & { readonly slip?: Slip })[];

/** Makes the node that gets the step's first input slip. */
export const slipping = (step: LabStep, slip: Slip) => ({ ...step, slip });

/** Returns the entry in which the client with this number sets x to its number. */
export const entryOf = (client: number, term = 1): LabEntry => ({
  term,
  command: { client: `c${client}`, op: 'set', key: 'x', value: `${client}` },
});

export const logFrom = (from: number, ...entries: LabEntry[]) => ({ log: { from, entries } });

export const withoutSlips = (scenario: Scenario): Scenario =>
  scenario.map(({ slip: _, ...step }) => step);

function answerWith(slip: Slip, nodes: CountedNodes, input: LabInput): LabAnswer | ProgramFault {
  const { sees, reports, sends, serves, fault, stderr = '' } = slip;
  if (fault) return { fault, text: `${input.dest} broke down.`, stderr };
  const right = nodes.answer({ ...input, body: { ...input.body, ...sees } });
  if ('fault' in right) return right;
  const messages = (sends === null ? [] : right.messages).map((sent) => ({
    ...sent,
    body: { ...sent.body, ...sends },
  }));
  if (serves) {
    const [dest, value = null] = serves;
    messages.push({ src: input.dest, dest, body: { type: 'ClientReply', ok: true, value } });
  }
  return { messages, done: { ...right.done, ...reports } as DoneBody, stderr };
}

interface Playable {
  start(): LabTask<unknown>;
  take(step: LabStep): LabTask<unknown>;
}

export function play(scenario: Scenario, run: Playable, nodes: CountedNodes): void {
  nodes.run(run.start());
  for (const { slip = {}, ...step } of scenario) {
    const slips = [slip];
    runTask(run.take(step), (input) => answerWith(slips.pop() ?? {}, nodes, input));
  }
}

export function runScenario(scenario: Scenario, size = 3): JudgedRun {
  const run = new JudgedRun(size, 1);
  play(scenario, run, new CountedNodes(SnapshotRaft));
  return run;
}
