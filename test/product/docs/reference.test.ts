import { test } from 'node:test';
import { referencePages } from '../../../tools/reference/pages.js';
import { acceptWith, assertGolden } from '../../helpers/golden.js';
import { readDocument } from './documents.js';

test('the generated reference pages are up to date with the code', async () => {
  for (const [file, text] of await referencePages()) {
    assertGolden(text, readDocument(file), `${file} is out of date. ${acceptWith('npm run docs')}`);
  }
});
