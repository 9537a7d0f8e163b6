import { test } from 'node:test';
import { checkTypes } from './run-check.js';

test('the source type-checks', () => checkTypes('test/product/style/tsconfig.source.json'));

test('the pure folders type-check without the types of Node', () =>
  checkTypes('test/product/style/tsconfig.pure.json'));

test('both pages type-check with the types of a browser', async () => {
  await checkTypes('src/screens/web/page');
  await checkTypes('src/lab/page/browser');
});
