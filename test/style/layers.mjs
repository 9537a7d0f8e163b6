/**
 * The layer rules, from one table: which folder of src may import which, and the one home of each
 * package. Type-only imports count. Run by `npm run check:layers`.
 */
export const layers = {
  base: [],
  raft: ['base'],
  lua: ['base'],
  kv: ['base', 'lua'],
  control: ['base', 'raft'],
  replica: ['base', 'raft', 'kv'],
  telemetry: ['base', 'raft', 'kv', 'control', 'replica'],
  world: ['base', 'raft', 'kv', 'control', 'replica', 'telemetry'],
  linearizability: ['base'],
  lab: ['base', 'raft', 'control', 'linearizability'],
  codec: ['base', 'raft'],
  resp: ['base', 'kv'],
  client: ['base', 'control', 'resp'],
  platform: ['base'],
  storage: ['base', 'raft', 'codec', 'control', 'platform'],
  transport: ['base', 'raft', 'codec', 'control', 'platform'],
  server: [
    'base',
    'raft',
    'kv',
    'control',
    'replica',
    'telemetry',
    'resp',
    'platform',
    'transport',
  ],
  node: ['base', 'raft', 'kv', 'control', 'replica', 'telemetry', 'server', 'platform', 'storage', 'transport'],
  sentinel: ['base', 'control', 'client', 'transport'],
  cluster: ['base', 'control', 'platform', 'recording'],
  remote: ['base', 'control', 'client', 'cluster'],
  grader: ['base', 'kv', 'control', 'lab', 'resp', 'platform', 'transport', 'server', 'web'],
  library: ['base', 'raft', 'kv', 'control', 'replica', 'world', 'lab', 'cluster', 'grader', 'web'],
  check: ['base', 'control', 'linearizability', 'client', 'platform'],
  transfer: ['base', 'control', 'resp', 'client', 'platform'],
  lesson: ['base', 'control'],
  picture: ['base', 'control'],
  recording: ['base', 'control', 'picture'],
  tui: ['base', 'control', 'platform', 'picture'],
  web: ['base', 'control', 'platform', 'lesson', 'picture', 'recording', 'world', 'lab'],
  cli: [
    'base',
    'control',
    'linearizability',
    'lab',
    'client',
    'platform',
    'cluster',
    'remote',
    'check',
    'transfer',
    'grader',
    'lesson',
    'picture',
    'recording',
    'tui',
    'web',
    'node',
  ],
};

/** Others enter a folder through its index.ts alone. */
const doors = Object.keys(layers);

const pure = [
  'base',
  'raft',
  'lua',
  'kv',
  'control',
  'replica',
  'telemetry',
  'world',
  'linearizability',
  'lab',
];

export const homes = {
  'redis-parser': ['resp'],
  'prom-client': ['server'],
  level: ['storage'],
  piscina: ['cluster'],
  'vscode-jsonrpc': ['cluster'],
  valibot: ['library', 'recording', 'web'],
  'fastest-levenshtein': ['library', 'cli'],
  ioredis: ['library'],
  ink: ['tui'],
  react: ['tui', 'web'],
  'react-dom': ['web'],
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
      'Nothing imports this file: delete it, or name it as an entry in test/style/layers.mjs.',
    severity: 'error',
    from: {
      orphan: true,
      path: '^src/',
      pathNot: '^src/(node/(cached-)?worker|storage/disk-worker|web/page/page)\\.tsx?$',
    },
    to: {},
  },
  {
    name: 'no-unresolvable',
    comment: 'This import leads nowhere: mend its path, or add the package to package.json.',
    severity: 'error',
    from: { path: '^(src|test)/' },
    to: { couldNotResolve: true },
  },
  {
    name: 'pure-is-pure',
    comment: 'A pure folder has no I/O: return an effect, and let the driver carry it out.',
    severity: 'error',
    from: { path: `^src/(${pure.join('|')})/` },
    to: { dependencyTypes: ['core', 'npm', 'npm-dev', 'npm-optional', 'npm-peer'] },
  },
  {
    name: 'page-without-lab',
    comment: 'The main page is at its size limit: what needs the lab belongs in src/web/page/lab.',
    severity: 'error',
    from: { path: '^src/web/page/', pathNot: '^src/web/page/lab/' },
    to: { path: '^src/(lab|web/page/lab)/' },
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
    comment: 'Import test/helpers/fast-check.js, which draws the same inputs in every run.',
    severity: 'error',
    from: { path: '^test/', pathNot: '^test/helpers/fast-check\\.ts$' },
    to: { path: 'node_modules/fast-check/' },
  },
  ...Object.entries(layers).map(([layer, allowed]) => ({
    name: `layer-${layer}`,
    comment: `src/${layer} may import ${allowed.join(', ') || 'nothing'} of src: give it the value or a callback, or move the piece down.`,
    severity: 'error',
    from: { path: `^src/${layer}/` },
    to: { path: '^src/', pathNot: `^src/(${[layer, ...allowed].join('|')})/` },
  })),
  ...doors.map((layer) => ({
    name: `door-${layer}`,
    comment: `Come in by src/${layer}/index.ts: export there what you need.`,
    severity: 'error',
    from: { path: '^src/', pathNot: `^src/${layer}/` },
    to: { path: `^src/${layer}/`, pathNot: `^src/${layer}/index\\.ts$` },
  })),
  ...Object.entries(homes).map(([name, folders]) => ({
    name: `home-of-${name}`,
    comment: `${name} is used in src/${folders.join(', src/')} only: ask that folder for what you need.`,
    severity: 'error',
    from: { path: '^src/', pathNot: `^src/(${folders.join('|')})/` },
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
    enhancedResolveOptions: {
      exportsFields: ['exports'],
      conditionNames: ['import', 'types', 'node', 'default'],
    },
  },
};
