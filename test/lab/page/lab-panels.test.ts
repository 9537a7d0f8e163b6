/** Tests what the panels of the lab's page say when they are first drawn. lab.slow.test.ts uses them in a browser. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isValidElement } from 'react';
import {
  challenges,
  type LabStep,
  playChallenge,
  stepsOfText,
} from '../../../src/lab/harness/index.ts';
import '../../helpers/load-tsx.ts';
import { deliver, elected, kill, sendAppend, setAt } from '../harness/short-steps.ts';
import { runScenario, slipping } from '../harness/slips.ts';

/** A variable hides these imports from the type check of the tests, which lacks the browser's types. */
const folder = '../../../src/lab/page/browser';
const { MovePanel } = await import(`${folder}/move-panel.tsx`);
const { AttemptVerdict } = await import(`${folder}/harm-banner.tsx`);

interface Props {
  readonly children?: unknown;
  readonly 'aria-disabled'?: boolean;
  readonly onClick?: () => void;
}

/** Returns the text of components without hooks, and clicks every button. It leaves out the disabled ones. */
function readAndClick(node: unknown): string {
  if (Array.isArray(node)) return node.map(readAndClick).join('');
  if (!isValidElement<Props>(node)) return String(node === 0 ? 0 : node || '');
  const { type, props } = node;
  if (typeof type === 'function') return readAndClick((type as (props: Props) => unknown)(props));
  props.onClick?.();
  const text = readAndClick(props.children);
  if (type === 'button') return props['aria-disabled'] ? '' : `[${text}]`;
  if (type === 'small') return `(${text})`;
  return type === 'li' || type === 'ol' ? `\n${text}` : text;
}

test('a player is offered the moves that each node and message allows, and each button takes its own step', () => {
  const { records } = runScenario([
    ...elected,
    setAt('n1', '1'),
    sendAppend('n1', 'n3'),
    setAt('n1', '2'),
    kill('n3'),
    slipping(deliver('n1', 'n2', 'AppendEntries', { position: 0 }), {
      reports: { electionTimerMs: 200 },
    }),
  ]);
  const taken: LabStep[] = [];
  const rows = readAndClick(MovePanel({ records, onTake: (step: LabStep) => taken.push(step) }))
    .trim()
    .split(/\n+/);
  assert.deepEqual(rows.slice(0, 7), [
    'n1 leader[Heartbeat][Write][Kill][Restart]',
    'n2 follower(times out in 200 ms)[Time out][Kill][Restart]',
    'n3 dead[Restart]Messages (newest first)[Let time run]',
    'n2 → n1 AppendEntriesReply (term 1, success, matchIndex 0)[Deliver][Drop](from step 7)',
    'n1 → n3 AppendEntries (term 1, SET x 2 after index 1)[Drop](from step 5)',
    'n1 → n2 AppendEntries (term 1, SET x 1 and SET x 2)[Deliver][One way][First entry][Drop](from step 5)',
    'n1 → n2 AppendEntries (term 1, SET x 1)[Deliver][One way][Drop](from step 3)',
  ]);
  const expected = stepsOfText(
    'h1-s1_x_3-k1-r1-t2-k2-r2-r3-cl-d21AR-x21AR-x13A-d12A-d12Ao-d12Ae1-x12A-d12Ap0',
  );
  assert.deepEqual(taken.slice(0, expected.length), expected);
});

test('a verdict appears in the very step that breaks a guarantee, and the winning one replaces an earlier one', () => {
  const challenge = challenges.find(({ name }) => name === 'persistent-vote');
  assert.ok(challenge);
  const twoLeaders = playChallenge(challenge, stepsOfText('t1-t3-d12V-r2-d32V'));
  assert.equal(AttemptVerdict({ attempt: twoLeaders, at: 4 }), null);
  assert.equal(
    AttemptVerdict({ attempt: twoLeaders, at: 5 }).props.title,
    'Election Safety is broken',
  );
  const attempt = playChallenge(challenge, stepsOfText(challenge.solution));
  const last = attempt.records.length - 1;
  assert.deepEqual(
    [last - 1, last].map((at) => AttemptVerdict({ attempt, at })?.props.harm),
    [undefined, attempt.win],
  );
});
