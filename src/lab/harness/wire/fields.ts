/** Checks the fields of one JSON object from a node, and says in the student's terms what is wrong with them. */

import { shortened } from '../../../core/base/index.ts';

export type Fields = Record<string, unknown>;

/** A protocol violation, with a message for the student. Always caught by `AnswerReader`. */
export class WireMistake extends Error {}

/** A validator for one field of a JSON message from a student's node. */
export interface FieldKind {
  fits(value: unknown, nodeIds: readonly string[]): boolean;
  /** Describes the valid values, to complete the error message "It must be ...". */
  readonly wanted: string;
  /** The field may be missing or null. */
  readonly isOptional?: boolean;
}

export type FieldKinds = readonly (readonly [name: string, kind: FieldKind])[];

export function isFields(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

export function shownValue(value: unknown): string {
  return shortened(JSON.stringify(value) ?? 'missing', 60);
}

/** Whether two names differ only in their style, as `vote_granted` and `voteGranted` do. */
export function isRespelled(name: string, wanted: string): boolean {
  const plain = (text: string) => text.replace(/[-_ ]/g, '').toLowerCase();
  return name !== wanted && plain(name) === plain(wanted);
}

/** Validates the fields. `owner` names the object in error messages. @throws {WireMistake} */
export function checkFields(
  owner: string,
  fields: Fields,
  kinds: FieldKinds,
  nodeIds: readonly string[],
): void {
  for (const [name, kind] of kinds) {
    const value = fields[name];
    if (kind.isOptional && (value === undefined || value === null)) continue;
    if (kind.fits(value, nodeIds)) continue;
    if (value !== undefined) {
      throw new WireMistake(
        `In ${owner}, ${name} is ${shownValue(value)}. It must be ${kind.wanted}.`,
      );
    }
    checkSpelling(owner, fields, name);
    throw new WireMistake(`In ${owner}, ${name} is missing. It must be ${kind.wanted}.`);
  }
}

/** @throws {WireMistake} if the object has the field in another naming style, such as snake_case */
export function checkSpelling(owner: string, fields: Fields, name: string): void {
  const other = Object.keys(fields).find((key) => isRespelled(key, name));
  if (other === undefined) return;
  throw new WireMistake(`In ${owner}, there is ${shownValue(other)}: did you mean ${name}?`);
}
