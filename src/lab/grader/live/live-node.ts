/** The process and the port of one node. Each life has a new process, so a restart runs the program as it is then. */

import { shortened, thrownMessage } from '../../../core/base/index.js';
import type { LabAnswer, LabInput, LabTask, ProgramFault } from '../../harness/index.js';
import { NodePrograms } from '../node-programs.js';
import type { LabPort } from './lab-port.js';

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

  /** Whatever goes wrong is a fault of the node, also a port that was taken while it was dead. */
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

  /** Closes the port immediately, and resolves when the processes of all lives are gone. */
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

/** A traceback has its message at the start or at the end, depending on the language. */
function withExcerpt(fault: ProgramFault): ProgramFault {
  const lines = fault.stderr.split('\n').filter((line) => line.trim() !== '');
  const line = lines.findLast((one) => /^\S*(error|exception|panic)\b/i.test(one)) ?? lines.at(-1);
  if (line === undefined) return fault;
  return {
    ...fault,
    text: `${fault.text} Its stderr: ${shortened(line.trim(), excerptLengthMax)}`,
  };
}
