/** Tests the lab's HTML documents without a browser. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { gzipSync } from 'node:zlib';
import { failureDocument, traceOfFailureDocument } from '../../../src/lab/page/index.js';
import { playbackOfTable, valueTableOf } from '../../../src/lab/page/playback.js';
import { hostile } from '../../helpers/hostile-text.js';
import { lostWriteFailure, stalledFailure } from './lab-failures.js';

/** The size limit for the lab's page after gzip. */
const labPageBytesMax = 195_000;
/** The most bytes that fault-free periods with thousands of node inputs may add to the HTML file that replays a failure. */
const longCalmBytesMax = 150_000;

test("the lab's page stays within its gzipped size limit, and includes the licenses of bundled packages", () => {
  const html = failureDocument(lostWriteFailure(), '');
  const bytes = gzipSync(html).length;
  assert.ok(bytes < labPageBytesMax, `${bytes} bytes`);
  for (const name of ['leto-cluster', 'react', 'react-dom', 'scheduler'])
    assert.match(html, new RegExp(`^${name} \\d\\S+\\n\\n.*(MIT|Copyright)`, 'm'), name);
});

test('a very long failing run adds less than 150 kB to the HTML file that replays it', () => {
  const long = stalledFailure();
  assert.ok(long.records.flatMap(({ turns }) => turns).length > 2000);
  const added = failureDocument(long, '').length - failureDocument(lostWriteFailure(), '').length;
  assert.ok(added < longCalmBytesMax, `${added}`);
});

test('a failure is unchanged after it is encoded for embedding in the page and decoded again', () => {
  const playback = { title: hostile, failure: lostWriteFailure(), stderr: [[hostile]] };
  assert.deepEqual(playbackOfTable(JSON.parse(valueTableOf(playback))), playback);
});

test('the steps of a failure can be read back from its HTML file even if their values contain script tags', () => {
  const failure = lostWriteFailure();
  const value = '</script><script type="application/json" id="trace">{}';
  const steps = [...failure.trace.steps, { type: 'set', node: 'n1', key: 'x', value } as const];
  const trace = { ...failure.trace, steps };
  const html = failureDocument({ ...failure, trace }, `</title>${value}`);
  assert.deepEqual(traceOfFailureDocument(html), trace);
  assert.equal(html.match(/<\/script>/g)?.length, 3);
});

test('an unrelated or damaged HTML file is not loaded as a saved failure', () => {
  const html = failureDocument(lostWriteFailure(), '');
  const cut = html.slice(0, html.indexOf('"steps":['));
  const changes = [html.replace('"nodes":3', '"nodes":1e9'), html.replace('"timeout"', '"eval"')];
  for (const text of ['', '<p>notes</p>', cut, ...changes])
    assert.equal(traceOfFailureDocument(text), null);
});
