/**
 * What package.json exports. To export one more file of src/programs, name it there, as in `"./raft": { "types":
 * "./dist/app/library/raft.d.ts", "default": "./dist/app/library/raft.js" }`.
 */

import { readFileSync } from 'node:fs';

const manifest = JSON.parse(readFileSync('package.json', 'utf8'));

/** The files of src/programs that are exported as modules, such as `library/raft`. `startCluster` has a form of its own. */
export const exportedModules = Object.values(manifest.exports).flatMap(
  (entry) => /^\.\/dist\/app\/(.+)\.js$/.exec(entry.default)?.[1] ?? [],
);
