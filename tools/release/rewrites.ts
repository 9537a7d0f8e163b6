/** The passages that send a user to a clone or a tarball, and what they say once the package is on npm. */

/** Replaces every occurrence of a text, which may be given as a list of lines. */
export interface Rewrite {
  readonly from: string | readonly string[];
  readonly to: string | readonly string[];
}

/** For each file, its rewrites in the order in which they are applied. */
type Rewrites = Readonly<Record<string, readonly Rewrite[]>>;

export function rewritesFor(version: string, site: string): Rewrites {
  const tarball = `leto-cluster-${version}.tgz`;
  return {
    'README.md': readme(site),
    'docs/guides/install.md': installation(tarball),
    'docs/guides/test-suites.md': testSuites(tarball),
    'docs/teaching/lab.md': lab(tarball),
    ...otherPages,
    ...startersAndExamples,
  };
}

const throughNpx: Rewrite = { from: 'node bin/leto-cluster.js', to: 'npx leto-cluster' };
const exampleThroughNpx: Rewrite = { ...throughNpx, from: 'node ../../bin/leto-cluster.js' };
const inAnyFolder: Rewrite = {
  from: '[Install leto-cluster](../guides/install.md), and run this command in its folder:',
  to: 'With [Node 26 or later](../guides/install.md), run this command:',
};

function readme(site: string): readonly Rewrite[] {
  const picture =
    '![Three nodes take writes, with elections slowed down. The leader is killed, another is elected, and the old one restarts and catches up.](docs/images/terminal.gif)';
  return [
    {
      from: [
        picture,
        '',
        'Run this in a clone of the repository (or [unpack a tarball](docs/guides/install.md#unpack-a-tarball)), with Node 26 or later:',
      ],
      to: `**[Open the lessons in your browser](${site}world.html)**, or start a cluster with Node 26 or later:`,
    },
    { from: 'npm ci && npm start', to: 'npx leto-cluster up' },
    { from: 'and `q` quits.', to: ['and `q` quits.', '', picture] },
    {
      from: 'This command runs lint, the type check and the quick tests. It needs only Node:',
      to: [
        'In a clone, `npm ci && npm start` runs a cluster, and this command runs lint, the type check and the quick tests. Both need',
        'only Node:',
      ],
    },
    { from: '[Manual](docs/README.md) ·', to: `[Site](${site}) · [Manual](docs/README.md) ·` },
  ];
}

function installation(tarball: string): readonly Rewrite[] {
  return [
    {
      from: '## Install from a clone',
      to: [
        '## Install from npm',
        '',
        '`npx leto-cluster up` downloads the package and starts three nodes, in any folder and without root. To add the package to a',
        'project, run `npm install --save-dev leto-cluster`. Without a network, `npx` first looks for a newer version for about a',
        'minute. `npx --offline leto-cluster up` starts the downloaded version at once.',
        '',
        '## Install from a clone',
      ],
    },
    {
      from: [
        'A tarball is already built, so it is the quickest way for a class to get the package. Run these commands in the folder where',
        'you saved it. They need no root.',
      ],
      to: '`npm pack leto-cluster` downloads the tarball. To unpack it, run these commands in the same folder. They need no root.',
    },
    {
      from: [
        '| The clone or the unpacked tarball | `node bin/leto-cluster.js` |',
        '| A project that has installed the package | `npx leto-cluster` |',
        '| Any other folder | `node`, followed by the full path of `bin/leto-cluster.js` |',
        '',
        'Likewise, `leto` stands for `node bin/leto.js`. To put both programs on your PATH instead, run `npm link` in the clone, or',
        "install the package globally. Both write to npm's global folder, which may need root.",
      ],
      to: [
        '| A clone or an unpacked tarball | `node bin/leto-cluster.js` |',
        '| Any other folder | `npx leto-cluster` |',
        '',
        'Likewise, `leto` stands for `node bin/leto.js` or `npx --package leto-cluster leto`. To put both programs on your PATH instead,',
        "install the package globally, or run `npm link` in a clone. Both write to npm's global folder, which may need root.",
      ],
    },
    { from: '## Install a tarball or a git URL', to: '## Other ways to install' },
    {
      from: [
        'The package is not yet in the npm registry. In the commands below, replace `SOURCE` with a tarball, such as',
        `\`file:${tarball}\`, or`,
      ],
      to: [
        'In the commands below, replace `SOURCE` with `leto-cluster`, with a tarball, such as',
        `\`file:${tarball}\`, or`,
      ],
    },
    { from: '| With | Install a tarball | Run |', to: '| With | Install | Run |' },
    {
      from: '`yarn add -D leto-cluster@SOURCE`',
      to: '`yarn add -D leto-cluster`, or for a tarball `yarn add -D leto-cluster@SOURCE`',
    },
  ];
}

function testSuites(tarball: string): readonly Rewrite[] {
  return [
    {
      from: [
        'Run these commands in your clone of leto-cluster, and skip `npm ci` if you have already run it. They build the package and',
        'install it in `my-tests`, a new or empty folder beside the clone. [Installation](install.md) describes other ways to install',
        'it.',
      ],
      to: 'These commands install the package in a new folder, `my-tests`. [Installation](install.md) describes other ways to install it.',
    },
    {
      from: ['npm ci', 'npm run pack -- ../my-tests', 'cd ../my-tests'],
      to: ['mkdir my-tests', 'cd my-tests'],
    },
    { from: `./${tarball}`, to: 'leto-cluster' },
    {
      from: [
        'If you already have the tarball, put it into `my-tests`, and run only the last two commands there. You can ignore a warning',
        'from npm',
      ],
      to: 'You can ignore a warning from npm',
    },
  ];
}

function lab(tarball: string): readonly Rewrite[] {
  return [
    {
      from: [
        ' If your teacher gave',
        'you a tarball, run these commands in the folder where you saved it:',
        '',
        '<!-- first steps: tarball -->',
        '```sh',
        'mkdir leto-cluster',
        `tar -xzf ${tarball} -C leto-cluster --strip-components 1`,
        'cd leto-cluster',
        'npm install',
        '```',
        '',
        'If you have a clone of this repository instead, run this command in it:',
        '',
        '<!-- first steps: clone -->',
        '```sh',
        'npm ci',
        '```',
        '',
        'The installation can take a minute or two, and you can ignore a warning about install scripts. If it fails, or if you use',
        'PowerShell, see',
      ],
      to: [
        ' The first command',
        'asks to install leto-cluster, which can take a minute or two, and you can ignore a warning about install scripts. If it fails,',
        'or if you use PowerShell, see',
      ],
    },
    {
      from: 'run the command below in the folder of leto-cluster.',
      to: 'run the command below in the folder above it.',
    },
    { from: '../my-raft', to: 'my-raft' },
    throughNpx,
    exampleThroughNpx,
    {
      from: 'leto-cluster or its tarball. The script',
      to: 'leto-cluster or its tarball, which `npm pack leto-cluster` downloads. The script',
    },
  ];
}

const otherPages: Rewrites = {
  'docs/README.md': [throughNpx],
  'docs/tour.md': [
    {
      from: [
        'In a clone of this repository, run `npm ci` once. If you have a tarball instead, [unpack it](guides/install.md#unpack-a-tarball).',
        'Then start',
      ],
      to: 'With [Node 26 or later](guides/install.md), start',
    },
    { from: ', which you type in the same folder as `npm start`.', to: '.' },
    { from: 'npm start', to: 'npx leto-cluster up' },
    throughNpx,
  ],
  'docs/teaching/lessons.md': [
    {
      from: [
        'In a clone of this repository, run `npm ci`. If you have a tarball instead, [unpack it](../guides/install.md#unpack-a-tarball).',
        'Then run',
      ],
      to: 'With [Node 26 or later](../guides/install.md), run',
    },
    throughNpx,
  ],
  'docs/teaching/challenges.md': [inAnyFolder, throughNpx],
  'docs/teaching/workshop.md': [inAnyFolder, throughNpx],
  'docs/teaching/lab-course.md': [
    {
      from: [
        ' Copy',
        '[the tarball of leto-cluster](../guides/install.md#install-from-a-clone) into that folder.',
      ],
      to: [
        ' In that folder, run',
        '`npm pack leto-cluster`, which downloads the tarball that grades.',
      ],
    },
    { from: '#install-a-tarball-or-a-git-url', to: '#install-from-npm' },
    throughNpx,
  ],
  'docs/teaching/writing-lessons.md': [
    {
      from: [
        'Create a repository. Put your lessons in its folder `lessons`, and add',
        '   [the tarball of leto-cluster](../guides/install.md#install-from-a-clone) under the name `leto-cluster.tgz`.',
      ],
      to: 'Create a repository, and put your lessons in its folder `lessons`.',
    },
    { from: 'file:leto-cluster.tgz', to: 'leto-cluster' },
  ],
  'docs/operating/deploy.md': [{ from: './leto-cluster-*.tgz', to: 'leto-cluster' }],
  'docs/internals/releasing.md': [
    {
      from: ', [the lab](../teaching/lab.md) and [Test suites](../guides/test-suites.md).',
      to: '.',
    },
  ],
};

const startersAndExamples: Rewrites = {
  'examples/README.md': [
    {
      from: [
        '',
        'leto-cluster is not yet on the npm registry, so install it from a tarball, as the',
        '[guide to test suites](../docs/guides/test-suites.md#install) shows.',
      ],
      to: '',
    },
    {
      from: 'which you run in a clone, as in `node examples/own-driver`. To test all',
      to: [
        'which you save as `.mjs` files in a project that has installed the',
        'package. To test all',
      ],
    },
  ],
  'examples/lab-etcd/README.md': [exampleThroughNpx],
  'starters/README.md': [
    {
      from: 'Run this command in the folder above this one instead',
      to: 'Run this command instead',
    },
    { from: '../my-raft', to: 'my-raft' },
    throughNpx,
  ],
  'starters/README.md.template': [
    {
      from: 'is the folder of leto-cluster or its tarball.',
      to: 'is the folder of leto-cluster or its tarball, which `npm pack leto-cluster` downloads.',
    },
  ],
  'starters/lab.mjs': [
    {
      from: 'its tarball (a .tgz file):',
      to: 'its tarball, which "npm pack leto-cluster" downloads:',
    },
  ],
  'starters/autograder/setup.sh': [
    {
      from: '"npm run pack" in a clone of leto-cluster writes it.',
      to: '"npm pack leto-cluster" downloads it.',
    },
  ],
  'src/programs/cli/cluster/lab/init-verb.ts': [
    {
      from: 'Copy the tarball of leto-cluster into autograder; "npm run pack" in its clone writes it.',
      to: 'In autograder, run "npm pack leto-cluster", which downloads the tarball that grades.',
    },
  ],
};
