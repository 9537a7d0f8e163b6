/**
 * Tests that whatever a field of a recording holds, the recording is either rejected with a message
 * or shown as inert text.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type ClusterView, toStatus } from '../../../src/core/control/index.ts';
import type { Recording } from '../../../src/engines/recording/index.ts';
import { reportPage, summarize } from '../../../src/screens/report/index.ts';
import { paintPlain } from '../../../src/screens/tui/terminal/paint.ts';
import { assertNoControls, hostile } from '../../helpers/hostile-text.ts';
import { Program } from '../../helpers/program.ts';
import { show } from '../../screens/tui/harness.ts';
import { fileWith } from './fixtures.ts';
import { hostileRecording, sampleOf, textWith, tryOpen } from './hostile.ts';

const marked = hostileRecording();

function assertInertReport(recording: Recording): string {
  const page = reportPage(summarize(recording));
  assertNoControls(page);
  assert.doesNotMatch(page, /<img/);
  return page;
}

/**
 * Renders `view` in the terminal UI after pressing `keys`, on a screen large enough for all the panels that they open.
 * Unless key 5 opens the full event list, the events are summarised.
 */
async function screenOf(view: ClusterView, keys = '346'): Promise<string> {
  const shown = await show(view, { columns: 160, rows: 50 }, paintPlain, { keys: [...keys] });
  const screen = shown.screen();
  shown.close();
  assert.match(screen, /q quit$/);
  assertNoControls(screen);
  return screen;
}

test('HTML and control characters in any field of a recording are escaped in the report and the terminal UI', async () => {
  const recording = tryOpen(marked);
  assert.ok(recording);
  assert.match(assertInertReport(recording), /MARK/);
  const screens: string[] = [];
  for (const { view } of recording.moments())
    screens.push(await screenOf(view), await screenOf(view, '5+'));
  assert.match(screens.join(), /MARK/);
});

test('replaying a recording as JSON escapes its control characters without losing any text', async (t) => {
  const program = Program.create(t);
  const file = fileWith(t, marked);
  const { stdout } = await program.run('replay', file, '--json');
  assertNoControls(stdout);
  for (const line of stdout.trimEnd().split('\n')) {
    assert.ok(JSON.parse(line).text.startsWith(hostile));
  }
  assertNoControls((await program.run('replay', file, '--json', '--at', '1s')).stdout);
});

const wrongValues = [undefined, null, hostile, -1, 2 ** 53 - 1, 1e308, [[]], { toString: 0 }];

for (const release of ['7d4de23', 'eeee35a']) {
  test(`the report generator and terminal UI survive an invalid value in any field of a recorded run (release ${release})`, async () => {
    const { lines, places } = sampleOf(release);
    const failures: string[] = [];
    for (const [place, at] of places) {
      // Keep only the lines that are needed: the header, the initial cluster state, and everything up to the first line
      // that has this field.
      const needed = lines.slice(0, Math.max(2, at + 1));
      for (const wrong of wrongValues) {
        try {
          const recording = tryOpen(
            textWith(needed, (value, own) => (own === place ? wrong : value)),
          );
          if (!recording) continue;
          assertInertReport(recording);
          const view = recording.viewAt(recording.durationMs);
          JSON.stringify(toStatus(view, recording.clockMsAt(recording.durationMs)));
          // Rendering is slow, so do it only for missing fields, which are the likeliest to break
          // it.
          if (wrong === undefined) await screenOf(view);
        } catch (error) {
          failures.push(`${place} = ${JSON.stringify(wrong)}: ${String(error).slice(0, 200)}`);
        }
      }
    }
    assert.deepEqual(failures, []);
  });
}
