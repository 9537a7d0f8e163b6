/**
 * Reads the exports of package.json. To export another file of src/programs, add it there, as in
 * `"./raft": { "types": "./dist/app/library/raft.d.ts", "default": "./dist/app/library/raft.js" }`.
 */

import { readFileSync } from 'node:fs';

const manifest = JSON.parse(readFileSync('package.json', 'utf8'));

/**
 * The files of src/programs that are exported as ES modules, such as `library/raft`. The main entry
 * point, with `startCluster`, is bundled separately as CommonJS.
 */
export const exportedModules = Object.values(manifest.exports).flatMap(
  (entry) => /^\.\/dist\/app\/(.+)\.js$/.exec(entry.default)?.[1] ?? [],
);
