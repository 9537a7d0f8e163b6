/** Compares screens with the files in test/screens/tui/goldens. */

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { acceptWith, assertGolden } from '../../helpers/golden.ts';

const isUpdating = process.env.UPDATE_GOLDENS === '1';

const folder = new URL('goldens/', import.meta.url);

/** Asserts that `screen` equals the golden file with the given name. */
export function checkGolden(name: string, screen: string): void {
  const file = new URL(`${name}.txt`, folder);
  const golden = existsSync(file) ? readFileSync(file, 'utf8') : '';
  if (golden === `${screen}\n`) return;
  const advice = `The screen differs from goldens/${name}.txt. ${acceptWith('UPDATE_GOLDENS=1 npm test -- tui')}`;
  if (isUpdating) writeFileSync(file, `${screen}\n`);
  else assertGolden(`${screen}\n`, golden, advice);
}
