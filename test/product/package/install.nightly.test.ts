import { testInstalls } from './installs.ts';

testInstalls(null);
