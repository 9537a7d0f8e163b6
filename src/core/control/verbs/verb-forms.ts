/** The types and constructors of the entries in verb-table.ts. */

import type { Intent } from '../intents/intents.js';
import type { VerbField } from './fields.js';

/** The groups of `--help` and of the reference page, in their order. */
export const verbGroups = {
  run: 'start, change and stop a cluster',
  break: 'inject faults and repair them',
  time: 'slow down, stop and step through time',
  look: 'see what the cluster does and why',
  teach: 'guided lessons, a simulated cluster and the lab',
  measure: 'test correctness and speed',
} as const;

interface VerbHelp {
  readonly group: keyof typeof verbGroups;
  /** One line of `leto-cluster --help`, which has room for 67 characters. */
  readonly summary: string;
  /** Sentences for the verb's own help and the reference page. */
  readonly details?: string;
  /** Command lines without `leto-cluster`. */
  readonly examples: readonly string[];
}

/** A verb that needs a process, a terminal or files. Its options and action are in src/programs/cli. */
export interface ShellVerb<Name extends string = string> extends VerbHelp {
  readonly type: 'shell';
  readonly name: Name;
}

/** The values of a verb's fields, by their keys. */
export type VerbValues = Readonly<Record<string, unknown>>;

/** A verb that becomes an intent, so it also works on the `:` line and in lessons. */
export interface IntentVerb<Name extends string = string> extends VerbHelp {
  readonly type: 'intent';
  readonly name: Name;
  /** Arguments and options, in the order in which they are written. */
  readonly fields: Readonly<Record<string, VerbField>>;
  /** @throws {LetoError} LETO_BAD_OPTION when the values are out of range or do not fit together */
  toIntent(values: VerbValues): Intent;
  toValues(intent: Intent): VerbValues;
}

export type Verb = ShellVerb | IntentVerb;

type IntentOf<Name> = Extract<Intent & { readonly type: Name }, Intent>;

interface VerbSpec<Name, Values> extends VerbHelp {
  readonly fields: { readonly [Key in keyof Values]-?: VerbField<Values[Key]> };
  /** Validation that needs no running cluster. @throws {LetoError} LETO_BAD_OPTION */
  readonly check?: (intent: IntentOf<Name>) => void;
}

interface Mapping<Name, Values> {
  readonly toIntent: (values: Values) => IntentOf<Name>;
  readonly toValues: (intent: IntentOf<Name>) => NoInfer<Values>;
}

export function shellVerb<Name extends string>(name: Name, help: VerbHelp): ShellVerb<Name> {
  return { type: 'shell', name, ...help };
}

/** A verb with one field for each property of its intent. */
export function intentVerb<Name extends Intent['type']>(
  name: Name,
  spec: VerbSpec<NoInfer<Name>, Omit<IntentOf<NoInfer<Name>>, 'type'>>,
): IntentVerb<Name> {
  return mappedVerb(name, {
    ...spec,
    toIntent: (values) => ({ type: name, ...values }) as IntentOf<Name>,
    toValues: (intent) => intent as Omit<IntentOf<Name>, 'type'>,
  });
}

/** A verb whose fields differ from the properties of its intent. */
export function mappedVerb<Name extends Intent['type'], Values extends object>(
  name: Name,
  spec: VerbSpec<NoInfer<Name>, Values> & Mapping<NoInfer<Name>, Values>,
): IntentVerb<Name> {
  const { fields, check, toIntent, toValues, ...help } = spec;
  return {
    type: 'intent',
    name,
    ...help,
    fields,
    toIntent(values) {
      const intent = toIntent(values as Values);
      check?.(intent);
      return intent;
    },
    toValues: (intent) => toValues(intent as IntentOf<Name>) as VerbValues,
  };
}
