/**
 * Bundles the type declarations of the package's exports into a few files next to the code. Run by
 * tools/declarations.mjs, after the compiler and the bundler.
 */

import { readFileSync, writeFileSync } from 'node:fs';
import { rollup } from 'rollup';
import { dts } from 'rollup-plugin-dts';
import { exportedModules } from '../exports.mjs';

/**
 * Matches a file header comment that bundling has orphaned, which shows as one doc comment directly
 * followed by another.
 */
const orphanedComments = /\/\*\*(?:(?!\*\/)[\s\S])*\*\/\n+(?=\/\*\*)/g;

/** Returns the header comment of a file in src, which describes the module to its users. */
function openingCommentOf(name) {
  return /^\/\*\*[\s\S]*?\*\/\n/.exec(readFileSync(`src/programs/${name}.ts`, 'utf8'))?.[0] ?? '';
}

/**
 * Rewrites the export list, because the bundler exports a class as a value even if only its type is
 * exported.
 */
function exportTypesAsTypes(code, values) {
  return code.replace(/^export \{ (.*) \};$/m, (_, names) => {
    const all = names.split(', ');
    const others = all.filter((name) => values.includes(name.split(' as ').at(-1)));
    const types = all.filter((name) => !others.includes(name));
    return `export { ${others.join(', ')} };\nexport type { ${types.join(', ')} };`;
  });
}

/** Bundles the declarations of the named entry points together with everything that they import. */
async function join(names, extension) {
  const bundle = await rollup({
    input: Object.fromEntries(names.map((name) => [name, `dist/src/programs/${name}.d.ts`])),
    external: /^(node:|ioredis$|vscode-jsonrpc)/,
    onwarn: () => {},
    plugins: [dts()],
  });
  const { output } = await bundle.generate({
    entryFileNames: `[name].${extension}`,
    chunkFileNames: `chunks/[name]-[hash].${extension}`,
  });
  return output;
}

async function write({ fileName, name, isEntry, code: joined }, codeExtension) {
  let code = joined.replace(orphanedComments, '');
  if (isEntry) {
    const values = Object.keys(await import(`../../dist/app/${name}.${codeExtension}`));
    code = `${openingCommentOf(name)}\n${exportTypesAsTypes(code, values)}`;
  }
  // Ignore these imports' errors, so that the types become `any` if the user's project lacks
  // ioredis or @types/node.
  code = code.replace(/^import .* from '(ioredis|node:.*)';$/gm, '// @ts-ignore: optional\n$&');
  writeFileSync(`dist/app/${fileName}`, code);
}

for (const file of await join(['library/index'], 'd.cts')) await write(file, 'cjs');
for (const file of await join(exportedModules, 'd.ts')) await write(file, 'js');
