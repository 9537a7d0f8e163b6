/** The process and the port of one node. Every restart spawns a new process, and so picks up edits to the program. */

import { shortened, thrownMessage } from '../../../core/base/index.ts';
import type { LabAnswer, LabInput, LabTask, ProgramFault } from '../../harness/index.ts';
import { NodePrograms } from '../node-programs.ts';
import type { LabPort } from './lab-port.ts';

const excerptLengthMax = 200;

export class LiveNode {
  readonly port: LabPort;
  readonly #command: readonly string[];
  #programs: NodePrograms | null = null;
  #ended: Promise<unknown> = Promise.resolve();

  constructor(command: readonly string[], port: LabPort) {
    this.#command = command;
    this.port = port;
  }

  /** Sends an input to the student's program. Any thrown error, even a port in use, is returned as a `crash` fault. */
  async answer(input: LabInput): Promise<LabAnswer | ProgramFault> {
    try {
      if (!this.#programs) {
        this.#programs = new NodePrograms({ command: this.#command });
        await this.port.open();
      }
      const answer = await this.#programs.run(answerTo(input));
      return 'fault' in answer ? withExcerpt(answer) : answer;
    } catch (error) {
      return { fault: 'crash', text: thrownMessage(error), stderr: '' };
    }
  }

  /** Closes the port immediately, and resolves when all current and earlier processes of this node have exited. */
  end(): Promise<unknown> {
    this.port.close();
    if (this.#programs)
      this.#ended = Promise.all([this.#ended, this.#programs.close()]).then(() => {});
    this.#programs = null;
    return this.#ended;
  }
}

function* answerTo(input: LabInput): LabTask<LabAnswer | ProgramFault> {
  return yield input;
}

/** Appends one line of a program's stderr to `fault.text`: the last that looks like an error, or else the last. */
function withExcerpt(fault: ProgramFault): ProgramFault {
  const lines = fault.stderr.split('\n').filter((line) => line.trim() !== '');
  const line = lines.findLast((one) => /^\S*(error|exception|panic)\b/i.test(one)) ?? lines.at(-1);
  if (line === undefined) return fault;
  return {
    ...fault,
    text: `${fault.text} Its stderr: ${shortened(line.trim(), excerptLengthMax)}`,
  };
}
