/** Asks the terminal about itself before the first frame. */

import { attributesQuestion, backgroundQuestion, type TerminalInput } from './input-parser.js';
import type { TerminalReader } from './terminal-reader.js';

/** How long to wait for a terminal that does not answer. */
const answerMsMax = 500;

type Background = Extract<TerminalInput, { readonly type: 'background' }>['rgb'];

/**
 * Returns the background colour, or null when the terminal does not tell it. What was typed before
 * the answer is dropped: it was meant for the shell.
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
      // Terminals answer in order, and all of them answer this question, which is the last one.
      if (input.type === 'attributes') finish();
    });
    stdout.write(backgroundQuestion + attributesQuestion);
  });
}
