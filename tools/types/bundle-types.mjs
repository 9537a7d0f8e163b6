/**
 * Joins the declarations of what the package exports into few files beside the code. Run by
 * tools/declarations.mjs, after the compiler and the bundler.
 */

import { readFileSync, writeFileSync } from 'node:fs';
import { rollup } from 'rollup';
import { dts } from 'rollup-plugin-dts';
import { exportedModules } from '../exports.mjs';

/** A comment that opens a file and has lost it: another one follows. */
const lostComments = /\/\*\*(?:(?!\*\/)[\s\S])*\*\/\n+(?=\/\*\*)/g;

/** The comment that opens a file of src. It tells users what they import. */
function openingCommentOf(name) {
  return /^\/\*\*[\s\S]*?\*\/\n/.exec(readFileSync(`src/programs/${name}.ts`, 'utf8'))?.[0] ?? '';
}

/** The bundler exports a class as a value even where only its type is exported. */
function exportTypesAsTypes(code, values) {
  return code.replace(/^export \{ (.*) \};$/m, (_, names) => {
    const all = names.split(', ');
    const others = all.filter((name) => values.includes(name.split(' as ').at(-1)));
    const types = all.filter((name) => !others.includes(name));
    return `export { ${others.join(', ')} };\nexport type { ${types.join(', ')} };`;
  });
}

/** Joins the declarations of some files of src, and of all that they import, into one file each. */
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
  let code = joined.replace(lostComments, '');
  if (isEntry) {
    const values = Object.keys(await import(`../../dist/app/${name}.${codeExtension}`));
    code = `${openingCommentOf(name)}\n${exportTypesAsTypes(code, values)}`;
  }
  // Without ioredis or @types/node in the user's project, their types are `any`.
  code = code.replace(/^import .* from '(ioredis|node:.*)';$/gm, '// @ts-ignore: optional\n$&');
  writeFileSync(`dist/app/${fileName}`, code);
}

for (const file of await join(['library/index'], 'd.cts')) await write(file, 'cjs');
for (const file of await join(exportedModules, 'd.ts')) await write(file, 'js');
