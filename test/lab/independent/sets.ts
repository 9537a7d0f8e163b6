/**
 * Two Raft nodes with switches for mistakes and for correct variants. Each was written by a model that knew only the
 * protocol of the lab. `set.json` names the public report that a mistake follows, if there is one.
 */

import { readFileSync } from 'node:fs';
import { AnswerReader, type InitBody, type LabInput } from '../../../src/lab/harness/index.js';
import type { AnyNodeClass } from '../harness/counted-nodes.js';

/** Returns the nodes of a set by name. Their inputs and answers pass through JSON, as those of a process do. */
export async function independentNodes(
  set: string,
  kind: 'harmful' | 'correct',
  addedFlags: string[] = [],
): Promise<Record<string, AnyNodeClass>> {
  const folder = new URL(`../../../../test/lab/independent/${set}/`, import.meta.url);
  const { createNode } = await import(new URL('node.mjs', folder).href);
  const listed: { name: string; flags: string[] }[] = JSON.parse(
    readFileSync(new URL('set.json', folder), 'utf8'),
  )[kind];
  const classOf = (flags: string[]) =>
    class {
      readonly #init: InitBody;
      readonly #handle: (input: LabInput) => unknown[] = createNode([...flags, ...addedFlags]);

      constructor(init: InitBody) {
        this.#init = init;
      }

      answer(input: LabInput) {
        const lines = this.#handle(JSON.parse(JSON.stringify(input))).map(
          (line) => `${JSON.stringify(line)}\n`,
        );
        const result = new AnswerReader(this.#init).take(lines.join(''));
        if (!result || 'fault' in result) throw new Error(result?.text);
        return { ...result, stderr: '' };
      }
    };
  return Object.fromEntries(listed.map(({ name, flags }) => [name, classOf(flags)]));
}
