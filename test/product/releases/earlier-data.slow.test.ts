/** The data of builds before the latest release loads completely, and their logs replay. */

import { latestRelease } from './format-fixtures.ts';
import { testDataFixtures } from './open-fixtures.ts';
import { logsByCommit, testReplay } from './replay-logs.ts';

testDataFixtures((commit) => commit !== latestRelease);

for (const commit of logsByCommit.keys()) if (commit !== latestRelease) testReplay(commit);
