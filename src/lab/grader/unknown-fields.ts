/**
 * Version 2 of the protocol had no `nowMs`, and did not tell nodes to ignore unknown fields. A node declares its version
 * only after its first input, in which a newer node may need `nowMs`. So the lab has to try which kind it has.
 */

import {
  type LabAnswer,
  type LabInput,
  type ProgramFault,
  snapshotsVersion,
} from '../harness/index.ts';

/** What is known about a program. All of its processes share one of these, so that it is tried only once. */
export interface ProgramTraits {
  /** Absent until a process has answered or failed. */
  refusesNowMs?: boolean;
}

export function withoutNowMs({ nowMs: _, ...input }: LabInput): Omit<LabInput, 'nowMs'> {
  return input;
}

/**
 * Finds out whether `nowMs` is the reason why a program failed on its first input. `start` sends that input to a new
 * process. The program must fail with the field once more, so that a slow first start does not cost a node its clock.
 */
export async function failsOnlyWithNowMs(
  start: (hasNowMs: boolean) => Promise<LabAnswer | ProgramFault>,
): Promise<boolean> {
  const answer = await start(false);
  if ('fault' in answer || (answer.done.protocolVersion ?? 0) >= snapshotsVersion) return false;
  return 'fault' in (await start(true));
}
