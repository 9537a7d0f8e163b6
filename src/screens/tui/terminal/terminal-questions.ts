/** Queries the terminal's background colour before the first frame is drawn. */

import { attributesQuery, backgroundQuery, type TerminalInput } from './input-parser.js';
import type { TerminalReader } from './terminal-reader.js';

/** How long to wait for a terminal that does not answer. */
const answerMsMax = 500;

type Background = Extract<TerminalInput, { readonly type: 'background' }>['rgb'];

/**
 * Returns the background colour, or null if the terminal does not report it. Keys typed before the response are
 * discarded, because they were meant for the shell.
 */
export function askBackground(
  reader: TerminalReader,
  stdout: NodeJS.WriteStream,
): Promise<Background | null> {
  return new Promise((resolve) => {
    let background: Background | null = null;
    const finish = () => {
      clearTimeout(timer);
      stop();
      resolve(background);
    };
    const timer = setTimeout(finish, answerMsMax);
    const stop = reader.subscribe((input) => {
      if (input.type === 'background') background = input.rgb;
      // Terminals respond in order, and all support the attributes query, so no more responses will follow.
      if (input.type === 'attributes') finish();
    });
    stdout.write(backgroundQuery + attributesQuery);
  });
}
