import assert from 'node:assert/strict';
import { test } from 'node:test';
import { armedFaultTexts, type ClusterView } from '../../../src/core/control/index.ts';
import { clockText } from '../../../src/core/control/view/clock-text.ts';
import { nodeId } from '../../../src/core/raft/index.ts';
import { clusterView, faultyLinksAfter } from './fixtures.ts';

const groups = [['n1', 'n2'], ['n3']];
const view: ClusterView = {
  ...clusterView(),
  links: faultyLinksAfter(clusterView(), { type: 'partition', groups }),
  faults: {
    disks: [{ node: nodeId('n2'), type: 'lying' }],
    alignArmed: true,
    recording: { file: '/run.jsonl', startedAtMs: 1000 },
  },
};

test('armedFaultTexts summarizes each active fault, counting both directions of a link as one', () => {
  assert.deepEqual(armedFaultTexts(clusterView(), 0), []);
  assert.deepEqual(armedFaultTexts(view, 218_000), [
    ...['2 links cut', 'disk n2 lying', 'votes will split', 'REC 3:37'],
  ]);
  const slow = { type: 'link', from: 'n1', to: 'n2', oneWay: true, drop: 0.5, delayMs: 9 } as const;
  const links = faultyLinksAfter(clusterView(), { ...slow, jitterMs: 0 });
  assert.deepEqual(armedFaultTexts({ ...clusterView(), links }, 0), [
    '1 link lossy',
    '1 link slow',
  ]);
});

test('a duration is shown in whole seconds, with hours only if there are any', () => {
  assert.deepEqual([-1, 59_999, 60_000, 3_599_999, 3_723_000].map(clockText), [
    '0:00',
    '0:59',
    '1:00',
    '59:59',
    '1:02:03',
  ]);
});
