/**
 * What stands behind a view may do less than a cluster of ours: the lab, for one. Its view then lists what it
 * supports, and the screens hide or refuse the rest by asking here.
 */

import { badOption } from '../../base/index.js';
import type { Intent } from '../intents/intents.js';
import type { Question } from './questions.js';

/** What is neither an intent nor a question, as a refusal names it. */
const features = {
  getAndSet: 'commands',
  allCommands: 'commands other than GET key and SET key value',
  backgroundWrites: 'background writes',
  /** Time passes by itself, and not only in jumps between steps. */
  clock: 'a clock',
  /** Without it a node is a Redis: its term is Sentinel's epoch, and its last index a replication offset. */
  raft: 'terms, votes and a log',
  /** The nodes report from inside. Without it they are only asked for their state, as a client would. */
  messages: 'watching messages and timers',
  preVote: 'PreVote',
  lessons: 'lessons',
  shell: 'verbs from a shell',
  /** Memory, clients, sessions, syncs, the mode of each peer, the other ports and the data folder. */
  internals: 'statistics',
  /** The nodes are known to keep the rules of Raft, so a screen may draw conclusions from them. */
  guarantees: 'the guarantees of Raft',
} as const;

export type Capability = Intent['type'] | Question['type'] | keyof typeof features;

export interface Supporting {
  /** Absent when everything is supported. */
  readonly supports?: readonly Capability[];
  /** What a refusal calls the engine, as in `the engine sentinel`. */
  readonly engineName?: string;
}

export function isSupported({ supports }: Supporting, capability: Capability): boolean {
  return supports?.includes(capability) ?? true;
}

const questions = {
  why: 'the history of an entry',
  log: 'reading the Raft log',
  lines: "reading a node's log lines",
  keys: "listing a node's keys",
};
const names = new Map(Object.entries({ ...features, ...questions }));

/** `what` is a capability, or any words. */
export function unsupportedText(what: string, { engineName }: Supporting = {}): string {
  return `${engineName ?? 'this cluster'} does not support ${names.get(what) ?? what}`;
}

/** @throws {LetoError} LETO_BAD_OPTION */
export function checkSupported(view: Supporting, capability: Capability): void {
  if (!isSupported(view, capability)) throw badOption(unsupportedText(capability, view));
}

/** A replica counts as promoted until a Sentinel names it as the master. */
const redisWords: Readonly<Record<string, string>> = {
  'transfer leadership': 'fail over',
  leader: 'master',
  follower: 'replica',
  'a candidate': 'promoted',
  candidate: 'promoted',
  term: 'epoch',
};

/** Returns a text of ours, written in the words of Raft, in those of the engine. Never give it a user's text. */
export function inEngineWords(view: Supporting, text: string): string {
  if (isSupported(view, 'raft')) return text;
  return text.replace(
    /\b(transfer leadership|leader|follower|(?:a )?candidate|term)\b/g,
    (word) => redisWords[word] ?? word,
  );
}
