import assert from 'node:assert/strict';
import { test } from 'node:test';
import { LetoError } from '../../../src/core/base/index.ts';
import {
  type ClusterView,
  leaderOf,
  noArmedFaults,
  nodeId,
  parseVerbLine,
  toClusterEvent,
} from '../../../src/core/control/index.ts';
import { createWorld, type World } from '../../../src/engines/world/index.ts';
import { delayText, episodesOf, partitionOf } from '../../../src/screens/picture/index.ts';
import { fc } from '../../helpers/fast-check.ts';
import { change, healthy } from '../tui/fixtures.ts';
import { cutLink, linkOf } from '../tui/panel-fixtures.ts';
import { eventsOf, type Happening, nodeWith, viewOf } from './made-up.ts';

/**
 * Returns a simulated cluster in which n1 was the leader and then each of `verbs` ran for two
 * seconds.
 */
function after(verbs: string, options: Parameters<typeof createWorld>[0] = {}): World {
  const world = createWorld({ seed: 1, ...options });
  world.advance(2000);
  if (leaderOf(world.view)?.id !== 'n1') act(world, 'transfer n1');
  for (const verb of verbs.split('; ').filter(Boolean)) act(world, verb);
  return world;
}

function act(world: World, verb: string, ms = 2000): void {
  if (verb === 'write') world.request('n1', 'SET lamp on');
  else world.act(parseVerbLine(verb));
  world.advance(ms);
}

function texts(view: ClusterView, isOwn = true): string[] {
  return episodesOf(view, isOwn).map(({ lines }) => lines.map(({ text }) => text).join(' '));
}

function latest(view: ClusterView, isOwn = true): string {
  return texts(view, isOwn).at(-1) ?? '';
}

const expected: Record<string, RegExp> = {
  'kill n1': /^You killed n1, the leader of term \d\. .* won .* again, after [\d.]+ m?s\.$/,
  'kill n2': /^You killed n2\. Writes go on: 2 of 3 nodes are a majority\.$/,
  'kill n2; kill n3': /stepped down.* Writes have stopped: 1 of 3 nodes is no majority\.$/,
  'kill all': /^You killed all 3 nodes\. Writes have stopped: no node is running\.$/,
  'kill all; restart all': /^You restarted all 3 nodes\. .* again, after 2\.\d s\.$/,
  'kill n1; undo': /^You restarted n1\. n1 follows n\d in term \d, and has caught up\.$/,
  'pause n1; resume n1': /^You resumed n1\. n1 stepped down.* has caught up\.$/,
  'isolate n1': /^You cut n1 off from n2 and n3\. .* Writes succeed again/,
  'partition n1 n2 n3': /^You split the network: n1 \| n2 \| n3\. .* Writes have stopped/,
  'cut n2 n3': /^You cut the link n2-n3\. Writes go on/,
  'link n1 n2 --delay 20': /^You changed the link n1-n2: it adds 20 ms of delay\./,
  'transfer n2': /^You asked n1 to hand its leadership to n2\. .* n2 won/,
  'timeout n2': /^You forced n2 to time out\. n\d refused its PreVote/,
  'align; kill n1': /^You killed n1.* n2 and n3 split the vote of term \d\. n\d won/,
  add: /^You added n4\. .*n4 became a voter/,
  'add --learner; write; promote n4': /^You promoted n4 to a voter\.$/,
  'remove n2': /^You removed n2\.$/,
  'remove n1': /^You removed n1, the leader .* won/,
  'snapshot all': /^n1, n2 and n3 took snapshots\.$/,
  'disk n2 full; write': /^n2 crashed: .* Writes go on/,
};

for (const [verbs, pattern] of Object.entries(expected)) {
  test(`after the user runs "${verbs}", the event summary describes what happened to the cluster`, () => {
    assert.match(latest(after(verbs).view), pattern);
  });
}

test('the UI summarizes a failover in four lines of at most 64 characters, for clusters of 3, 5 and 9 nodes', () => {
  for (const nodes of [3, 5, 9]) {
    const { view } = after('kill n1', { nodes });
    const fits = episodesOf(view, true)
      .at(-1)
      ?.lines.map(({ text }) => text.length <= 64);
    assert.deepEqual(fits, [true, true, true, true]);
    assert.match(latest(view, false), /^n1 was killed while it was the leader/);
  }
});

test("the UI's event summaries report that a write to an isolated leader had an uncertain outcome and was later discarded", () => {
  const world = after('');
  act(world, 'isolate n1', 0);
  act(world, 'write');
  assert.match(latest(world.view), /^You cut n1 .* n1 answered UNCERTAIN/);
  act(world, 'heal');
  assert.match(latest(world.view), /^You healed 2 links\. .*n1 dropped entry/);
});

test("the UI's summary of a past fault is not reworded after later elections, writes or membership changes", () => {
  for (const preVote of [true, false]) {
    const world = after('isolate n2', { preVote });
    const before = texts(world.view);
    world.advance(16_000);
    assert.deepEqual(texts(world.view), before);
    for (const verb of ['write', 'heal', 'add', 'remove n3']) act(world, verb);
    assert.equal(texts(world.view)[before.length - 1], 'You cut n2 off from n1 and n3.');
  }
  const world = after('kill n1');
  const { length } = world.view.events;
  world.request('leader', 'SET lamp on');
  world.advance(100);
  const events = world.view.events.filter(
    ({ event }, at) => at >= length || event !== 'entryCommitted',
  );
  assert.doesNotMatch(latest({ ...world.view, events }), /after/);
});

test("the UI's summary of an election does not blame it on an unrelated user action", () => {
  const world = after('kill n5', { nodes: 5 });
  act(world, 'kill n1', 10);
  act(world, 'snapshot n2');
  assert.match(texts(world.view).at(-2) ?? '', /^You killed n1.* won/);
  const events = world.view.events.filter(({ event, node }) => event !== 'killed' || node !== 'n1');
  assert.match(latest({ ...world.view, events }), /^n\d heard no leader.* Writes succeed again\.$/);
});

test("the UI's summary of a failover does not say why the election began if the cluster's events give no reason", () => {
  const { view } = after('kill n1');
  const events = view.events.map(({ reason, ...event }) => event);
  const text = latest({ ...view, events, supports: ['raft', 'messages'] });
  assert.match(text, /^You killed n1.* won the election/);
  assert.doesNotMatch(text, /Writes|heard no leader/);
});

test('when several Redis Sentinels report that the master is down, the event summary says so only once', () => {
  const { view } = after('kill n1');
  const kills = view.events.filter(({ event }) => event === 'killed');
  const seen = ['n2', 'n3'].map((id, order) => {
    const message = `${id}'s Sentinel gets no reply from the master n1 (+sdown)`;
    const place = { at: kills[0]?.at ?? '', node: nodeId(id), order };
    const reason = { type: 'observation', kind: '+sdown', master: 'n1', message } as const;
    return toClusterEvent(place, { type: 'observed', reason });
  });
  assert.deepEqual(texts({ ...view, events: [...kills, ...seen], supports: [] }), [
    "You killed n1. n2's Sentinel gets no reply from the master n1.",
  ]);
});

test('partitionOf returns the sides of a network partition only if all links between them are cut in both directions', () => {
  assert.deepEqual(partitionOf(after('isolate n2').view), [['n1', 'n3'], ['n2']]);
  for (const verbs of ['', 'cut n1 n2', 'cut n1 n2; cut n1 n3 --one-way']) {
    assert.equal(partitionOf(after(verbs).view), null);
  }
});

function checkClaims(world: World): void {
  const { view } = world;
  const all = texts(view).join('\n');
  assert.doesNotMatch(all, /undefined|null|NaN|^$/m);
  const wins = view.events.filter(({ event }) => event === 'becameLeader');
  assert.deepEqual(
    all.match(/n\d won term \d+/g)?.sort(),
    wins.map(({ node, term }) => `${node} won term ${term}`).sort(),
  );
  for (const [, term] of all.matchAll(/split the vote of term (\d+)/g)) {
    assert.ok(!wins.some((win) => win.term === Number(term)), all);
  }
  const leader = leaderOf(view);
  for (const [, id] of all.matchAll(/(n\d) follows n\d in term \d+, and has caught up/g)) {
    const { report } = view.nodes.find((node) => node.id === id) ?? {};
    assert.equal(report?.lastLogTerm, leader?.report?.term, all);
  }
  const [, claim] = /Writes (go on|have stopped)/.exec(all) ?? [];
  if (!claim) return;
  const request = leader && world.request(leader.id, 'SET lamp on');
  world.advance(100);
  assert.equal(request?.reply?.type === 'simple', claim === 'go on', all);
}

test("the UI's event summaries make no false claims about a simulated cluster under random faults and membership changes", async () => {
  const verbs = [
    'kill',
    'restart',
    'pause',
    'resume',
    'isolate',
    'timeout',
    'transfer',
    'cut n1',
    'remove',
  ];
  const targeted = verbs.flatMap((verb) => ['n2', 'n3', 'leader'].map((id) => `${verb} ${id}`));
  const verb = fc.oneof(
    fc.constantFrom(...targeted),
    fc.constantFrom('heal', 'undo', 'restart all', 'align', 'write', 'add'),
  );
  const steps = fc.array(fc.tuple(verb, fc.constantFrom(0, 30, 400, 1500)), { minLength: 8 });
  const options = fc.record({
    seed: fc.nat(1000),
    nodes: fc.constantFrom(3, 5),
    preVote: fc.boolean(),
  });
  const property = fc.property(options, steps, (chosen, actions) => {
    const world = after('', chosen);
    for (const [line, ms] of actions) {
      try {
        act(world, line, ms);
      } catch (error) {
        if (!(error instanceof LetoError)) throw error;
      }
      checkClaims(world);
    }
  });
  await fc.assert(property, { numRuns: 15 });
});

/** Returns the story of made-up events after n1 has won term 2. It says nothing about the present. */
function storyOf(happenings: Happening[], isOwn = true, view = healthy()): string {
  const events = eventsOf([[0, 'n1', 'becameLeader'], [1, 'n1', 'entryCommitted'], ...happenings]);
  const episodes = episodesOf({ ...view, events, supports: ['guarantees'] }, isOwn).slice(1);
  return episodes
    .map(({ lines }) =>
      lines.map(({ afterMs, text }) => `${delayText(afterMs)} ${text}`.trim()).join(' '),
    )
    .join(' / ');
}

test('the summary of a failover times each line from the fault, and the outage up to the first commit of the term', () => {
  const start =
    'You killed n1, the leader of term 2. +400 ms n2 heard no leader, and became a candidate in term 3. +900 ms n2 won term 3 with the votes of n1 and n2.';
  for (const [ms, index, end] of [
    [5999, 11, ' +999 ms Writes succeed again, after 999 ms.'],
    [6000, 11, ' +1.0 s Writes succeed again, after 1.0 s.'],
    [6001, 11, ''],
    [105_000, 10, ' +100 s Writes succeed again, after 100.0 s.'],
  ] as const) {
    const story = storyOf([
      [5000, 'n1', 'killed'],
      [5300, 'n2', 'becamePreCandidate', { term: 3 }],
      [5400, 'n2', 'becameCandidate', { term: 3 }],
      [5500, 'n3', 'votedFor', { term: 3 }],
      [5900, 'n2', 'becameLeader', { term: 3 }],
      [ms, 'n2', 'entryCommitted', { term: 3, index }],
    ]);
    assert.equal(story, start + end);
  }
});

test("events belong to one action within a quarter of a second, and to a cause within a few seconds of the cluster's time", () => {
  const back: Happening = [5000, 'n2', 'restarted'];
  const installed = 'n2 installed a snapshot from the leader.';
  const cases: [Happening[], string][] = [
    [[back, [5250, 'n3', 'restarted']], 'n2 and n3 were restarted.'],
    [[back, [5251, 'n3', 'restarted']], 'n2 was restarted. / n3 was restarted.'],
    [[back, back], 'n2 was restarted. / n2 was restarted.'],
    [[back, [8000, 'n2', 'snapshotInstalled']], `n2 was restarted. +3.0 s ${installed}`],
    [[back, [8001, 'n2', 'snapshotInstalled']], `n2 was restarted. / ${installed}`],
    [
      [back, [5000, null, 'speedChanged', { speed: 0.5 }], [11_000, 'n2', 'snapshotInstalled']],
      `n2 was restarted. +6.0 s ${installed}`,
    ],
    [
      [back, [20_000, 'n2', 'becameFollower', { leader: 'n1' }]],
      'n2 was restarted. +15.0 s n2 follows n1 in term 2.',
    ],
    [[back, [20_001, 'n2', 'becameFollower', { leader: 'n1' }]], 'n2 was restarted.'],
    [[[5000, null, 'linkChanged', { oneWay: true }]], 'The link from n1 to n2 was cut.'],
    [
      [
        [5000, 'n2', 'diskChanged'],
        [5000, 'n3', 'diskChanged'],
        [5000, 'n1', 'diskChanged', { fault: 'lying' }],
      ],
      "2 disks were repaired. / n1's disk was damaged: a kill loses its new writes.",
    ],
    [
      [
        [5000, 'n2', 'stopped'],
        [5000, null, 'stopped'],
      ],
      'n2 was stopped. / The cluster was stopped.',
    ],
  ];
  for (const [happenings, story] of cases) assert.equal(storyOf(happenings, false), story);
  const kills = [2, 3, 4, 5, 6, 7].map((number): Happening => [5000, `n${number}`, 'killed']);
  assert.deepEqual(
    [kills.slice(1), kills].map((some) => storyOf(some, true, healthy(9))),
    ['You killed n3, n4, n5, n6 and n7.', 'You killed 6 nodes.'],
  );
});

test('what is observed after a kill belongs to that kill, but a second failover or another fault does not', () => {
  for (const [observations, story] of [
    [
      ['n2 +sdown n1', 'n2 +odown', 'n2 +promoted-slave', 'n3 +promoted-slave'],
      '+1 ms A. +3 ms C. / D.',
    ],
    [['n2 leader', 'n3 follower', 'n3 candidate'], '+1 ms A. / C.'],
    [['n2 leader', 'n3 follower', 'n3 leader', 'n2 follower'], '+1 ms A. / C.'],
    [['n2 +sdown n3'], '/ A.'],
    [['n2 +promoted-slave'], '/ A.'],
    [['n3 unreachable'], '/ A.'],
  ] as const) {
    // The sentences are mere letters, because their words must not matter.
    const seen = observations.map((observation, at): Happening => {
      const [node = '', kind, master] = observation.split(' ');
      const reason = { type: 'observation', kind, master, message: 'ABCD'[at] };
      return [5001 + at, node, 'observed', { reason }];
    });
    assert.equal(
      storyOf([[5000, 'n1', 'killed'], ...seen]),
      `You killed n1, the leader of term 2. ${story}`,
    );
  }
});

test('half of the voters are no majority in a summary, and a learner does not count', () => {
  const voters = ['n1', 'n2', 'n3', 'n4'];
  const outcomes = [[4], [3, 4]].map((dead) => {
    const nodes = [1, 2, 3, 4, 5].map((number) =>
      nodeWith(
        number,
        '2|',
        number === 1 ? { role: 'leader', voters } : {},
        dead.includes(number) ? { state: 'dead' } : {},
      ),
    );
    return latest(viewOf(nodes, { events: eventsOf([[1, 'n4', 'killed']]) }));
  });
  assert.deepEqual(outcomes, [
    'You killed n4. Writes go on: 3 of 4 voters are a majority.',
    'You killed n4. Writes have stopped: 2 of 4 voters are no majority.',
  ]);
});

const leaderKilled: Happening = [5000, 'n1', 'killed'];
const leaderKilledText = 'You killed n1, the leader of term 2.';
const forced = { reason: { type: 'timerForced' } };
const wonText = (id: string, term: number) => `${id} won term ${term} with the votes of n1 and n2.`;

function victory(ms: number, id: string, term: number): Happening[] {
  return [
    [ms, id, 'becameLeader', { term }],
    [ms, id, 'entryCommitted', { term }],
  ];
}

function candidacy(ms: number, id: string, term: number, timeoutMs = 400): Happening {
  return [ms, id, 'becameCandidate', { term, reason: { type: 'electionTimeout', timeoutMs } }];
}

test('a summary gives the length of an outage only if it knows when the leader lost its majority', () => {
  const cutFrom = (ms: number, from: string): Happening => [
    ms,
    null,
    'linkChanged',
    { from, to: 'n1', oneWay: true },
  ];
  const cases: [string, Happening[], string][] = [
    ['a pause', [[5000, 'n1', 'paused']], ', after 2.0 s'],
    ['a transfer', [[5000, 'n1', 'transferStarted']], ', after 2.0 s'],
    ['one action that cuts two links', [cutFrom(5000, 'n2'), cutFrom(5200, 'n3')], ', after 2.0 s'],
    [
      'cuts away from the leader',
      ['n2', 'n3'].map((to): Happening => [5000, null, 'linkChanged', { to, oneWay: true }]),
      ', after 2.0 s',
    ],
    ['two actions', [cutFrom(5000, 'n2'), cutFrom(5500, 'n3')], ', after 1.5 s'],
    [
      'two dead followers',
      [
        [5000, 'n2', 'killed'],
        [5200, 'n3', 'killed'],
        [5800, 'n1', 'steppedDown'],
        [6000, 'n2', 'restarted'],
      ],
      ', after 1.8 s',
    ],
    [
      'an earlier outage that ended',
      [[3000, 'n1', 'paused'], [3100, 'n1', 'resumed'], leaderKilled],
      ', after 2.0 s',
    ],
    [
      'a leader that never committed',
      [[4000, 'n1', 'becameLeader', { term: 3 }], leaderKilled],
      '',
    ],
    ['a rival that was campaigning', [candidacy(4000, 'n3', 3), leaderKilled], ''],
    ['a candidate of an old term', [candidacy(4000, 'n3', 2), leaderKilled], ', after 2.0 s'],
  ];
  for (const [name, faults, length] of cases) {
    const story = storyOf([...faults, ...victory(7000, 'n2', 4)]);
    assert.equal(story.slice(story.lastIndexOf('Writes')), `Writes succeed again${length}.`, name);
  }
});

test("the summary of an election names a split vote or the winner's candidacy, and ignores events of other terms", () => {
  const defeat = (id: string, term: number): Happening => [5200, id, 'electionFailed', { term }];
  const won: Happening = [5900, 'n2', 'becameLeader', { term: 4 }];
  const wonLine = `+900 ms ${wonText('n2', 4)}`;
  const campaignLine = '+300 ms n2 heard no leader, and became a candidate in term 4.';
  const campaign = candidacy(5300, 'n2', 4);
  const cases: [Happening[], string[]][] = [
    [[campaign, candidacy(5400, 'n3', 4)], [campaignLine]],
    [[candidacy(5300, 'n2', 4, 0)], ['+300 ms n2 became a candidate in term 4.']],
    [
      [candidacy(5100, 'n3', 4), campaign, won],
      [campaignLine, wonLine],
    ],
    [[candidacy(5100, 'n2', 3), won], [wonLine]],
    [
      [defeat('n2', 3), defeat('n3', 3), campaign, won],
      ['+200 ms n2 and n3 split the vote of term 3.', wonLine],
    ],
    [[defeat('n2', 3), defeat('n3', 4)], []],
    [[defeat('n3', 4), defeat('n4', 4), won], [wonLine]],
    [[won, [5901, 'n1', 'entryCommitted', { term: 2 }]], [wonLine]],
  ];
  for (const [happenings, lines] of cases) {
    assert.equal(
      storyOf([leaderKilled, ...happenings], true, healthy(5)),
      [leaderKilledText, ...lines].join(' '),
    );
  }
});

test('a summary says that the cluster accepts writes after its start, and that they succeed again after anything else', () => {
  const summaryOf = (...first: Happening[]) =>
    texts({ ...healthy(), events: eventsOf([...first, ...victory(900, 'n1', 2)]) });
  const won = wonText('n1', 2);
  assert.deepEqual(
    summaryOf([0, 'n1', 'started'], [300, 'n2', 'started'], [600, 'n3', 'started']),
    [`You started 3 nodes. ${won} The cluster accepts writes.`],
  );
  assert.deepEqual(summaryOf(), [`${won} Writes succeed again.`]);
});

test('a summary calls a node the leader from its election until it steps down or dies', () => {
  const cases: [Happening, string][] = [
    [[100, 'n2', 'killed'], leaderKilledText],
    [[100, 'n2', 'steppedDown'], leaderKilledText],
    [[100, 'n2', 'entryCommitted', { term: 1 }], leaderKilledText],
    [[100, 'n1', 'paused'], leaderKilledText],
    [[100, 'n1', 'steppedDown'], 'You killed n1.'],
    [[100, 'n1', 'crashed'], 'You killed n1.'],
    [[100, 'n2', 'becameLeader', { term: 3 }], 'You killed n1.'],
    [[100, 'n2', 'entryCommitted', { term: 3 }], 'You killed n1.'],
  ];
  for (const [earlier, text] of cases)
    assert.equal(storyOf([earlier, leaderKilled]).split(' / ').at(-1), text, String(earlier));
  assert.equal(
    storyOf([leaderKilled, [6000, null, 'stopped']]),
    `${leaderKilledText} / You stopped the cluster.`,
  );
});

test('a summary neither merges different causes, nor blames the user for what a node did by itself', () => {
  const hung = { reason: { type: 'diskHung' } };
  const warning = (ms: number, message: string): Happening => [
    ms,
    null,
    'warned',
    { reason: { type: 'warning', message } },
  ];
  const cases: [Happening[], RegExp][] = [
    [
      [
        [5000, 'n1', 'transferStarted', hung],
        [5100, 'n1', 'steppedDown', hung],
      ],
      /^n1 [^/]* \+100 ms n1 stepped down, because its disk hangs\.$/,
    ],
    [
      [
        [5000, 'n1', 'transferStarted'],
        [5001, 'n2', 'transferStarted', { target: 'n3' }],
      ],
      /^You asked n1 to .* n2\. \/ You asked n2 to .* n3\.$/,
    ],
    [
      [
        [5000, 'n2', 'crashed'],
        [5000, 'n3', 'crashed'],
      ],
      /^n2 crashed.* \/ n3 crashed/,
    ],
    [
      [warning(5000, 'first'), warning(9000, 'first'), warning(9000, 'second')],
      /^[^/]*first\. \/ [^/]*second\.$/,
    ],
    [
      [
        [5000, 'n1', 'clientAnswered'],
        [5001, 'n1', 'clientAnswered'],
      ],
      /^n1 answered UNCERTAIN to several writes\.$/,
    ],
    [
      [leaderKilled, [5100, 'n2', 'becamePreCandidate', forced], [5101, 'n3', 'preVoteRefused']],
      / \/ You forced n2 to time out\.$/,
    ],
  ];
  for (const [happenings, pattern] of cases) assert.match(storyOf(happenings), pattern);
});

test('the summary of a kill in the lab says what the node had not persisted', () => {
  const events = eventsOf([[1, 'n2', 'killed', { unpersisted: ['term 3', 'its vote'] }]]);
  assert.deepEqual(texts({ ...healthy(), events, supports: [] }), [
    'You killed n2; n2 had not persisted term 3 and its vote.',
  ]);
});

test('an observation belongs to a fault for 15 seconds, which pass only while time runs', () => {
  const seen = (ms: number, node: string | null = 'n1'): Happening => [ms, node, 'observed'];
  const cases: [Happening[], number, string][] = [
    [[seen(20_000)], 1, '+15.0 s'],
    [[seen(20_001)], 1, '/'],
    [[seen(5001, null)], 1, '/'],
    [[seen(4999)], 1, '+0 ms'],
    [[seen(25_000)], 0, '+20.0 s'],
    [[seen(25_000), [26_000, null, 'speedChanged', { speed: 0 }]], 0, '/'],
  ];
  for (const [happenings, speed, joint] of cases) {
    const story = storyOf([[5000, 'n2', 'killed'], ...happenings], true, { ...healthy(), speed });
    assert.equal(story, `You killed n2. ${joint} n1 is the master.`);
  }
});

test('a summary promises that writes go on only if the leader and a majority are free of faults', () => {
  const killed: Happening = [2, 'n5', 'killed'];
  const voters = ['n1', 'n2', 'n3', 'n4', 'n5'];
  const view = viewOf(
    [
      nodeWith(1, '2|', { role: 'leader', voters }),
      ...[2, 3, 4].map((number) => nodeWith(number, '2|')),
      nodeWith(5, '2|', {}, { state: 'dead' }),
    ],
    { events: eventsOf([killed]) },
  );
  const withDisk = (id: string, type: 'full' | 'lying') => ({
    faults: { ...noArmedFaults, disks: [{ node: nodeId(id), type }] },
  });
  const reporting = (report: object) => change(view, 'n2', nodeWith(2, '2|', report));
  const starting = { state: 'starting', report: null } as const;
  const cases: [string, Partial<ClusterView>, number | null][] = [
    ['no other fault', {}, 4],
    ['a lying disk', withDisk('n2', 'lying'), 4],
    ["a follower's full disk", withDisk('n2', 'full'), 3],
    ["the leader's full disk", withDisk('n1', 'full'), null],
    ['a poor link to the leader', { links: [linkOf('n2', 'n1', { drop: 0.5 })] }, 3],
    ['a cut between followers', { links: [cutLink('n2', 'n3')] }, 4],
    ['a majority without the leader', { links: [cutLink('n1', 'n2'), cutLink('n1', 'n3')] }, null],
    ['a follower that knows no leader', reporting({ leader: null }), 3],
    ['a higher term', reporting({ term: 3 }), null],
    ['two starting nodes', change(change(view, 'n2', starting), 'n3', starting), null],
    ['stopped time', { speed: 0 }, null],
    ['a transfer', { events: eventsOf([[1, 'n1', 'transferStarted'], killed]) }, null],
    ['no guarantees', { supports: ['messages'] }, null],
  ];
  for (const [name, differences, count] of cases) {
    const promise = count ? ` Writes go on: ${count} of 5 nodes are a majority.` : '';
    assert.equal(latest({ ...view, ...differences }), `You killed n5.${promise}`, name);
  }
});

test("a restarted node has caught up once it holds the first commit after its return, in the leader's term", () => {
  const events = eventsOf([
    [1, 'n1', 'entryCommitted', { index: 2 }],
    [2, 'n2', 'restarted'],
    [3, 'n2', 'becameFollower', { leader: 'n1' }],
    [4, 'n1', 'entryCommitted', { index: 3 }],
  ]);
  for (const [log, term, end] of [
    ['1|22', 2, ', and has caught up'],
    ['1|2', 2, ''],
    ['1|11', 2, ''],
    ['1|22', 3, ''],
  ] as const) {
    const nodes = [nodeWith(1, '1222|', { role: 'leader', term }), nodeWith(2, log)];
    assert.equal(
      latest(viewOf(nodes, { events })),
      `You restarted n2. n2 follows n1 in term 2${end}.`,
    );
  }
});

test('an effect is listed under the action that explains it, which need not be the latest one', () => {
  const back: Happening = [5000, 'n2', 'restarted'];
  const cut = (to: string): Happening => [5000, null, 'linkChanged', { to }];
  const won: Happening = [5100, 'n2', 'becameLeader', { term: 3 }];
  const wonLine = `+100 ms ${wonText('n2', 3)}`;
  const installed = 'n2 installed a snapshot from the leader.';
  const cases: [Happening[], string][] = [
    [[back, won], `You restarted n2. / ${wonText('n2', 3)}`],
    [[back, [5100, 'n3', 'preVoteRefused']], 'You restarted n2.'],
    [
      [cut('n2'), won, [5200, 'n1', 'becameLeader', { term: 4 }]],
      `You cut the link n1-n2. ${wonLine} / ${wonText('n1', 4)}`,
    ],
    [
      [cut('n2'), cut('n3'), won, [9000, 'n1', 'steppedDown']],
      `You cut n1 off from n2 and n3. ${wonLine} +4.0 s n1 stepped down, because it heard no majority.`,
    ],
    [
      [leaderKilled, won, [5200, 'n2', 'snapshotInstalled']],
      `${leaderKilledText} ${wonLine} +200 ms ${installed}`,
    ],
    [
      [
        back,
        [5100, 'n2', 'snapshotTaken'],
        [5100, 'n3', 'snapshotTaken'],
        [5200, 'n2', 'snapshotInstalled'],
      ],
      `You restarted n2. +200 ms ${installed} / n2 and n3 took snapshots.`,
    ],
    [
      [[5000, 'n2', 'resumed'], won, [5200, 'n2', 'becameFollower', { leader: 'n1' }]],
      `You resumed n2. ${wonLine}`,
    ],
  ];
  for (const [happenings, story] of cases) assert.equal(storyOf(happenings), story);
});

test('a summary agrees in number with its nodes and votes, and keeps actions apart before the first election', () => {
  const alone = {
    reason: { type: 'majority', granted: ['n1'], refused: [], silent: [], needed: 1 },
  };
  const returns = ['n2', 'n3'].flatMap((id): Happening[] => [
    [2, id, 'restarted'],
    [2, id, 'becameFollower', { leader: 'n1' }],
  ]);
  const cases: [number, Happening[], RegExp][] = [
    [1, [[1, 'n1', 'becameLeader', alone]], /^n1 won term 2 with its own vote\.$/],
    [
      2,
      [
        [1, 'n1', 'restarted'],
        [1, 'n2', 'restarted'],
      ],
      /^You restarted n1 and n2\.$/,
    ],
    [
      2,
      [
        [1, 'n1', 'restarted'],
        [900, 'n2', 'restarted'],
      ],
      /^You restarted n2\.$/,
    ],
    [
      3,
      [[1, 'n1', 'entryCommitted'], ...returns],
      / n2 and n3 follow n1 in term 2, and have caught up\.$/,
    ],
  ];
  for (const [nodes, happenings, pattern] of cases)
    assert.match(latest({ ...healthy(nodes), events: eventsOf(happenings) }), pattern);
});
