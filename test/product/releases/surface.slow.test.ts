/**
 * The public surface: types, help texts, JSON fields, commands, routes and codes. The folder `surface` holds its report,
 * so that every change shows in review. To update it, run `UPDATE_SURFACE=1 npm test -- releases/surface`.
 */

import assert from 'node:assert/strict';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { root } from '../style/source-files.ts';
import { makeReport } from './surface-report.ts';

const folder = join(root, 'test/product/releases/surface');
const update = 'UPDATE_SURFACE=1 npm test -- releases/surface';

const files = await makeReport();

if (process.env.UPDATE_SURFACE) {
  for (const [file, text] of Object.entries(files)) writeFileSync(join(folder, file), text);
}

function read(file: string): string {
  return readFileSync(join(folder, file), 'utf8').replaceAll('\r', '');
}

/** Returns the lines that only one text has, marked as in a diff. */
function differences(before: string, now: string): string[] {
  const onlyIn = (text: string, other: string, mark: string) => {
    const rest = other.split('\n');
    return text.split('\n').flatMap((line) => {
      const at = rest.indexOf(line);
      if (at >= 0) rest.splice(at, 1);
      return at >= 0 ? [] : [`${mark} ${line}`];
    });
  };
  return [...onlyIn(before, now, '-'), ...onlyIn(now, before, '+')];
}

for (const [file, text] of Object.entries(files)) {
  test(`the public API report surface/${file} is up to date`, () => {
    const reported = existsSync(join(folder, file)) ? read(file) : '';
    if (reported === text) return;
    const advice = `The public surface has changed. If that is intended, run this and commit the report: ${update}`;
    assert.fail([advice, ...differences(reported, text)].join('\n'));
  });
}
