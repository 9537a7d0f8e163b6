/**
 * Converts the raw V8 coverage files in a folder into reports per TypeScript file, and then deletes
 * them. Run by `npm test -- --coverage`.
 */

import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { mergeProcessCovs } from '@bcoe/v8-coverage';
import { CoverageReport } from 'monocart-coverage-reports';

const [rawFolder] = process.argv.slice(2);
const built = pathToFileURL('dist/').href;

/** Returns the counts for our own code. A process that was killed may have written half a file. */
function countsIn(name) {
  try {
    const { result } = JSON.parse(readFileSync(join(rawFolder, name), 'utf8'));
    return { result: result.filter(({ url }) => url.startsWith(built) && /\.c?js$/.test(url)) };
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    return { result: [] };
  }
}

// Merge the files here. CoverageReport could read them itself, but it would decode every source map
// again for each thread.
const { result: scripts } = readdirSync(rawFolder).reduce(
  (sum, name) => mergeProcessCovs([sum, countsIn(name)]),
  { result: [] },
);
const isSource = (path) => /^(src|test)\//.test(path);
const report = new CoverageReport({
  name: 'leto-cluster',
  outputDir: 'coverage',
  clean: false,
  logging: 'error',
  reports: ['v8', 'lcovonly'],
  sourceFilter: isSource,
});
await report.add(
  scripts.map((script) => ({ ...script, source: readFileSync(new URL(script.url), 'utf8') })),
);
const { files } = await report.generate();
rmSync(rawFolder, { recursive: true });

for (const folder of ['src/', 'test/']) {
  const inFolder = files.filter(({ sourcePath }) => sourcePath.startsWith(folder));
  const shares = ['statements', 'branches', 'functions'].map((kind) => {
    const sum = (field) => inFolder.reduce((count, { summary }) => count + summary[kind][field], 0);
    return `${((100 * sum('covered')) / (sum('total') || 1)).toFixed(1)} % of ${kind}`;
  });
  process.stdout.write(`${folder} (${inFolder.length} files loaded): ${shares.join(', ')}\n`);
}
process.stdout.write(
  'The coverage of each file is in coverage/index.html and coverage/lcov.info.\n',
);
