/**
 * Parses the subcommands ("verbs") that act on a cluster, such as `kill leader`. The CLI passes its arguments; the UIs
 * and lessons pass a whole line. Syntax and errors follow the commander package, which parses the other subcommands.
 */

import { badOption, type LetoError } from '../../base/index.ts';
import type { Intent } from '../intents/intents.ts';
import { checkDashes } from '../values/dashes.ts';
import { didYouMean } from '../values/did-you-mean.ts';
import { withUnitsJoined } from '../values/quantities.ts';
import { shownOption, shownWord } from '../values/shown-words.ts';
import { refusalOf } from '../values/value-kind.ts';
import { isOption, type VerbField } from './fields.ts';
import { quoteWord, splitVerbLine } from './quoting.ts';
import type { IntentVerb } from './verb-forms.ts';
import { findVerb, sharedOptions, verbs } from './verb-table.ts';
import { isOptionWord, usageOfVerb } from './write-verb.ts';

/** True if a typed line starts with a leto-cluster subcommand such as `kill`, rather than a Redis command. */
export function isVerbLine(line: string): boolean {
  const [first = ''] = line.trimStart().split(/\s/, 1);
  return findVerb(first) !== undefined;
}

/**
 * Parses a line such as `kill leader` that was typed in a UI. Rejects `--name`, which selects a cluster, because the UI
 * is already attached to one. Node names are checked later, when the action runs.
 * @throws {LetoError} LETO_BAD_OPTION
 */
export function parseVerbLine(line: string): Intent {
  const words = splitVerbLine(line);
  const isHelp = words[0] === 'help' && words.length > 1;
  const { intent, hasName } = readVerb(isHelp ? [...words.slice(1), '--help'] : words);
  if (!hasName) return intent;
  throw badOption('--name works only in a shell; here a subcommand acts on this cluster');
}

/**
 * Parses the arguments of `leto-cluster` into the action that they request, skipping global options such as `--name`.
 * @throws {LetoError} LETO_BAD_OPTION
 */
export function parseVerbWords(words: readonly string[]): Intent {
  return readVerb(words).intent;
}

/**
 * Parses a subcommand and its arguments. If that fails, retries with numbers joined to their units (`100 ms` as
 * `100ms`). Joining is not tried first, because a word such as `s` may also be a lesson's name for a node.
 */
function readVerb(words: readonly string[]): ReadVerb {
  try {
    return new VerbReader(words).read();
  } catch {
    return new VerbReader(withUnitsJoined(words)).read();
  }
}

interface ReadVerb {
  readonly intent: Intent;
  readonly hasName: boolean;
}

export function unknownVerbError(word: string): LetoError {
  const names = verbs.map(({ name }) => name);
  const advice = didYouMean(word, names) || '; leto-cluster --help lists the subcommands';
  return badOption(`unknown command '${shownWord(word, names)}'${advice}`);
}

/** Returns a command line for an error to suggest, or null if one of its words may be a password. */
export function repeatableLine(words: readonly string[]): string | null {
  const known = verbs.flatMap((verb) => [
    verb.name,
    ...Object.values(verb.type === 'intent' ? verb.fields : {}).flatMap(
      ({ kind }) => kind.choices ?? [],
    ),
  ]);
  const isShown = (word: string) =>
    (isOptionWord(word) ? shownOption(word, []) : shownWord(word, known)) === word;
  return words.every(isShown) ? words.map(quoteWord).join(' ') : null;
}

class VerbReader {
  /** The words that are not read yet. */
  readonly #words: string[];
  readonly #arguments: string[] = [];
  readonly #values = new Map<VerbField, unknown>();
  /** The subcommand, such as `kill`. Null until it is read: global options such as `--name` may precede it. */
  #verb: IntentVerb | null = null;

  constructor(words: readonly string[]) {
    this.#words = [...words];
  }

  read(): ReadVerb {
    let takesOptions = true;
    for (let word = this.#words.shift(); word !== undefined; word = this.#words.shift()) {
      const flags = takesOptions ? this.#options.map(({ name }) => name) : [];
      checkDashes(word, flags);
      if (takesOptions && word === '--') takesOptions = false;
      else if (takesOptions && isOptionWord(word)) this.#readOption(word);
      else if (this.#verb) this.#arguments.push(word);
      else this.#verb = this.#findVerb(word);
    }
    const verb = this.#verb;
    if (!verb) throw badOption('write a subcommand, such as kill leader');
    this.#readArguments(verb);
    const values = Object.entries(verb.fields).map(([key, field]) => [
      key,
      this.#values.get(field) ?? field.fallback,
    ]);
    const intent = verb.toIntent(Object.fromEntries(values));
    return { intent, hasName: this.#values.has(sharedOptions.name) };
  }

  get #options(): VerbField[] {
    const fields = Object.values<VerbField>({ ...this.#verb?.fields }).filter(isOption);
    return [...fields, ...Object.values(sharedOptions)];
  }

  #findVerb(name: string): IntentVerb {
    const verb = findVerb(name);
    if (!verb) throw unknownVerbError(name);
    if (verb.type === 'intent') return verb;
    const line = repeatableLine([name, ...this.#words]) ?? `${name} ...`;
    throw badOption(`${name} runs only in a shell: leto-cluster ${line}`);
  }

  /** Reads `--one-way`, `--drop 0.3` or `--drop=0.3`. If an option is repeated, the last value wins. */
  #readOption(word: string): void {
    const [, name = word, attached] = /^(--[^=]+)=(.*)$/s.exec(word) ?? [];
    const options = this.#options;
    const field = options.find((one) => one.name === name);
    if (!field) throw this.#unknownOptionError(name, options);
    if (field.form === 'flag') {
      if (attached !== undefined) throw badOption(`option '${name}' takes no value`);
      this.#values.set(field, true);
      return;
    }
    const value = attached ?? this.#words.shift();
    if (value === undefined) throw badOption(`option '${field.syntax}' argument missing`);
    this.#values.set(field, readValue(field, value, options));
  }

  #unknownOptionError(name: string, options: readonly VerbField[]): LetoError {
    const verb = this.#verb;
    const known = [...options.map((one) => one.name), '--help'];
    const complaint = `unknown option '${shownOption(name, known)}'`;
    if (!verb) return badOption(`${complaint}; write the subcommand first`);
    if (name === '--help' || name === '-h')
      return badOption(`${usageOfVerb(verb)}: ${verb.summary}`);
    const guess = didYouMean(name, known);
    return guess === '' ? usageError(complaint, verb) : badOption(complaint + guess);
  }

  #readArguments(verb: IntentVerb): void {
    const words = this.#arguments;
    const fields = Object.values(verb.fields).filter((field) => !isOption(field));
    const missing = fields[words.length];
    if (missing && missing.form !== 'optional') {
      throw usageError(`missing required argument '${missing.name}'`, verb);
    }
    if (words.length > fields.length && fields.at(-1)?.form !== 'repeated') {
      throw usageError(`too many arguments for '${verb.name}'`, verb);
    }
    for (const [at, field] of fields.slice(0, words.length).entries()) {
      const isRepeated = field.form === 'repeated';
      const own = words.slice(at, isRepeated ? undefined : at + 1);
      const values = own.map((word) => readValue(field, word));
      this.#values.set(field, isRepeated ? values : values[0]);
    }
  }
}

function readValue(field: VerbField, word: string, options: readonly VerbField[] = []): unknown {
  const { read, choices = [] } = field.kind;
  const value = read(word);
  if (value !== null) return value;
  const shown = shownWord(word, [...choices, ...options.map(({ name }) => name)]);
  const complaint = isOption(field)
    ? `option '${field.syntax}' argument '${shown}' is invalid`
    : `value '${shown}' is invalid for argument '${field.name}'`;
  throw badOption(`${complaint}. ${refusalOf(field.kind, word)}${didYouMean(word, choices)}`);
}

function usageError(complaint: string, verb: IntentVerb): LetoError {
  return badOption(`${complaint}; write it as: ${usageOfVerb(verb)}`);
}
