/**
 * Recognizes a starter by its plumbing, and says why a node has no snapshots. A starter from before snapshots must be
 * upgraded, but a later one lacks a handler.
 */

import { readFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import type { LabProgram } from './program-sets.ts';

const plumbingFiles = ['plumbing.mjs', 'plumbing.py', 'plumbing.go'];

/** This is a line of its own in the advice, so that the command line can replace the program's name. */
export const starterUpgradeCommand = 'leto-cluster lab init . --upgrade';

/** Looks beside the files that the command names, and then in the working folder. */
function readPlumbing({ command, cwd = '.' }: LabProgram): string | null {
  for (const folder of [...command.map((word) => dirname(word)).reverse(), '.']) {
    for (const name of plumbingFiles) {
      try {
        return readFileSync(resolve(cwd, folder, name), 'utf8');
      } catch {
        // The node is elsewhere, or in another language.
      }
    }
  }
  return null;
}

export function hasStarter(program: LabProgram): boolean {
  return readPlumbing(program) !== null;
}

export function hasOldStarter(program: LabProgram): boolean {
  return readPlumbing(program)?.includes('protocolVersion') === false;
}

export function adviceOnSnapshots(program: LabProgram): string[] {
  const handler =
    'the handler onTakeSnapshot (on_take_snapshot in Python, OnTakeSnapshot in Go) is missing or misspelt';
  if (!hasStarter(program)) {
    return [
      'With your own plumbing, put "protocolVersion": 3 into the Done line that answers Init.',
      `In a starter, ${handler}. If its README.md has only four stages, first run this in its folder:`,
      starterUpgradeCommand,
    ];
  }
  if (!hasOldStarter(program))
    return [`In your starter, ${handler}. README.md lists the three handlers for snapshots.`];
  return [
    'Your starter is from an earlier release. Run this in its folder, and then add the handlers that the new README.md lists:',
    starterUpgradeCommand,
  ];
}
