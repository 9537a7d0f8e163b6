/** Generates the page of environment variables. test/product/docs/reference.test.ts fails if the code reads an unlisted one. */

import { table } from './markdown.ts';

/** A table row: the environment variables that share one purpose, and a description of what they do. */
type Row = readonly [names: readonly string[], description: string];

const files: readonly Row[] = [
  [
    ['LETO_CLUSTER_HOME'],
    'The folder where named clusters keep their control socket, the log of `up -d` and a record of where their ' +
      'data is. The default is `~/.leto-cluster`. A subcommand finds only the clusters that were started with the same ' +
      'value. Keep it short, because the path of a socket is [limited](limits.md#cluster).',
  ],
  [
    ['HOME'],
    'Locates `~/.leto-cluster`. On a system with `/snap`, `--open` also writes its short-lived redirect file here, ' +
      'because a browser that is a snap cannot read the temporary folder.',
  ],
  [
    ['TMPDIR', 'TMP', 'TEMP'],
    'The temporary folder: the first of these that is set, or `/tmp`. It holds the data of a cluster without ' +
      '`--data-dir`, and scratch files for locking, checking data, `--open` and the stderr of a node of the lab.',
  ],
  [
    ['PATH', 'SystemRoot'],
    'The lab finds the command of a node on the `PATH`. On Windows, it stops a node with the `taskkill` under `SystemRoot`.',
  ],
  [
    ['REDISCLI_AUTH'],
    'The password of the Redis server that `export` or `import` connects to, unless `--redis-password-file` is given.',
  ],
];

const display: readonly Row[] = [
  [['NO_COLOR'], 'Any non-empty value turns colours off, like `--no-color`.'],
  [
    ['TERM', 'COLORTERM', 'FORCE_COLOR', 'NODE_DISABLE_COLORS'],
    "Node uses these to determine the terminal's colour depth, from which the terminal UI chooses its palette.",
  ],
  [
    ['COLORFGBG'],
    'Selects the light or dark theme if the terminal does not report its background colour. `0;15` means a light ' +
      'background, `15;0` a dark one.',
  ],
  [
    ['LC_ALL', 'LC_CTYPE', 'LANG'],
    'The first of these that is not empty is the locale. The terminal UI draws in ASCII if the locale is `C` or ' +
      '`POSIX`, or names a charset other than UTF-8, as `en_US.ISO-8859-1` and `de_DE@euro` do. It also draws in ASCII if `TERM` ' +
      'is a console such as `linux` or `vt100`. A locale without a charset, such as `en_IN`, counts as UTF-8.',
  ],
  [['TZ'], 'The time zone of the times shown with events.'],
  [
    ['BROWSER'],
    'On Linux, `--open` runs `xdg-open`, which uses this browser if the desktop does not name one.',
  ],
];

const node: readonly Row[] = [
  [
    ['NODE_OPTIONS'],
    'Applies to the main thread, as usual. The threads of nodes and disks take only some options from it and from ' +
      "Node's command line: those for warnings, permissions, symbolic links, TLS versions, DNS order and profiles, " +
      "and the hooks of Yarn's Plug'n'Play. They run no other `--import`, `--require` or loader. V8's flags, such " +
      'as `--max-old-space-size`, apply to all threads.',
  ],
  [
    ['LETO_THREAD_OPTIONS'],
    'Further options for the threads of nodes and disks, written like `NODE_OPTIONS`. Use it if they need a loader to find ' +
      'packages, as in `--require ./resolver.cjs`.',
  ],
  [
    ['NODE_DEBUG'],
    'With `NODE_DEBUG=leto`, the thread of a node prints its stack when it crashes.',
  ],
  [
    ['npm_config_*'],
    'Under `npm start` in a clone, `leto-cluster` reads these to detect options that ' +
      '[npm did not pass on](../operating/troubleshooting.md#npm-did-not-pass-on-an-option).',
  ],
];

const internal: readonly Row[] = [
  [
    ['DEV'],
    "`leto-cluster` unsets it for itself, so that the terminal UI does not look for React's developer tools.",
  ],
  [
    ['NODE_ENV'],
    '`leto-cluster` sets it to `production` for itself, so that React does not load its development build.',
  ],
  [
    ['LETO_CLUSTER_IN_BACKGROUND'],
    '`up -d` sets it for the process that it starts. Do not set it yourself.',
  ],
  [
    ['LETO_CLUSTER_SOCKETS'],
    '`startCluster({ name })` sets it, so that the threads and child processes of a test run reach the cluster of that run. Pass it on if you give a child process its own environment.',
  ],
];

export const documentedVariables = [files, display, internal].flat().flatMap(([names]) => names);

function variablesTable(rows: readonly Row[]): string {
  const cells = rows.map(([names, text]) => [names.map((name) => `\`${name}\``).join(', '), text]);
  return table(['variable', 'description'], cells);
}

export function environmentPage(): string {
  return `# Environment variables

Clusters and nodes are configured by [options](up-options.md) and [flags](leto-flags.md), not by the environment.
Passwords and secrets are read from files.

## Files

${variablesTable(files)}

## Display

${variablesTable(display)}

## Node.js

${variablesTable(node)}

## Set by the programs

${variablesTable(internal)}

The lab sets \`PYTHONHASHSEED=0\` and \`PYTHONIOENCODING=utf-8\` for your node.
`;
}
