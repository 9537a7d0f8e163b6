/** The long sweep of generated pastes. read-table.test.ts has a sample of it. */

import { test } from 'node:test';
import { checkPastes } from './check-pastes.ts';

test('each of 20,000 generated pastes is read as it was meant, or refused', () => {
  checkPastes(20_000);
});
