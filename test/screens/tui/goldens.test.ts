import assert from 'node:assert/strict';
import { test } from 'node:test';
import { stripVTControlCharacters } from 'node:util';
import type { ClusterView } from '../../../src/core/control/index.ts';
import { nodeId } from '../../../src/core/raft/index.ts';
import type { Size } from '../../../src/screens/tui/layout/layout.ts';
import { inAscii } from '../../../src/screens/tui/terminal/ascii.ts';
import { type Paint, paintFor, paintPlain } from '../../../src/screens/tui/terminal/paint.ts';
import { droppedHistory } from '../../core/control/example-history.ts';
import { checkScreen } from './check-screen.ts';
import { crash, deadLeader, election, healthy } from './fixtures.ts';
import { checkGolden } from './golden.ts';
import { show } from './harness.ts';
import { noteOf, partitioned, timerOf } from './panel-fixtures.ts';
import { until } from './until.ts';

const sizes: readonly Size[] = [
  { columns: 60, rows: 15 },
  { columns: 80, rows: 24 },
  { columns: 120, rows: 40 },
];

/** Time is stopped during an election, with a pending message and a pending timer. */
function stoppedElection(): ClusterView {
  const vote = noteOf('n1', 'n2', 'RequestVote', 'last 7 (term 1)');
  const message = { type: 'message', node: nodeId('n2'), number: 7, message: vote } as const;
  return { ...healthy(), speed: 0, notes: [vote], held: [message, timerOf('n3', 120)] };
}

/** A cluster in which log entry 12 was truncated from n1's log and replaced long ago. */
function withDrop(): ClusterView {
  const dropped = [droppedHistory(12, 'SET k v', '2026-01-02T03:04:05.000Z')];
  return { ...partitioned(), dropped };
}

interface Scenario {
  readonly name: string;
  readonly view: ClusterView;
  readonly keys: string;
  /** Text that appears on the screen once the keys have taken effect. */
  readonly seen: string;
}

const scenarios: readonly Scenario[] = [
  { name: 'healthy', view: healthy(), keys: '', seen: '▸n1' },
  { name: 'dead-leader', view: deadLeader(), keys: '', seen: '▸n1' },
  { name: 'election', view: election(), keys: 'j', seen: '▸n2' },
  { name: 'crash', view: crash(), keys: 'jj', seen: '▸n3' },
  { name: 'nine-nodes', view: healthy(9), keys: 'jjjj', seen: '▸n5' },
  { name: 'help', view: healthy(), keys: '?', seen: 'kill the selected' },
  { name: 'log', view: partitioned(), keys: '2', seen: '▶ Logs' },
  { name: 'log-zoomed', view: partitioned(), keys: '2+', seen: '▶ Logs' },
  { name: 'links', view: partitioned(), keys: '3', seen: '▶ Links' },
  { name: 'messages', view: stoppedElection(), keys: '4', seen: '▶ Messages' },
  { name: 'events', view: healthy(), keys: '/won', seen: 'events matching won' },
  { name: 'inspector', view: healthy(), keys: 'j6', seen: 'Inspector: n2' },
  { name: 'entry-history', view: withDrop(), keys: '\r', seen: 'was dropped' },
  { name: 'client', view: healthy(), keys: ':get a\r', seen: 'OK' },
];

/**
 * These scenarios are not drawn at the largest terminal size, where they would show nothing that the other golden files
 * do not.
 */
const onlySmall = ['dead-leader', 'log-zoomed', 'log', 'events', 'client', 'messages'];

async function screenOf(scenario: Scenario, size: Size, paint: Paint): Promise<string> {
  const keys = [...scenario.keys].map((key) => key.replace('\r', 'Enter'));
  const shown = await show(scenario.view, size, paint, { keys });
  await until(() => stripVTControlCharacters(shown.screen()).includes(scenario.seen), shown.screen);
  await shown.settled();
  const screen = shown.screen();
  shown.close();
  return screen;
}

for (const scenario of scenarios) {
  for (const size of onlySmall.includes(scenario.name) ? sizes.slice(0, -1) : sizes) {
    const title = `${scenario.name}-${size.columns}x${size.rows}`;

    test(`the screen ${title} fits the terminal and matches its golden file`, async () => {
      const screen = await screenOf(scenario, size, paintPlain);
      checkScreen(screen, size);
      checkGolden(title, screen);

      if (size.columns !== 60) return;
      // Colour must not change the text, except that background fills replace the brackets around
      // entries and the leader's bar.
      const coloured = await screenOf(scenario, size, paintFor(4, 'dark'));
      assert.notEqual(coloured, screen);
      const unfilled = (text: string) => text.replace(/[[\]━]/g, ' ').replace(/ +$/gm, '');
      assert.equal(unfilled(stripVTControlCharacters(coloured)), unfilled(screen));
    });
  }
}

test('the coloured screen healthy-80x24 matches its golden file', async () => {
  const coloured = await show(healthy(), { columns: 80, rows: 24 }, paintFor(8, 'dark'));
  checkGolden('healthy-80x24-colour', coloured.screen().replaceAll('\x1b', '␛'));
  coloured.close();
});

test('a terminal without colours gets plain text', () => {
  assert.equal(paintFor(1, 'dark'), paintPlain);
});

test('in ASCII mode the whole screen, including panel borders, contains only ASCII characters', async () => {
  const shown = await show(partitioned(), { columns: 80, rows: 24 }, inAscii(paintPlain));
  await shown.sees('SET k v');
  const screen = shown.screen();
  shown.close();
  assert.doesNotMatch(screen, /\P{ASCII}/u);
  checkGolden('partitioned-80x24-ascii', screen);
});
