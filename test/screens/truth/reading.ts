/** What all checks of a picture share: finding its parts, and comparing them with what is true. */

import type { Element } from 'happy-dom';
import type { NodeView } from '../../../src/core/control/index.ts';
import type { Scene } from './scenes.ts';

export interface Reading extends Scene {
  /** Records a fault if the two differ. `kind` names the check, and `where` the node or entry. */
  readonly same: (kind: string, where: string, shown: unknown, actual: unknown) => void;
}

type Part = Element | null | undefined;

export function all(part: Part, selector: string): Element[] {
  return [...(part?.querySelectorAll(selector) ?? [])];
}

/** Returns the text of a part, or of the first match within it. Null if there is no such element. */
export function textOf(part: Part, selector?: string): string | null {
  const element = selector ? part?.querySelector(selector) : part;
  return element?.textContent.replace(/\s+/g, ' ').trim() ?? null;
}

export function numbersIn(text: string | null): number[] {
  return (text?.match(/\d+/g) ?? []).map(Number);
}

export function dataOf(part: Part, name: string): string | null {
  return part?.getAttribute(`data-${name}`) ?? null;
}

/** Returns the first number in a property of the inline style, by which the page places its parts. */
export function styleOf(part: Part, property: string): number {
  const pattern = new RegExp(`(?:^|[ ;])${property}: *([-\\d.e]+)`);
  return Number(pattern.exec(part?.getAttribute('style') ?? '')?.[1]);
}

/** Returns the `data-term` that selects a term's colour. There are six colours, and term 0 has none. */
export function colourOf(term: number | null | undefined): string | null {
  return term ? String(term % 6) : null;
}

export function roleOf({ state, report }: NodeView): string {
  return state === 'running' ? (report?.role ?? 'starting') : state;
}

export function wordFor(role: string): string {
  return role === 'preCandidate' ? 'pre-candidate' : role;
}

/** Leaves out the glyph before a word. */
export function wordIn(text: string | null): string | null {
  return text?.replace(/^\W+/, '') ?? null;
}

export function hasStage({ shows }: Scene): boolean {
  return shows('stage') && !shows('disks');
}

export function range(from: number, to: number): number[] {
  return Array.from({ length: Math.max(0, to - from + 1) }, (_, at) => from + at);
}

/** Returns the given part of a node's row, in the logs or among the disks. */
export function besideName({ body }: Scene, id: string, selector: string): Element | null {
  let part = body.querySelector(`[data-row="${id}"]`);
  while (part && !part.matches(selector)) part = part.nextElementSibling;
  return part;
}

/** Returns the place for facts about a node: its label on the stage, or the notes beside its log. */
export function notesOf(scene: Scene, id: string): Element | null {
  return hasStage(scene)
    ? scene.body.querySelector(`[data-label="${id}"]`)
    : besideName(scene, id, '.row-notes');
}

/** Compares the nodes that are drawn with the cluster's. Large logs keep the row of a node that the step has removed. */
export function checkMembers(reading: Reading, drawn: (string | null)[]): void {
  const nodes = [...reading.view.nodes, ...removedNodes(reading)];
  reading.same('nodes', 'the picture', drawn, nodes.map(({ id }) => id).sort());
}

export function removedNodes(scene: Scene): NodeView[] {
  const former = (!hasStage(scene) && scene.before?.nodes) || [];
  return former.filter(({ id }) => !scene.view.nodes.some((node) => node.id === id));
}
