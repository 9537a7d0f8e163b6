/**
 * `leto-cluster/lab`: grades a Raft node in any language, as `leto-cluster lab check` does. The program runs with all
 * your permissions: it is not sandboxed.
 *
 * @module leto-cluster/lab
 * @example
 * import { checkLab } from 'leto-cluster/lab';
 *
 * const grade = await checkLab({ command: ['python3', 'raft.py'], cwd: 'submissions/17' });
 * console.log(grade.failure?.lines.join('\n') ?? 'passed');
 */

import {
  gradeProgram,
  type LabCheckOptions,
  type LabGrade,
  type LabReplay,
  type LabReplayOptions,
  replayOnProgram,
} from '../../lab/grader/index.ts';
import { readCheckOptions, readReplayOptions } from './lab-options.ts';

export { ErrorCode, LetoError } from '../../core/base/index.ts';
export type {
  LabCheckOptions,
  LabDeparture,
  LabFailureReport,
  LabGrade,
  LabProgram,
  LabProgress,
  LabReplay,
  LabReplayOptions,
  LabStageGrade,
} from '../../lab/grader/index.ts';
export type {
  Guarantee,
  LabReach,
  LabStage,
  LabStep,
  LabTrace,
  LikelyCause,
} from '../../lab/harness/index.ts';

/**
 * Grades a program, and resolves with what `lab check --json` prints. A program that is missing, crashes or hangs gets
 * a failing grade. None of its processes is left afterwards.
 * @throws {LetoError} LETO_BAD_OPTION; LETO_DATA_UNWRITABLE without a temporary folder
 * @example
 * const { passed } = await checkLab({ command: ['node', 'raft.mjs'], stages: ['election'], seed: 7 });
 */
export async function checkLab(options: LabCheckOptions): Promise<LabGrade> {
  return await gradeProgram(readCheckOptions(options));
}

/**
 * Replays one trace on a program, and checks the same guarantees as `checkLab`. A failing trace is not shrunk.
 * @throws {LetoError} LETO_BAD_OPTION; LETO_DATA_UNWRITABLE without a temporary folder
 * @example
 * const { passed, html } = await replayLab({
 *   command: ['node', 'raft.mjs'],
 *   trace: { nodes: 3, seed: 1, steps: [{ type: 'kill', node: 'n1' }, { type: 'calm', goal: 'write' }] },
 * });
 */
export async function replayLab(options: LabReplayOptions): Promise<LabReplay> {
  return await replayOnProgram(readReplayOptions(options));
}
