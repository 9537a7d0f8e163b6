import { test } from 'node:test';
import { checkTypes } from './run-check.ts';

test('the source type-checks', () => checkTypes('test/product/style/tsconfig.source.json'));

test("the I/O-free core and simulators type-check without Node's types", () =>
  checkTypes('test/product/style/tsconfig.pure.json'));

test('the cluster and lab web pages type-check with browser types', async () => {
  await checkTypes('src/screens/web/page');
  await checkTypes('src/lab/page/browser');
});
