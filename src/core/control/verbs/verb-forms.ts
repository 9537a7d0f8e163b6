/** Types and constructors for defining the subcommands (verbs) of `leto-cluster`, which verb-table.ts lists. */

import type { Intent } from '../intents/intents.ts';
import type { VerbField } from './fields.ts';

/** The headings under which `--help` and the reference page list the subcommands, in display order. */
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
  /** Example command lines for `--help`, without the leading `leto-cluster`. */
  readonly examples: readonly string[];
}

/** A shell-only subcommand: it needs a process, a terminal or files. It is implemented in src/programs/cli. */
export interface ShellVerb<Name extends string = string> extends VerbHelp {
  readonly type: 'shell';
  readonly name: Name;
}

/** The parsed arguments and options of a subcommand, by name. */
export type VerbValues = Readonly<Record<string, unknown>>;

/** A subcommand that parses to a cluster action (`Intent`), so it also works at the UI's prompt and in lessons. */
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

/** Defines a subcommand whose arguments and options map one to one to the properties of the resulting `Intent`. */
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

/** Defines a subcommand with custom conversions between its arguments and the action (`Intent`) that it requests. */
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
