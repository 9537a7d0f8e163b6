import assert from 'node:assert/strict';
import { test } from 'node:test';
import { failureLines, raftWithout } from '../../../src/lab/harness/index.ts';
import { readDocument } from '../../product/docs/documents.ts';
import { caught } from './counted-nodes.ts';

const unwrapped = (text: string) => text.replace(/\s+/g, ' ').trim();

test('the sample failure in the lab guide matches the output of lab check', () => {
  const { failure } = caught(raftWithout['persistent-vote'], 'persistence', 1) ?? {};
  assert.ok(failure);
  const printed = failureLines(failure).join('\n');
  assert.ok(unwrapped(readDocument('docs/teaching/lab.md')).includes(unwrapped(printed)), printed);
});
