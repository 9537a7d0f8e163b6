/** Checks what callers pass to the methods of `Cluster`, so that a wrong value fails the test instead of weakening it. */

import { badOption, LetoError } from '../../core/base/index.ts';
import { checkOptionNames, isOptionsObject, type Question } from '../../core/control/index.ts';
import type { Board } from '../../engines/cluster/index.ts';

export const waitMsDefault = 30_000;

/**
 * Returns the options of a wait with its timeout filled in. `others` names the options that it has besides.
 * @throws {LetoError} LETO_BAD_OPTION
 */
export function readWaitOptions<Options extends { readonly timeoutMs?: number }>(
  options: Options | number,
  ...others: readonly (keyof Options & string)[]
): Partial<Options> & { readonly timeoutMs: number } {
  const given = typeof options === 'number' ? ({ timeoutMs: options } as Options) : options;
  checkOptionNames(given, [...others, 'timeoutMs']);
  // A caller who passes the time until a deadline may have missed it already.
  const timeoutMs = Math.max(0, given.timeoutMs ?? waitMsDefault);
  if (Number.isNaN(timeoutMs)) throw badOption('timeoutMs must be a number of milliseconds');
  return { ...given, timeoutMs };
}

/** The nodes that a cluster has had. A test may wait for the successor of a leader that it has removed. */
export class KnownNodes {
  readonly #ids = new Set<string>();

  constructor(board: Board) {
    const note = () => {
      for (const { id } of board.view.nodes) this.#ids.add(id);
    };
    note();
    board.onChange(note);
  }

  /**
   * Returns the id that the option `not` names, or null without that option. An undefined value is refused, because it
   * is what a wrong destructuring gives, and the wait would then end with the old leader.
   * @throws {LetoError} LETO_BAD_OPTION, LETO_NO_SUCH_NODE
   */
  excludedBy(options: { readonly not?: string | { readonly id: string } }): string | null {
    if (!('not' in options)) return null;
    const name = typeof options.not === 'string' ? options.not : options.not?.id;
    if (typeof name !== 'string' || !/^n\d+$/i.test(name))
      throw badOption(
        'not must be one node or its id, such as nodes[0] of what a fault resolves with',
      );
    const id = name.toLowerCase();
    if (this.#ids.has(id)) return id;
    const known = [...this.#ids].join(', ');
    throw new LetoError('LETO_NO_SUCH_NODE', `not is ${name}, but the nodes are ${known}`);
  }
}

const questionFields: Readonly<Record<Question['type'], readonly string[]>> = {
  log: ['from', 'to'],
  lines: [],
  why: ['index'],
  keys: ['prefix', 'max'],
};

/** @throws {LetoError} LETO_BAD_OPTION for an unknown type of question, or a field that its type does not have */
export function checkQuestionFields(question: Question): void {
  if (!isOptionsObject(question) || !Object.hasOwn(questionFields, question.type)) {
    const types = Object.keys(questionFields).join(', ');
    throw badOption(`the question must be an object whose type is one of ${types}`);
  }
  checkOptionNames(question, ['type', 'node', ...questionFields[question.type]]);
}
