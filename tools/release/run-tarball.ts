/** Runs `npm run tool -- tarball`, which packs and checks the release without publishing it. */

import { runTool } from './commands.js';
import { packAndCheck } from './tarball.js';

await runTool(() => process.stdout.write(`${packAndCheck()} works.\n`));
