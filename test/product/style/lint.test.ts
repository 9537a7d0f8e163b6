import { test } from 'node:test';
import { runCheck } from './run-check.ts';

test('all code is formatted and passes the linter', () =>
  runCheck(
    'node_modules/@biomejs/biome/bin/biome',
    'check',
    '--error-on-warnings',
    '--colors=off',
  ));
