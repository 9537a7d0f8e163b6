/** Runs a student's Raft node as a child process and sends it inputs. Kills it on a timeout or invalid output. */

import { shortened } from '../../core/base/index.ts';
import {
  codeOrMessageOf,
  isMissing,
  type ProgramTree,
  startProgramTree,
} from '../../node/platform/index.ts';
import {
  AnswerReader,
  type InitBody,
  type LabAnswer,
  type LabInput,
  lateOutput,
  type ProgramFault,
  type WireResult,
  type WireSender,
} from '../harness/index.ts';
import { StderrFile } from './stderr-file.ts';

/** The timer interval. Timeouts count its ticks, not clock time, so that a laptop's sleep does not trigger them. */
const tickMs = 50;
/** How long to wait for stdout to close after the program exits. A surviving child process may hold it open. */
const drainMsMax = 500;
const stderrBytesMax = 2 ** 20;

/** Makes Python programs iterate sets in the same order in every process, and write stderr in UTF-8. */
const nodeEnvironment = { PYTHONHASHSEED: '0', PYTHONIOENCODING: 'utf-8' };

/** The lab reports its own kills as other faults, so this SIGKILL came from outside. */
const killedAdvice =
  'The lab did not send that signal. The system sends it when memory runs out, so look for a loop that keeps adding to a list. If your node needs little memory, the machine has too little for the many copies of it that a check runs at once.';

export interface NodeProcessOptions {
  readonly command: readonly string[];
  readonly cwd: string;
  readonly answerMsMax: number;
  /** The timeout for the first answer. */
  readonly startMsMax: number;
}

type Fault = Omit<ProgramFault, 'stderr'>;

export class NodeProcess {
  readonly ended: Promise<void>;
  readonly #options: NodeProcessOptions;
  #sender: WireSender;
  #isStarting = true;
  readonly #stderr = new StderrFile();
  readonly #ticker = setInterval(() => this.#tick(), tickMs);
  #tree: ProgramTree | null = null;
  #asked: { reader: AnswerReader; resolve(answer: LabAnswer | ProgramFault): void } | null = null;
  #waitedMs = 0;
  #hasAnswered = false;
  #exit: Fault | null = null;
  #fault: ProgramFault | null = null;

  /** @throws {LetoError} LETO_DATA_UNWRITABLE */
  constructor(options: NodeProcessOptions, init: InitBody) {
    this.#options = options;
    this.#sender = init;
    this.ended = new Promise((resolve) => {
      const refused = (error: unknown) => {
        this.#fail(startFault(options.command, error));
        resolve();
      };
      try {
        this.#start()
          .child.on('error', refused)
          .on('exit', () => resolve());
      } catch (error) {
        refused(error);
      }
    });
  }

  /** Sends an input and resolves with the answer. If the process has already failed, resolves with that fault. */
  ask(input: LabInput): Promise<LabAnswer | ProgramFault> {
    if (this.#fault) return Promise.resolve(this.#fault);
    this.#isStarting = input.body.type === 'Init';
    if (input.body.type === 'Init') this.#sender = input.body;
    return new Promise((resolve) => {
      this.#asked = { reader: new AnswerReader(this.#sender), resolve };
      this.#waitedMs = 0;
      this.#tree?.child.stdin?.write(`${JSON.stringify(input)}\n`);
    });
  }

  kill(): void {
    this.#fail({ fault: 'crash', text: `${this.#sender.nodeId} was stopped.` });
  }

  #start(): ProgramTree {
    const { command, cwd } = this.#options;
    this.#tree = startProgramTree(command, {
      cwd,
      env: { ...process.env, ...nodeEnvironment },
      stdio: ['pipe', 'pipe', this.#stderr.descriptor],
    });
    const { child } = this.#tree;
    // Ignore pipe errors: they also surface as an exit or a timeout, which give better messages.
    child.stdin?.on('error', () => {});
    child.stdout?.on('error', () => {});
    child.stdout?.setEncoding('utf8').on('data', (text: string) => this.#read(text));
    child.on('exit', (code, signal) => {
      this.#exit = exitFault(this.#sender.nodeId, code, signal);
      this.#waitedMs = 0;
    });
    child.on('close', () => this.#exit && this.#fail(this.#exit));
    return this.#tree;
  }

  #read(text: string): void {
    const asked = this.#asked;
    const result: WireResult | null = asked
      ? asked.reader.take(text)
      : lateOutput(this.#sender.nodeId, text);
    if (result === null) return;
    if ('fault' in result) {
      this.#fail(result);
      return;
    }
    const { text: stderr, bytes } = this.#stderr.take();
    if (bytes > stderrBytesMax) {
      this.#fail(this.#stderrFlood(), stderr);
      return;
    }
    this.#asked = null;
    this.#hasAnswered = true;
    if (this.#isStarting)
      this.#sender = { ...this.#sender, protocolVersion: result.done.protocolVersion };
    asked?.resolve({ messages: result.messages, done: result.done, stderr });
  }

  #tick(): void {
    this.#waitedMs += tickMs;
    const limitMs = this.#hasAnswered ? this.#options.answerMsMax : this.#options.startMsMax;
    if (this.#stderr.unreadBytes > stderrBytesMax) this.#fail(this.#stderrFlood());
    else if (this.#exit) {
      if (this.#waitedMs > drainMsMax) this.#fail(this.#exit);
    } else if (this.#asked && this.#waitedMs > limitMs) {
      const what = this.#hasAnswered ? 'answer' : 'start and answer Init';
      const text = `${this.#sender.nodeId} did not ${what} within ${limitMs / 1000} s. ${this.#asked.reader.shortfall}`;
      this.#fail({ fault: 'hang', text });
    }
  }

  #stderrFlood(): Fault {
    const text = `${this.#sender.nodeId} wrote more than ${stderrBytesMax / 2 ** 20} MiB to stderr for one input. Print less, or look for a loop that never ends.`;
    return { fault: 'flood', text };
  }

  #fail(fault: Fault, stderr?: string): void {
    if (this.#fault) return;
    clearInterval(this.#ticker);
    this.#tree?.kill();
    this.#tree?.child.stdin?.destroy();
    this.#tree?.child.stdout?.destroy();
    this.#fault = { ...fault, stderr: stderr ?? this.#stderr.take().text };
    this.#stderr.close();
    this.#asked?.resolve(this.#fault);
    this.#asked = null;
  }
}

function startFault([program = '']: readonly string[], error: unknown): Fault {
  const reason = codeOrMessageOf(error);
  let advice = `The system refused with ${reason}. Name the interpreter first, as in "python3 node.py", or make the file executable.`;
  if (isMissing(error)) {
    advice = /\s/.test(program)
      ? 'There is no such program. Pass the program and its arguments as separate words, without quotes around them all.'
      : 'There is no such program. Check its name and the PATH, and that it is compiled. A file needs its interpreter first, as in "python3 node.py", or a path, as in "./node".';
  }
  return { fault: 'crash', text: `"${shortened(program)}" could not be started. ${advice}` };
}

function exitFault(nodeId: string, code: number | null, signal: string | null): Fault {
  const how = signal ? `was ended by ${signal}` : `exited with code ${code}`;
  if (signal === 'SIGKILL')
    return { fault: 'crash', text: `${nodeId} ${how}. ${killedAdvice}`, wasKilled: true };
  const advice =
    code === 0
      ? 'A node must keep reading lines from stdin until stdin ends.'
      : 'If it wrote why to stderr, that is shown with the step.';
  return { fault: 'crash', text: `${nodeId} ${how}. ${advice}` };
}
