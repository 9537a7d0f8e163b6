/** Replays every transcript of this folder, and compares it with what the nodes do now. */

import assert from 'node:assert/strict';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { test } from 'node:test';
import { acceptWith, assertGolden } from '../../helpers/golden.ts';
import { replay } from './transcript.ts';

const folder = new URL('./', import.meta.url);
const names = readdirSync(folder).filter((name) => name.endsWith('.txt'));

test('test/core/scenarios contains at least 20 scenario transcripts to replay', () => {
  assert.ok(names.length >= 20, `found ${names.length}`);
});

for (const name of names) {
  const file = new URL(name, folder);
  const transcript = readFileSync(file, 'utf8');
  const [title = ''] = transcript.split('\n');

  test(`${name}: ${title.replace(/^# /, '')}`, () => {
    const played = replay(transcript);
    if (played === transcript) return;
    if (process.env.UPDATE_SCENARIOS === '1') writeFileSync(file, played);
    else assertGolden(played, transcript, acceptWith('UPDATE_SCENARIOS=1 npm test -- scenarios'));
  });
}
