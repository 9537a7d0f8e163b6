/** The data of builds before the latest release loads completely, and their logs replay. */

import { latestRelease } from './format-fixtures.js';
import { testDataFixtures } from './open-fixtures.js';
import { logsByCommit, testReplay } from './replay-logs.js';

testDataFixtures((commit) => commit !== latestRelease);

for (const commit of logsByCommit.keys()) if (commit !== latestRelease) testReplay(commit);
