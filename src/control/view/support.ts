/**
 * What stands behind a view may do less than a cluster of ours: the lab, for one. Its view then lists what it
 * supports, and the screens hide or refuse the rest by asking here.
 */

import { badOption } from '../../base/index.js';
import type { Intent } from '../intents/intents.js';
import type { Question } from '../protocol/questions.js';

/** The type of an intent or of a question, or a feature. */
export type Capability =
  | Intent['type']
  | Question['type']
  /** Clients can send GET and SET. */
  | 'getAndSet'
  /** Clients can send all other commands too. */
  | 'allCommands'
  | 'preVote'
  | 'lessons'
  /** The nodes measure their memory, clients, sessions and syncs, and report how they replicate to each peer. */
  | 'statistics'
  /** The nodes are known to keep the rules of Raft, so a screen may draw conclusions from them. */
  | 'guarantees';

export interface Supporting {
  /** Absent when everything is supported. */
  readonly supports?: readonly Capability[];
}

export function isSupported({ supports }: Supporting, capability: Capability): boolean {
  return supports?.includes(capability) ?? true;
}

export function unsupportedText(what: string): string {
  return `this cluster does not support ${what}`;
}

/** @throws {LetoError} LETO_BAD_OPTION */
export function checkSupported(view: Supporting, { type }: Intent | Question): void {
  if (!isSupported(view, type)) throw badOption(unsupportedText(type));
}
