/**
 * Generates the page that lists the options of `leto-cluster up`, from the command's help and the names of the matching
 * `startCluster` options.
 */

import { Command, type Option } from 'commander';
import {
  addUpOptions,
  flagsByOption,
  type UpFlags,
} from '../../src/programs/cli/cluster/up/up-options.ts';
import { addGlobalOptions } from '../../src/programs/cli/cluster/verbs/verb.ts';
import { table } from './markdown.ts';
import { optionCells } from './option-rows.ts';

/** Maps each flag that names a file to the `startCluster` option that takes the file's contents. */
const fileOptions: Partial<Record<keyof UpFlags, string>> = {
  passwordFile: 'password',
  tlsCert: 'tls.cert',
  tlsKey: 'tls.key',
  tlsCa: 'tls.ca',
};

const libraryNames = new Map<string, string>([
  ['name', 'name'],
  ['password', 'password'],
  ...Object.entries(flagsByOption).map(([option, flag]) => [flag, option] as const),
  ...Object.entries(fileOptions),
]);

export function upOptionsPage(): string {
  const { options } = addGlobalOptions(addUpOptions(new Command('up')));
  const headings = new Set(options.map(({ helpGroupHeading }) => helpGroupHeading));
  const sections = [...headings].map((heading = '') => {
    const rows = options.filter((option) => option.helpGroupHeading === heading).map(rowOf);
    const title =
      heading === 'Options:' ? 'Shared with all subcommands' : heading.replace(/:$/, '');
    return `## ${title}\n\n${table(['option', 'default', 'in `startCluster`', 'description'], rows)}`;
  });
  return `# Options of \`up\`

\`leto-cluster up\` starts a cluster, and \`leto-cluster up --help\` prints this list. The library function
[\`startCluster\`](../guides/test-suites.md) takes the same settings under the names in the third column, with these
differences:

- \`port\` is 0 by default, so that tests get free ports.
- \`preset\` is \`managed-redis\` by default. That stands for \`primaryPort: 0\`, \`keepConnections: true\`,
  \`follower: 'readonly'\`, \`electionTimeoutMs: [1000, 2000]\` and \`failover: 'fast'\`, each of which you can override.
  With \`reads: 'lease'\`, the preset leaves \`failover\` at \`timeout\`, because fast failover turns leases off.
- \`electionTimeoutMs\` is a pair such as \`[300, 600]\`, and \`maxMemoryBytes\` is a number. On the command line, sizes and
  times can have [units](verbs.md#sizes-and-times).
- \`password\` is the password itself, and \`tls\` holds PEM texts instead of file names.
- \`signal\` takes an \`AbortSignal\` that closes the cluster. It has no flag.
- \`appendfsync\` is [a setting of the engine \`sentinel\`](../guides/sentinel.md#redis-settings). It has no flag.

${sections.join('\n\n')}
`;
}

function rowOf(option: Option): string[] {
  const [flags = '', fallback = '', description = ''] = optionCells(option);
  const name = libraryNames.get(option.attributeName());
  const inLibrary = name === undefined ? '' : `\`${name}${option.negate ? ': false' : ''}\``;
  return [flags, fallback === '' ? 'not set' : fallback, inLibrary, description];
}
