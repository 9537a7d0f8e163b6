/** Runs the commands of a transcript, and regenerates the output below each command. */

import { play } from './commands.ts';
import { arrow, Stage } from './stage.ts';

const indent = '  ';

/**
 * Runs a transcript on a new cluster, and returns it with fresh output below each command. Comments
 * and blank lines stay as they are.
 */
export function replay(transcript: string): string {
  const stage = new Stage();
  const lines: string[] = [];
  for (const line of transcript.split('\n')) {
    if (line.startsWith(indent)) continue;
    lines.push(line);
    if (line === '' || line.startsWith('#')) continue;
    for (const output of mergeRepeatedLines(playAt(stage, line))) lines.push(indent + output);
  }
  return lines.join('\n');
}

function playAt(stage: Stage, line: string): string[] {
  try {
    return play(stage, line);
  } catch (error) {
    throw new Error(`the scenario fails at "${line}": ${(error as Error).message}`, {
      cause: error,
    });
  }
}

/**
 * Merges consecutive equal lines into one line with a count. If the output shows no messages, as
 * after `advance`, it also merges equal lines that are not adjacent.
 */
function mergeRepeatedLines(lines: readonly string[]): string[] {
  const isDetailed = lines.some((line) => line.includes(arrow));
  const merged: { readonly line: string; count: number }[] = [];
  for (const line of lines) {
    const before = isDetailed ? merged.at(-1) : merged.find((earlier) => earlier.line === line);
    if (before?.line === line) before.count += 1;
    else merged.push({ line, count: 1 });
  }
  return merged.map(({ line, count }) => (count === 1 ? line : `${line} (${count} times)`));
}
