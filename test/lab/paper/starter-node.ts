/** Runs an edited copy of the JavaScript starter's solution in this thread, on the starter's own plumbing. */

import { readFileSync } from 'node:fs';
import {
  AnswerReader,
  type InitBody,
  type LabInput,
  type WireSender,
} from '../../../src/lab/harness/index.ts';
import type { AnyNodeClass } from '../harness/counted-nodes.ts';
import { type Edit, edited, remove } from './rule.ts';

function starterText(file: string): string {
  const url = new URL(`../../../starters/js/${file}`, import.meta.url);
  return readFileSync(url, 'utf8').replaceAll('\r\n', '\n');
}

/** The plumbing, without its changes to the timers and the console of the whole process. */
const plumbing = edited(starterText('plumbing.mjs'), [
  ['globalThis[name] =', '({})[name] ='],
  remove('globalThis.console ='),
]);

/**
 * Stands in for the plumbing's loop over stdin. The plumbing expects one node per process and keeps that node's state
 * in variables of its module, so these are swapped for each input.
 */
const inProcessLoop = `
export { Raft };
export function answerOf(state, { src, body, random }) {
  reportedLog = state.log;
  savedSnapshot = state.snapshot;
  answer = { lines: '', persist: [], electionTimerMs: undefined, starts: body.type === 'Init' };
  if (answer.starts) state.node = new Raft(body);
  const { node } = state;
  node.random = random;
  // The plumbing changes the body's prototype. No variant changes an entry or a snapshot in place.
  handle(node, src, { ...body });
  const done = JSON.stringify({ src: node.id, dest: 'lab', body: doneOf(node) });
  state.log = reportedLog;
  state.snapshot = savedSnapshot;
  return answer.lines + done + '\\n';
}`;

/** A node's object, and what the plumbing keeps about it. */
export interface StarterState {
  node: Record<string, unknown>;
  log: unknown[];
  snapshot: unknown;
}

export interface StarterProgram {
  readonly Raft: { readonly prototype: object };
  /** Handles the input, which changes `state`. Returns the node's output. */
  answerOf(state: StarterState, input: LabInput): string;
}

export function newState(): StarterState {
  return { node: {}, log: [], snapshot: null };
}

const solution = starterText('solution.mjs');

/** Loads the solution with these edits. `name` is its file name in stack traces. */
export function starterProgram(name: string, edits: readonly Edit[]): Promise<StarterProgram> {
  const raft = edited(solution, [
    ...edits,
    remove("import { LabNode, run } from './plumbing.mjs';"),
    ['run(Raft);', inProcessLoop],
  ]);
  const source = Buffer.from(`${plumbing}\n${raft}\n//# sourceURL=${name}.mjs`);
  return import(`data:text/javascript;base64,${source.toString('base64')}`);
}

/** Returns the node class of the solution with these edits. */
export async function starterNode(name: string, edits: readonly Edit[]): Promise<AnyNodeClass> {
  const { answerOf } = await starterProgram(name, edits);
  return class {
    #sender: WireSender;
    readonly #state = newState();

    constructor(init: InitBody) {
      this.#sender = init;
    }

    answer(input: LabInput) {
      const result = new AnswerReader(this.#sender).take(answerOf(this.#state, input));
      if (!result || 'fault' in result) throw new Error(result?.text);
      const { messages, done } = result;
      if (input.body.type === 'Init')
        this.#sender = { ...this.#sender, protocolVersion: done.protocolVersion };
      return { messages, done, stderr: '' };
    }
  };
}
