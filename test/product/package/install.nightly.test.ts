import { testInstalls } from './installs.js';

testInstalls(null);
