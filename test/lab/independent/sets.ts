/**
 * Loads three Raft implementations, each with flags that enable bugs or correct variants. Each was
 * written by a model that knew only the lab's protocol. Where a bug is based on a public bug
 * report, `set.json` cites it.
 */

import { readFileSync } from 'node:fs';
import {
  AnswerReader,
  type InitBody,
  type LabInput,
  type LabStage,
  stagesOfVersion,
  type WireSender,
} from '../../../src/lab/harness/index.ts';
import type { AnyNodeClass } from '../harness/counted-nodes.ts';

/** Returns the stages that a set is written for. */
export function stagesOfSet(set: string): readonly LabStage[] {
  return set === 'third' ? ['retries', 'snapshots'] : stagesOfVersion(2);
}

/**
 * Returns the node classes of a set, by name. Inputs and answers are serialized as JSON, as they
 * would be for a child process.
 */
export async function independentNodes(
  set: string,
  kind: 'harmful' | 'correct',
  addedFlags: string[] = [],
): Promise<Record<string, AnyNodeClass>> {
  const folder = new URL(`./${set}/`, import.meta.url);
  const { createNode } = await import(new URL('node.mjs', folder).href);
  const listed: { name: string; flags: string[] }[] = JSON.parse(
    readFileSync(new URL('set.json', folder), 'utf8'),
  )[kind];
  const classOf = (flags: string[]) =>
    class {
      #sender: WireSender;
      readonly #handle: (input: LabInput) => unknown[] = createNode([...flags, ...addedFlags]);

      constructor(init: InitBody) {
        this.#sender = init;
      }

      answer(input: LabInput) {
        const lines = this.#handle(JSON.parse(JSON.stringify(input))).map(
          (line) => `${JSON.stringify(line)}\n`,
        );
        const result = new AnswerReader(this.#sender).take(lines.join(''));
        if (!result || 'fault' in result) throw new Error(result?.text);
        if (input.body.type === 'Init')
          this.#sender = { ...this.#sender, protocolVersion: result.done.protocolVersion };
        return { ...result, stderr: '' };
      }
    };
  return Object.fromEntries(listed.map(({ name, flags }) => [name, classOf(flags)]));
}
