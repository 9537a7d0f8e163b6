import { test } from 'node:test';
import { referencePages } from '../../../tools/reference/pages.ts';
import { acceptWith, assertGolden } from '../../helpers/golden.ts';
import { readDocument } from './documents.ts';

test('the generated reference pages are up to date with the code', async () => {
  for (const [file, text] of await referencePages()) {
    assertGolden(text, readDocument(file), `${file} is out of date. ${acceptWith('npm run docs')}`);
  }
});
