/** Runs `npm run tool -- tarball`, which packs and checks the release without publishing it. */

import { runTool } from './commands.ts';
import { packAndCheck } from './tarball.ts';

await runTool(() => process.stdout.write(`${packAndCheck()} works.\n`));
