/** Keeps the terms of a check the same in all of its runs, whatever a node declares when it starts. */

import { intercepted, type LabTask, undeclaredVersion } from '../harness/index.ts';

export class ProgramTerms {
  /** The version of the protocol that the program declared first, or 0 until it has started. */
  version = 0;
  readonly #wholeMessages: boolean;

  constructor(wholeMessages: boolean) {
    this.#wholeMessages = wholeMessages;
  }

  /** Passes each answer to `Init` on with the grader's option, or turns it into a fault if it declares another version. */
  appliedTo<Result>(task: LabTask<Result>): LabTask<Result> {
    return intercepted(task, ({ dest, body }, answer) => {
      if (body.type !== 'Init' || 'fault' in answer) return answer;
      const declared = answer.done.protocolVersion ?? undeclaredVersion;
      this.version ||= declared;
      if (declared === this.version) return { ...answer, wholeMessages: this.#wholeMessages };
      const text = `${dest} answered Init with version ${declared} of the protocol, but the program first declared version ${this.version}. Give the same protocolVersion in every answer to Init.`;
      return { fault: 'protocol', text, stderr: answer.stderr };
    });
  }
}
