/**
 * The accepted differences between the current build and what the tests of earlier releases expect.
 * Each one is an edit to those tests, so that the rest of the test still runs.
 */

/** The first 0.1.0, the second 0.1.0, 0.2.0, 0.3.0, 0.4.0, 0.5.0, 0.6.0 and 0.7.0. */
export type Release =
  | '7d4de23'
  | 'eeee35a'
  | 'e392ceda'
  | 'bcf2ca57'
  | '1bd065a7'
  | '79c388d6'
  | '351d9650'
  | '03b5fc3e';

type Edit = readonly [before: string, after: string];

interface Difference {
  readonly release: Release;
  /** Why the old test cannot pass unedited, such as the wrong result that it expects. */
  readonly reason: string;
  readonly edit: Edit;
}

/**
 * Changes in behaviour that a user's program can notice. Each was accepted because it corrects a wrong result of the
 * earlier release.
 */
const corrections: readonly Difference[] = [
  {
    release: '7d4de23',
    reason: 'It accepted a password file that every user of the machine could read.',
    edit: [
      "writeFile(passwordFile, 'sesame\\n')",
      "writeFile(passwordFile, 'sesame\\n', { mode: 0o600 })",
    ],
  },
  {
    release: '7d4de23',
    reason: 'Its error for an unknown command was not that of Redis 7, which it claimed to be.',
    edit: ['unknown command `nonsense`, with', "unknown command \\'nonsense\\', with"],
  },
  {
    release: '1bd065a7',
    reason:
      '`reset()` promised to restore all permissions of the default user, but failed without that for ACL.',
    edit: [
      'await assert.rejects(cluster.reset(), /NOPERM .* let the default user run ACL again/);',
      'await cluster.reset();',
    ],
  },
];

/**
 * Breaking changes that fixed no bug. Programs written against later releases rely on the new behaviour, so these
 * changes cannot be reverted. Do not add to this list.
 */
const breaks: readonly Difference[] = [
  {
    release: '7d4de23',
    reason: 'SIGHUP ended `leto`, and now reloads its settings.',
    edit: [
      "['SIGTERM', 'SIGINT', 'SIGHUP'] as const;\n  for (const [before",
      "['SIGTERM', 'SIGINT'] as const;\n  for (const [before",
    ],
  },
  {
    release: '7d4de23',
    reason:
      '`check --history` now has keys that expire, which the checker of that release takes for lost writes.',
    edit: [
      "judge(history, bounds).type, 'linearizable'",
      "judge(history.filter(({ key }) => !/^l\\d/.test(key)), bounds).type, 'linearizable'",
    ],
  },
  {
    release: 'bcf2ca57',
    reason: '`lab init --autograder` wrote a workflow for a service that GitHub has retired.',
    edit: [
      'added = [...autograderFiles().keys()]',
      "added = [...autograderFiles().keys()].slice(0, -1).concat('autograder/.gitignore', '.github/workflows/lab.yml')",
    ],
  },
  {
    release: 'bcf2ca57',
    reason: 'The primary port accepted connections while no node ran, unlike a stopped Redis.',
    edit: ["await cluster.kill('n1');\n  const open", "await cluster.pause('n1');\n  const open"],
  },
  {
    release: 'bcf2ca57',
    reason: 'The same test must then resume its node.',
    edit: ["'data'),\n    cluster.restart('n1')", "'data'),\n    cluster.resume('n1')"],
  },
];

/** Returns the edits that add the starter's later files to the lists that a release's tests expect. */
function starterGains(release: Release, ...more: Edit[]): Difference[] {
  const edits: Edit[] = [
    [
      "['README.md', 'plumbing.mjs', 'raft.mjs']",
      "['.gitignore', '.leto-lab', 'README.md', 'lab.mjs', 'plumbing.mjs', 'raft.mjs']",
    ],
    ["'raft.py', 'plumbing.py'] }", "'raft.py', 'plumbing.py', 'lab.mjs', '.gitignore'] }"],
    ...more,
  ];
  const reason = 'A starter now also has the script lab.mjs and a .gitignore.';
  return edits.map((edit) => ({ release, reason, edit }));
}

const withAutograder: Edit = [
  "'plumbing.mjs', ...added]",
  "'plumbing.mjs', 'lab.mjs', '.gitignore', ...added]",
];

/**
 * Changes that break no working program. The test relied on an internal step, or on the absence of
 * a later feature.
 */
const harmless: readonly Difference[] = [
  ...starterGains('e392ceda'),
  ...starterGains('bcf2ca57', withAutograder),
  ...starterGains('1bd065a7', withAutograder, [
    "'snapshot.go', 'plumbing.go'];",
    "'snapshot.go', 'lab.mjs', '.gitignore', 'plumbing.go'];",
  ]),
  ...(['e392ceda', 'bcf2ca57'] as const).map(
    (release): Difference => ({
      release,
      reason: 'The page has a new built-in lesson, `one-at-a-time`.',
      edit: [
        'assert.deepEqual(Object.keys(lessons), [',
        "assert.deepEqual(Object.keys(lessons).filter((name) => name !== 'one-at-a-time'), [",
      ],
    }),
  ),
  ...(['7d4de23', 'eeee35a', 'e392ceda', 'bcf2ca57', '1bd065a7', '79c388d6'] as const).map(
    (release): Difference => ({
      release,
      reason: '`pause` did not take `all`.',
      edit: ["/there is no node all/, 'pause', 'all'", "/there is no node all/, 'isolate', 'all'"],
    }),
  ),
  {
    release: 'e392ceda',
    reason: "The engine `sentinel` refused `failover: 'fast'`, and now ignores it.",
    edit: ["    [{ failover: 'fast' }, '`failover`'],\n", ''],
  },
  ...(['79c388d6', '351d9650', '03b5fc3e'] as const).map(
    (release): Difference => ({
      release,
      reason:
        'The test expects the path of the program in its own checkout, but the current one runs.',
      edit: [
        'assert.equal(command, ownCommand());',
        "assert.equal(command, ownCommand().replace(/dist\\/releases\\/[^/]+\\//, ''));",
      ],
    }),
  ),
  {
    release: 'eeee35a',
    reason: 'A backup created its temporary file before it connected, and now does so afterwards.',
    edit: [
      "await once(silentMember, 'connection');\n  assert.equal(readdirSync(folder).length, 1);",
      'while (readdirSync(folder).length !== 1) await new Promise(setImmediate);',
    ],
  },
];

/** Races in the tests themselves, which could also fail against their own release. Each edit only adds a wait. */
const races: readonly Difference[] = (['e392ceda', 'bcf2ca57', '1bd065a7'] as const).map(
  (release) => ({
    release,
    reason: 'The test read from a Redis replica just as Sentinel disconnected its clients.',
    edit: [
      'await cluster.waitForLeader({ not: old });\n      assert.deepEqual(await valuesOfOthers()',
      `const next = await cluster.waitForLeader({ not: old });
      await until(() => others.every(({ id }) => cluster.node(id).status().leader === next.id));
      assert.deepEqual(await valuesOfOthers()`,
    ],
  }),
);

/** Suggested commands, which now work without `leto-cluster` on the PATH. */
const repairSuggestion: Edit = [
  'run leto-cluster (remove n2), delete (\\S+), and run leto-cluster (add)',
  'run .+? (remove n2), delete (\\S+), and run .+? (add)',
];
const suggestions: readonly Edit[] = [
  repairSuggestion,
  ['lab check --stage election -- node raft\\.mjs\\n$', 'lab\\.mjs check --stage election\\n$'],
  ['.* leto-cluster import redis:', '.* import redis:'],
];
const goSuggestion: Edit = ['go build\\n.* -- \\.\\/raft\\n$', 'node lab\\.mjs check .*\\n$'];

/**
 * Reworded help texts and human-readable messages. Exit codes, statuses and JSON fields are
 * unchanged.
 */
const rewordings: Readonly<Record<Release, readonly Edit[]>> = {
  '7d4de23': [
    // Reworded usage errors.
    ['twin is running already', 'twin is already running'],
    ['/two numbers of milliseconds/', '/two times with the shorter one first/'],
    ['must be the lower one', 'must be lower than the second'],
    ['a link has two ends', 'a link connects two different nodes'],
    ['n2 is in two groups', 'n2 is listed twice'],
    ['a group of a partition is one node', 'each group of a partition needs one node'],
    ['drop is 30; it must be from 0 to 1', "'30' is invalid.* from 0 to 1"],
    ['no milliseconds; slow does', 'no milliseconds; only slow does'],
    ['\\(time stands still\\)', '\\(time is stopped\\)'],
    ['from 0\\.1 to 60\\.', 'from 0\\.1 to 60, in seconds\\.'],
    ['--reads is for a cluster of its own', '--reads does not go with --attach'],
    ['-wrong\\nUsage of leto:\\n', '-wrong; leto -h lists the flags\\n'],
    ['as in -id id1\\nUsage of leto:\\n', 'as in -id id1, unless you give -p\\n'],
    ['n9; there are n1', 'n9; the nodes are n1'],
    ['entries 3 to 2 are none', 'no entries from 3 to 2'],
    // Reworded messages about files.
    ['run\\.html is there already', 'run\\.html exists already'],
    ['taken\\.jsonl is there already', 'taken\\.jsonl already exists'],
    ["/can't record to", '/cannot record to'],
    ['this is no recording', 'not a recording'],
    ['/there is no such file/', '/no such file/'],
    ['is data of another cluster than that of', 'holds data of another cluster than'],
    ['is data of id1', 'holds data of id1'],
    ['version 99, and this program', 'version 99, but this program'],
    ['No space left on device.*make room', '[Nn]o space left on device.*free some space'],
    ['term 1, vote for id1', 'term 1, voted for id1'],
    // Reworded messages about cluster members.
    ['there are no data of 2 in \\S+node-2, and', '\\S+node-2 holds no data of 2, but'],
    ['has been at work already', 'has run before'],
    [
      'this node with -join 127\\.0\\.0\\.1:\\1 besides',
      'this node again with -join 127\\.0\\.0\\.1:\\1',
    ],
    ['lets nobody join', 'refused the join'],
    ['is a member of that cluster already', 'is already a member of that cluster'],
    ['calls id4 in vain: its secret is another', 'cannot connect to id4: its secret differs'],
    ['has no data in .*, with the same', 'has no data in .* with the same'],
    ['id1 is, without HTTP', 'the leader id1 serves no HTTP'],
    // Reworded texts of events and reports.
    ['} starts$`', '} started$`'],
    ['/ runs: /', '/ is running: /'],
    ['/stops/', '/is stopping/'],
    ['"id1 stops"', '"id1 is stopping"'],
    ['term 1: it leads`)', 'term 1: `)'],
    ['lines.some((line) => line.endsWith(', 'lines.some((line) => line.includes('],
    [
      'loses 30 % of the messages and takes 100 to 120 ms',
      'drops 30% of messages and adds 100 to 120 ms of delay',
    ],
    ['no order of these explains', 'no order of these operations explains'],
    ['Sets the string value', 'Stores a string'],
  ],
  eeee35a: [
    repairSuggestion,
    ['/two numbers of milliseconds/', '/two times with the shorter one first/'],
    ['drop is 30; it must be from 0 to 1', "'30' is invalid.* from 0 to 1"],
    ['as in -id id1\\n$', 'as in -id id1, unless you give -p\\n$'],
    ['the other nodes go on: ', 'the other nodes continue: '],
    ['told the client OK', 'answered OK'],
    ["the leader's log counts", "the leader's log wins"],
    ['led no more, and told the client UNCERTAIN', 'lost its leadership, and answered UNCERTAIN'],
  ],
  e392ceda: suggestions,
  bcf2ca57: [...suggestions, goSuggestion],
  '1bd065a7': [...suggestions, goSuggestion],
  '79c388d6': [],
  '351d9650': [],
  '03b5fc3e': [],
};

export function editsFor(release: Release): Edit[] {
  const differences = [...corrections, ...breaks, ...harmless, ...races];
  const own = differences.filter((difference) => difference.release === release);
  return [...own.map(({ edit }) => edit), ...rewordings[release]];
}
