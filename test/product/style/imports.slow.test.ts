/**
 * The checks that follow imports through the whole project. They need the packages in
 * test/package.json.
 */

import { test } from 'node:test';
import { checkTypes, runCheck } from './run-check.ts';

test('the tests and the tools type-check', () => checkTypes('test'));

test('every import follows the layer rules in layers.mjs', () =>
  runCheck(
    'test/node_modules/dependency-cruiser/bin/dependency-cruiser.mjs',
    ...['--config', 'test/product/style/layers.mjs', 'src', 'test', 'bin'],
  ));

test('no file, export or package is unused', () =>
  runCheck(
    'test/node_modules/knip/bin/knip.js',
    '--config',
    'test/product/style/knip.json',
    '--no-progress',
  ));
