/**
 * Moves the code of a joined module into a function. V8 assumes that every variable and function at the top of a
 * module may be assigned again, unless it is `const`, and esbuild writes `var`. Within a function V8 sees that they
 * never change, so the optimized code holds their values (docs/decisions/0026-joined-modules.md).
 */

import { parseAst } from 'rollup/parseAst';

/** Returns the same module with its code in a function. It must not assign to its exports later. */
export function enclose(code) {
  // esbuild initializes a module late when a `require` loads it, and its exports would stay undefined.
  if (code.includes('__esm('))
    throw new Error('a module of a node is loaded by require; import it');
  const { body } = parseAst(code);
  const imports = body.filter(({ type }) => type === 'ImportDeclaration');
  const exports = body.filter(({ type }) => type === 'ExportNamedDeclaration');
  const textOf = ({ start, end }) => code.slice(start, end);
  const joined = namesIn(imports.filter(({ source }) => source.value.startsWith('.')));
  const imported = namesIn(imports);
  const own = namesIn(exports).filter((name) => !imported.includes(name));
  return [
    ...imports.map(textOf),
    `const { ${own} } = (function (${joined}) {`,
    without([...imports, ...exports], code),
    `return { ${own} };`,
    `})(${joined});`,
    ...exports.map(textOf),
  ].join('\n');
}

function namesIn(declarations) {
  return declarations.flatMap(({ specifiers }) => specifiers.map(({ local }) => local.name));
}

/** The statements are in the order of the code. */
function without(statements, code) {
  const ends = [0, ...statements.map(({ end }) => end)];
  return ends.map((end, at) => code.slice(end, statements[at]?.start)).join('');
}
