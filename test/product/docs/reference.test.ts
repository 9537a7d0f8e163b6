import assert from 'node:assert/strict';
import { test } from 'node:test';
import { referencePages } from '../../../tools/reference/pages.js';
import { readDocument } from './documents.js';

test('the generated reference pages say what the code says', async () => {
  for (const [file, text] of await referencePages()) {
    assert.equal(readDocument(file), text, `${file} is out of date: run "npm run docs"`);
  }
});
