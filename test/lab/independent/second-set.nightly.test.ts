import { testSet } from './set-tests.ts';

await testSet('second');
