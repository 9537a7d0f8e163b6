/**
 * Engine capabilities. Some engines, such as the lab's, support only part of what our Raft engine does. Their view
 * lists what they support, and the UIs use these functions to hide or refuse the rest.
 *
 * Code that depends on a feature asks whether the engine supports that feature, and never asks for the engine's name.
 */

import { badOption } from '../../base/index.ts';
import type { Intent } from '../intents/intents.ts';
import type { Question } from './questions.ts';

/** Features that a cluster may lack, each mapped to its wording in a "does not support" error. */
const features = {
  getAndSet: 'commands',
  allCommands: 'commands other than GET key and SET key value',
  backgroundWrites: 'background writes',
  /** The cluster's time runs continuously, rather than advancing only when a simulation takes a step. */
  clock: 'a clock',
  /** Capability: the nodes run Raft. Real Redis lacks it, and reports epochs as terms and offsets as indexes. */
  raft: 'terms, votes and a log',
  /** Capability: the nodes report their Raft messages and timers as they occur, without being polled. */
  messages: 'watching messages and timers',
  preVote: 'PreVote',
  lessons: 'lessons',
  shell: 'subcommands from a shell',
  /** The nodes report details: memory, clients, sessions, sync times, replication modes, all ports, data folder. */
  internals: 'statistics',
  /** The nodes are known to implement Raft correctly, so the UI may rely on Raft's guarantees. */
  guarantees: 'the guarantees of Raft',
} as const;

export type Capability = Intent['type'] | Question['type'] | keyof typeof features;

export interface Capabilities {
  /** The features that the cluster supports. Absent when it supports all of them. */
  readonly supports?: readonly Capability[];
  /** The engine's name in "does not support" errors, such as `the engine sentinel`. */
  readonly engineName?: string;
}

export function isSupported({ supports }: Capabilities, capability: Capability): boolean {
  return supports?.includes(capability) ?? true;
}

const questions = {
  why: 'the history of an entry',
  log: 'reading the Raft log',
  lines: "reading a node's log lines",
  keys: "listing a node's keys",
};
const names = new Map(Object.entries({ ...features, ...questions }));

/** Formats a "does not support" message. `what` is a capability or free text. */
export function unsupportedText(what: string, { engineName }: Capabilities = {}): string {
  return `${engineName ?? 'this cluster'} does not support ${names.get(what) ?? what}`;
}

/** @throws {LetoError} LETO_BAD_OPTION */
export function checkSupported(view: Capabilities, capability: Capability): void {
  if (!isSupported(view, capability)) throw badOption(unsupportedText(capability, view));
}

/** Maps Raft words to Redis words. "Promoted" describes a new master that no Sentinel has announced yet. */
const redisWords: Readonly<Record<string, string>> = {
  'transfer leadership': 'fail over',
  leader: 'master',
  follower: 'replica',
  'a candidate': 'promoted',
  candidate: 'promoted',
  term: 'epoch',
};

/** Rewords UI text for a real Redis cluster: "leader" becomes "master", etc. Never pass text from a user. */
export function inEngineWords(view: Capabilities, text: string): string {
  if (isSupported(view, 'raft')) return text;
  return text.replace(
    /\b(transfer leadership|leader|follower|(?:a )?candidate|term)\b/g,
    (word) => redisWords[word] ?? word,
  );
}
