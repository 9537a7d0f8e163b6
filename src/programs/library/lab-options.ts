/** Checks the options of `checkLab` and `replayLab`. */

import { statSync } from 'node:fs';
import * as v from 'valibot';
import { badOption } from '../../core/base/index.ts';
import {
  type LabCheckOptions,
  type LabReplayOptions,
  labSeedMax,
  labTimeoutMsMax,
} from '../../lab/grader/index.ts';
import { labStages } from '../../lab/harness/index.ts';
import { labTraceSchema } from '../../lab/page/index.ts';
import { abortSignalOption, optionComplaint } from './option-checks.ts';

function checked<Value>(schema: v.GenericSchema, wanted: string) {
  return v.custom<Value>((value) => v.is(schema, value), wanted);
}

function wholeNumber(min: number, max: number) {
  const schema = v.pipe(v.number(), v.integer(), v.minValue(min), v.maxValue(max));
  return checked(schema, `a whole number from ${min} to ${max}`);
}

const word = v.pipe(v.string(), v.excludes('\0'));
const filledWord = v.pipe(word, v.nonEmpty());

const programChecks = {
  command: checked(
    v.tupleWithRest([filledWord], word),
    "a list of the program and its arguments, such as ['python3', 'raft.py']",
  ),
  cwd: v.optional(v.custom(isFolder, 'the path of a folder that exists')),
  wholeMessages: v.optional(v.boolean('true or false')),
  signal: v.optional(abortSignalOption),
};

const checkChecks = {
  ...programChecks,
  stages: v.optional(
    checked(
      v.pipe(v.array(v.picklist(labStages)), v.nonEmpty()),
      `a list of one or more of ${labStages.join(', ')}`,
    ),
  ),
  seed: v.optional(wholeNumber(0, labSeedMax)),
  strict: v.optional(v.boolean('true or false')),
  timeoutMs: v.optional(wholeNumber(1, labTimeoutMsMax)),
  failuresDir: v.optional(checked(filledWord, 'the path of a folder')),
  onProgress: v.optional(v.function('a function')),
} satisfies Record<keyof LabCheckOptions, v.GenericSchema>;

const replayChecks = {
  ...programChecks,
  trace: v.looseObject({}, 'an object of nodes, seed and steps'),
} satisfies Record<keyof LabReplayOptions, v.GenericSchema>;

/** @throws {LetoError} LETO_BAD_OPTION */
export function readCheckOptions(options: LabCheckOptions): LabCheckOptions {
  checkAgainst(checkChecks, options);
  return options;
}

/** @throws {LetoError} LETO_BAD_OPTION */
export function readReplayOptions(options: LabReplayOptions): LabReplayOptions {
  checkAgainst(replayChecks, options);
  const result = v.safeParse(labTraceSchema, options.trace);
  if (!result.success) {
    const [issue] = result.issues;
    const problem = issue.expected === 'never' ? 'there is no such field' : issue.message;
    throw badOption(`trace.${v.getDotPath(issue)} is wrong: ${problem}`);
  }
  const trace = result.output;
  for (const [at, step] of trace.steps.entries()) {
    const ids = 'from' in step ? [step.from, step.to] : 'node' in step ? [step.node] : [];
    const stranger = ids.find((id) => Number(id.slice(1)) > trace.nodes);
    if (stranger)
      throw badOption(`trace.steps.${at} names ${stranger}, but trace.nodes is ${trace.nodes}`);
  }
  return { ...options, trace };
}

function checkAgainst(checks: v.ObjectEntries, options: unknown): void {
  if (!v.is(v.looseObject({}), options) || Array.isArray(options))
    throw badOption("the options must be an object, such as { command: ['python3', 'raft.py'] }");
  // Set missing options to undefined, so that each fails its own check with a specific message.
  const missing = Object.fromEntries(Object.keys(checks).map((name) => [name, undefined]));
  const { issues = [] } = v.safeParse(v.strictObject(checks), { ...missing, ...options });
  const issue = issues.find(({ expected }) => expected === 'never') ?? issues[0];
  if (issue) throw badOption(optionComplaint(issue, Object.keys(checks)));
}

function isFolder(path: unknown): boolean {
  try {
    return typeof path === 'string' && statSync(path).isDirectory();
  } catch {
    return false;
  }
}
