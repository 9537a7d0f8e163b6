/** Generates the page of the flags of `leto` from the table that its parser and its help use. */

import { type Flag, flags } from '../../src/programs/cli/leto/flags.ts';
import { sentence, table } from './markdown.ts';

export function letoFlagsPage(): string {
  const rows = flags.map(({ name, argument, defaultValue, help }: Flag) => [
    `\`-${name}${argument === undefined ? '' : ` ${argument}`}\``,
    defaultValue === undefined ? '' : `\`${defaultValue}\``,
    sentence(help),
  ]);
  return `# Flags of \`leto\`

\`leto\` runs [one node as a process](../operating/nodes.md). \`leto -h\` prints this list.

Flags follow the syntax of Go's \`flag\` package: \`-name value\`, \`-name=value\`, or \`-name\` alone for a switch. Two
dashes work as well as one. An address without a host, such as \`:5379\`, means loopback. Every flag except \`-config\` and \`-init\` can
also be set in a [settings file](../operating/nodes.md#settings-file).

An argument that is not a flag is the data folder, [as in raftd](../guides/coming-from.md#raftd). Unless you pass \`-p\`, write
the folder as a path, such as \`./data\`. A bare word is refused, so that a mistyped command cannot start a new cluster.

${table(['flag', 'default', 'description'], rows)}
`;
}
