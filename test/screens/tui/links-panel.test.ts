import assert from 'node:assert/strict';
import { test } from 'node:test';
import { linksPanel } from '../../../src/screens/tui/panels/links-panel.ts';
import { change, healthy } from './fixtures.ts';
import {
  checkPanelGolden,
  cutLink,
  linesOf,
  linkOf,
  partitioned,
  rateOf,
  sceneOf,
  textOf,
} from './panel-fixtures.ts';

const rates = [
  rateOf('n1', 'n2', 22),
  rateOf('n2', 'n1', 22),
  rateOf('n2', 'n3', 1222),
  rateOf('n3', 'n2', 45_678),
];

const faults = [
  linkOf('n1', 'n2', { drop: 0.3, delayMs: 100, jitterMs: 50 }),
  linkOf('n2', 'n3', { delayMs: 100 }),
  linkOf('n3', 'n2', { drop: 0.015 }),
  cutLink('n3', 'n1'),
];

test('without faults, the links panel shows message rates and no fault descriptions', () => {
  checkPanelGolden('links-whole', linksPanel, sceneOf({ ...healthy(), rates }), 6);
});

test('the network links panel marks each fault in its node-to-node table, and describes the fault in a sentence', () => {
  const scene = sceneOf({ ...healthy(), rates, links: faults }, { focus: 'links' });
  checkPanelGolden('links-faults', linksPanel, scene, 11);
});

test('the link matrix of nine nodes leaves room to show faults', () => {
  checkPanelGolden('links-nine', linksPanel, sceneOf({ ...healthy(9), rates, links: faults }), 13);
});

test('the links panel counts a link that is cut in both directions as one fault', () => {
  checkPanelGolden('links-partitioned', linksPanel, sceneOf({ ...partitioned(), rates }), 11);
});

test('link fault descriptions that do not fit are replaced by an ellipsis', () => {
  const scene = sceneOf({ ...healthy(), rates, links: faults });
  const lines = textOf(linesOf(linksPanel, scene, 80, 7)).split('\n');
  assert.deepEqual(lines.slice(-2), [
    '  the link from n1 to n2 drops 30% of messages and adds 100 to 150 ms of delay',
    '  the link from n2 to n3 adds 100 ms of delay …',
  ]);
});

test('the network links panel shows no outgoing message rates for a paused node', () => {
  const view = change(healthy(), 'n2', { state: 'paused' });
  const [, , , row] = textOf(linesOf(linksPanel, sceneOf({ ...view, rates }), 80, 6)).split('\n');
  assert.match(row ?? '', /^ n2 ‖ +- +╲ +-$/);
});

test('before any message is sent, the link matrix shows "-" for each rate', () => {
  const [, , row] = textOf(linesOf(linksPanel, sceneOf(healthy()), 80, 6)).split('\n');
  assert.match(row ?? '', /^▸n1 ★ +╲ +- +-$/);
});

test('a single-node cluster shows a link matrix without links', () => {
  assert.match(textOf(linesOf(linksPanel, sceneOf(healthy(1)), 80, 6)), /▸n1 ★ +╲$/);
});
