/** Tests the lab's HTML documents without a browser. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { gzipSync } from 'node:zlib';
import { is } from 'valibot';
import {
  challengesDocument,
  failureDocument,
  isChallengesDocument,
  labTraceSchema,
  traceOfFailureDocument,
} from '../../../src/lab/page/index.ts';
import { playbackOfTable, valueTableOf } from '../../../src/lab/page/playback.ts';
import { hostile } from '../../helpers/hostile-text.ts';
import { sendAppend, setAt } from '../harness/short-steps.ts';
import { lostWriteFailure, stalledFailure } from './lab-failures.ts';

/** The size limit for the lab's page after gzip. */
const labPageBytesMax = 205_000;
/** The most bytes that fault-free periods with thousands of node inputs may add to the HTML file that replays a failure. */
const longCalmBytesMax = 150_000;

test("the lab's page stays within its gzipped size limit, and includes the licenses of bundled packages", () => {
  const html = failureDocument(lostWriteFailure(), '');
  const bytes = gzipSync(html).length;
  assert.ok(bytes < labPageBytesMax, `${bytes} bytes`);
  for (const name of ['leto-cluster', 'react', 'react-dom', 'scheduler'])
    assert.match(html, new RegExp(`^${name} \\d\\S+\\n\\n.*(MIT|Copyright)`, 'm'), name);
});

test('the HTML report of a very long failed lab run is less than 150 kB larger than that of a short one', () => {
  const long = stalledFailure();
  assert.ok(long.records.flatMap(({ turns }) => turns).length > 2000);
  const added = failureDocument(long, '').length - failureDocument(lostWriteFailure(), '').length;
  assert.ok(added < longCalmBytesMax, `${added}`);
});

test('a failed lab run is unchanged by encoding it for the HTML report and decoding it again', () => {
  const playback = {
    title: hostile,
    failure: lostWriteFailure(),
    context: {},
    stderr: [[hostile]],
  };
  assert.deepEqual(playbackOfTable(JSON.parse(valueTableOf(playback))), playback);
});

test('a failed lab run can be loaded from its HTML report even if a written value contains script tags', () => {
  const failure = lostWriteFailure();
  const value = '</script><script type="application/json" id="trace">{}';
  const steps = [...failure.trace.steps, { type: 'set', node: 'n1', key: 'x', value } as const];
  const trace = { ...failure.trace, steps };
  const html = failureDocument({ ...failure, trace }, `</title>${value}`);
  assert.deepEqual(traceOfFailureDocument(html), trace);
  assert.equal(html.match(/<\/script>/g)?.length, 3);
});

test('loading a failed lab run from an unrelated or damaged HTML file returns null', () => {
  const html = failureDocument(lostWriteFailure(), '');
  const cut = html.slice(0, html.indexOf('"steps":['));
  const changes = [html.replace('"nodes":3', '"nodes":1e9'), html.replace('"timeout"', '"eval"')];
  for (const text of ['', '<p>notes</p>', cut, ...changes])
    assert.equal(traceOfFailureDocument(text), null);
});

test('a scenario may have 1 to 9 nodes, 10,000 steps and 200 writes in a step', () => {
  const isValid = (change: object) =>
    is(labTraceSchema, { nodes: 1, seed: 0, steps: [], ...change });
  const burst = (count: number) => ({ steps: [{ ...setAt('n9', ''), count }] });
  const long = (length: number) => ({
    steps: Array(length).fill(sendAppend('n1', 'n2', { entriesMax: 0 })),
  });
  assert.ok([{ nodes: 9 }, burst(1), burst(200), long(10_000)].every(isValid));
  assert.ok(
    ![{ nodes: 0 }, { nodes: 10 }, { seed: -1 }, burst(0), burst(201), long(10_001)].some(isValid),
  );
});

test('the challenges page is recognized by its title together with the name of its maker', () => {
  const pages = [
    challengesDocument().html,
    failureDocument(lostWriteFailure(), ''),
    '<title>Break a rule</title>',
  ];
  assert.deepEqual(pages.map(isChallengesDocument), [true, false, false]);
});
