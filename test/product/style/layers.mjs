/**
 * The layer rules: the order of the groups, which folder of src may import which, and where each npm package may be
 * used. Type-only imports count. Run by imports.slow.test.ts.
 */

/** The groups in order, and for each of their folders the folders that it may import. */
export const groups = {
  core: {
    base: [],
    raft: ['base'],
    lua: ['base'],
    kv: ['base', 'lua'],
    control: ['base', 'raft'],
    replica: ['base', 'raft', 'kv'],
    telemetry: ['base', 'raft', 'kv', 'control', 'replica'],
    linearizability: ['base'],
  },
  node: {
    platform: ['base'],
    codec: ['base', 'raft'],
    resp: ['base'],
    client: ['base', 'control', 'resp'],
    storage: ['base', 'raft', 'control', 'replica', 'platform', 'codec'],
    transport: ['base', 'raft', 'control', 'platform', 'codec'],
    server: [
      'base',
      'raft',
      'kv',
      'control',
      'replica',
      'telemetry',
      'platform',
      'resp',
      'transport',
    ],
    runtime: [
      'base',
      'raft',
      'kv',
      'control',
      'replica',
      'telemetry',
      'platform',
      'storage',
      'transport',
      'server',
    ],
  },
  engines: {
    recording: ['base', 'control'],
    cluster: ['base', 'kv', 'control', 'platform', 'resp', 'client', 'transport', 'recording'],
    keeper: ['base', 'control', 'platform', 'client'],
    remote: ['base', 'control', 'client', 'cluster'],
    world: ['base', 'raft', 'kv', 'control', 'replica', 'telemetry'],
  },
  screens: {
    picture: ['base', 'control'],
    lesson: ['base', 'control', 'picture'],
    report: ['base', 'control', 'recording', 'picture'],
    tui: ['base', 'control', 'platform', 'picture'],
    web: ['base', 'control', 'platform', 'recording', 'world', 'picture', 'lesson'],
  },
  lab: {
    harness: ['base', 'raft', 'control', 'linearizability'],
    page: ['base', 'control', 'picture', 'web', 'harness'],
    grader: ['base', 'kv', 'control', 'platform', 'resp', 'server', 'harness', 'page'],
  },
  programs: {
    check: ['base', 'control', 'linearizability', 'platform', 'client'],
    export: ['base', 'control', 'platform', 'resp', 'client'],
    library: [
      'base',
      'raft',
      'kv',
      'control',
      'replica',
      'client',
      'cluster',
      'world',
      'harness',
      'page',
      'grader',
    ],
    cli: [
      'base',
      'control',
      'linearizability',
      'platform',
      'client',
      'runtime',
      'recording',
      'cluster',
      'remote',
      'picture',
      'lesson',
      'report',
      'tui',
      'web',
      'harness',
      'page',
      'grader',
      'check',
      'export',
    ],
  },
};

/**
 * For the largest folders, their subfolders and files in import order: each may import only those listed before it.
 */
export const subfolders = {
  kv: [
    'encoding',
    'hashing',
    'rule-sets',
    'numbers',
    'replies',
    'values',
    'arguments',
    'store',
    'command-spec',
    'costs',
    'commands',
    'machine',
  ],
  control: [
    'values',
    'events',
    'intents',
    'setup',
    'shared',
    'why',
    'view',
    'protocol',
    'verbs',
    'planner',
    'keys',
  ],
  server: [
    'server-limits',
    'node-request',
    'backup-reads',
    'sockets',
    'pubsub',
    'access',
    'forward',
    'client',
    'statistics',
    'node-context',
    'admin-reply',
    'commands',
    'http',
    'node-activity',
    'command-router',
    'dispatch',
    'client-service',
    'resp-server',
  ],
};

/** The folders that draw the picture of the browser page. None may import a later one. */
const pictureFolders = ['motion', 'stage', 'logs', 'subjects'];

const layers = Object.assign({}, ...Object.values(groups));

function pathOf(folder) {
  return `src/${Object.keys(groups).find((group) => folder in groups[group])}/${folder}`;
}

/** Returns a pattern for the files of some folders. */
function within(...folders) {
  return `^(${folders.map(pathOf).join('|')})/`;
}

/** Returns rules that let each part of a folder import only the parts before it, of those that match `among`. */
function inOrder(parent, parts, among = '') {
  return parts.map((part, at) => ({
    name: `order-of-${parent}/${part}`,
    comment: `The order in ${parent} is ${parts.join(', ')}: move what both need to the earlier one.`,
    severity: 'error',
    from: { path: `^${parent}/${part}[/.]` },
    to: {
      path: `^${parent}/${among}`,
      pathNot: `^${parent}/(${parts.slice(0, at + 1).join('|')})[/.]`,
    },
  }));
}

const pure = [...Object.keys(groups.core), 'world', 'harness'];

/**
 * The npm packages that use no I/O, clock or randomness. Only these may be used in the deterministic folders, and only
 * where `homes` allows it.
 */
const purePackages = [
  'valibot',
  'papaparse',
  '@exodus/bytes',
  '@noble/hashes',
  'damerau-levenshtein',
];

export const homes = {
  '@exodus/bytes': ['base'],
  '@noble/hashes': ['lua'],
  'damerau-levenshtein': ['control'],
  'redis-parser': ['resp'],
  'prom-client': ['server'],
  level: ['storage'],
  piscina: ['cluster'],
  'vscode-jsonrpc': ['cluster'],
  valibot: ['library', 'recording', 'web', 'page'],
  papaparse: ['harness'],
  ioredis: ['library'],
  ink: ['tui'],
  react: ['tui', 'web', 'page'],
  'react-dom': ['web', 'page'],
  ws: ['web'],
  uqr: ['web'],
  commander: ['cli'],
  open: ['cli'],
  pino: ['cli'],
};

const forbidden = [
  {
    name: 'no-circles',
    comment:
      'Two files that need each other are one idea, or hide a third: move what both need down.',
    severity: 'error',
    from: { path: '^src/' },
    to: { circular: true },
  },
  {
    name: 'no-orphans',
    comment:
      'Nothing imports this file: delete it, or name it as an entry in test/product/style/layers.mjs.',
    severity: 'error',
    from: {
      orphan: true,
      path: '^src/',
      pathNot: '/(runtime/(cached-)?worker|storage/(cached|disk)-worker|web/page/page)\\.tsx?$',
    },
    to: {},
  },
  {
    name: 'no-unresolvable',
    comment: 'Unresolved import: fix the path, or add the package to package.json.',
    severity: 'error',
    from: { path: '^(src|test)/' },
    to: { couldNotResolve: true },
  },
  {
    name: 'pure-is-pure',
    comment: 'A pure folder has no I/O: return an effect, and let the driver carry it out.',
    severity: 'error',
    from: { path: within(...pure) },
    to: {
      dependencyTypes: ['core', 'npm', 'npm-dev', 'npm-optional', 'npm-peer'],
      pathNot: `node_modules/(@types/)?(${purePackages.join('|')})/`,
    },
  },
  {
    name: 'src-without-test',
    comment: 'What ships does not import from test: move the shared piece into src.',
    severity: 'error',
    from: { path: '^src/' },
    to: { path: '^test/' },
  },
  {
    name: 'same-inputs',
    comment: 'Import test/helpers/fast-check.ts, which draws the same inputs in every run.',
    severity: 'error',
    from: { path: '^test/', pathNot: '^test/helpers/fast-check\\.ts$' },
    to: { path: 'node_modules/fast-check/' },
  },
  ...inOrder('src', Object.keys(groups)),
  ...Object.entries(subfolders).flatMap(([folder, parts]) => inOrder(pathOf(folder), parts)),
  ...inOrder(`${pathOf('web')}/page`, pictureFolders, `(${pictureFolders.join('|')})/`),
  ...Object.entries(layers).map(([layer, allowed]) => ({
    name: `layer-${layer}`,
    comment: `${pathOf(layer)} may import ${allowed.join(', ') || 'nothing'} of src: give it the value or a callback, or move the piece down.`,
    severity: 'error',
    from: { path: within(layer) },
    to: { path: '^src/', pathNot: within(layer, ...allowed) },
  })),
  // Other folders must import a folder through its index.ts. The folder `web` has a second index file in page/, for its
  // browser code, and `harness` has one in exercise/.
  ...Object.keys(layers).map((layer) => ({
    name: `index-of-${layer}`,
    comment: `Import ${pathOf(layer)}/index.ts: export there what you need.`,
    severity: 'error',
    from: { path: '^src/', pathNot: within(layer) },
    to: { path: within(layer), pathNot: `${within(layer)}((page|exercise)/)?index\\.ts$` },
  })),
  ...Object.entries(homes).map(([name, folders]) => ({
    name: `home-of-${name}`,
    comment: `${name} is used in ${folders.map(pathOf).join(', ')} only: ask that folder for what you need.`,
    severity: 'error',
    from: { path: '^src/', pathNot: within(...folders) },
    to: { path: `node_modules/(@types/)?${name}(/|$)` },
  })),
];

export default {
  forbidden,
  options: {
    tsPreCompilationDeps: true,
    skipAnalysisNotInRules: true,
    tsConfig: { fileName: 'tsconfig.json' },
    doNotFollow: { path: 'node_modules' },
    // Exclude files that are copied elsewhere before they run, because their imports are meant to resolve there.
    exclude: { path: '^test/product/(releases/fixtures/|windows/user-checks)' },
    enhancedResolveOptions: {
      exportsFields: ['exports'],
      conditionNames: ['import', 'types', 'node', 'default'],
    },
  },
};
