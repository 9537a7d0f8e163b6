/** Helpers for all subcommands: the global options, and the connection to a running cluster. */

import { type Command, Option } from 'commander';
import {
  checkName,
  defaultClusterName,
  sharedOptions,
  type VerbField,
} from '../../../../core/control/index.ts';
import { ControlClient } from '../../../../engines/cluster/index.ts';

/** Options that every subcommand accepts, before or after its name. */
export interface GlobalOptions {
  readonly name: string;
  readonly json: boolean;
  readonly color: boolean;
}

export function addGlobalOptions(command: Command): Command {
  for (const field of Object.values(sharedOptions)) {
    const option = optionOf(field);
    command.addOption(field === sharedOptions.name ? option.argParser(readName) : option);
  }
  return command;
}

/** Checks the name at once, because errors repeat it. */
function readName(name: string): string {
  checkName(name);
  return name;
}

export function optionOf(field: VerbField): Option {
  return new Option(field.syntax, helpOf(field));
}

export function helpOf({ form, help, fallback }: VerbField): string {
  if (form === 'flag' || fallback === undefined) return help;
  return `${help} (default: ${JSON.stringify(fallback)})`;
}

export function globalOptionsOf(command: Command): GlobalOptions {
  const { name, json, color } = command.optsWithGlobals<Partial<GlobalOptions>>();
  const forbidsColor = (process.env.NO_COLOR ?? '') !== '';
  return {
    name: name ?? defaultClusterName,
    json: json ?? false,
    color: (color ?? true) && !forbidsColor,
  };
}

/**
 * Connects to a running cluster, and closes the connection when `ask` has settled.
 * @throws {LetoError} LETO_NO_SUCH_CLUSTER, LETO_CLUSTER_UNREACHABLE
 */
export async function withCluster<T>(
  name: string,
  ask: (client: ControlClient) => Promise<T>,
  connect = ControlClient.connect,
): Promise<T> {
  const client = await connect(name);
  try {
    return await ask(client);
  } finally {
    client.close();
  }
}
