import { test } from 'node:test';
import { checkTypes } from './run-check.js';

test('the source type-checks', () => checkTypes('test/style/tsconfig.source.json'));

test('the pure folders type-check without the types of Node', () =>
  checkTypes('test/style/tsconfig.pure.json'));

test('the page type-checks with the types of a browser', () => checkTypes('src/web/page'));
