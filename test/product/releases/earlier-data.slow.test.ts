/** What the builds before the latest release have stored opens whole, and their logs replay. */

import { latestRelease } from './format-fixtures.js';
import { testDataFixtures } from './open-fixtures.js';
import { logsByCommit, testReplay } from './replay-logs.js';

testDataFixtures((commit) => commit !== latestRelease);

for (const commit of logsByCommit.keys()) if (commit !== latestRelease) testReplay(commit);
