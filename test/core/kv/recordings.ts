/**
 * Stores what a reference, such as real Redis, answered to a table of calls. A slow test asks the reference, so that a
 * quick test can compare our answers without it.
 */

import { readFileSync, writeFileSync } from 'node:fs';
import { brotliCompressSync, brotliDecompressSync } from 'node:zlib';
import { assertGolden } from '../../helpers/golden.ts';
import { coreFile } from './call-tables.ts';

export interface Answer {
  /** Names the call in the message of a failure. */
  readonly call: string;
  readonly answer: string;
}

const shownMax = 5;

const recordingOf = (table: string) => coreFile(table.replace(/(\.\w+)?$/, '.json.br'));

export function readRecording(table: string): string[] {
  return JSON.parse(`${brotliDecompressSync(readFileSync(recordingOf(table)))}`);
}

/** Compares answers with the recording of a table. `recorder` names the slow test that writes it. */
export function assertRecorded(table: string, answers: readonly Answer[], recorder: string): void {
  const recorded = readRecording(table);
  const advice = `Fix the code. Only if you have edited the calls, record them again: RECORD=1 npm test -- ${recorder}`;
  const wrong = [...answers.keys()]
    .filter((at) => answers[at]?.answer !== recorded[at])
    .slice(0, shownMax);
  assertGolden<unknown>(
    wrong.map((at) => answers[at]),
    wrong.map((at) => ({ ...answers[at], answer: recorded[at] })),
    advice,
  );
  assertGolden(answers.length, recorded.length, advice);
}

/** Checks the recording of a table against the reference's answers, or replaces it if RECORD is set. */
export function checkRecording(table: string, answers: readonly Answer[], recorder: string): void {
  const json = JSON.stringify(answers.map(({ answer }) => answer));
  if (process.env.RECORD) writeFileSync(recordingOf(table), brotliCompressSync(json));
  assertRecorded(table, answers, recorder);
}
