/**
 * Loads the source with the TypeScript compiler. The public API report reads its types from the source, because the
 * declarations in dist may be stale.
 */

import { dirname, join } from 'node:path';
import ts from 'typescript';
import { root } from '../style/source-files.ts';

const options: ts.CompilerOptions = {
  strict: true,
  exactOptionalPropertyTypes: true,
  noUncheckedIndexedAccess: true,
  target: ts.ScriptTarget.ES2022,
  module: ts.ModuleKind.ESNext,
  lib: ['lib.es2023.d.ts', 'lib.esnext.disposable.d.ts'],
  types: [],
  declaration: true,
  stripInternal: true,
  removeComments: true,
  noCheck: true,
};

/**
 * Returns a program of the given files (relative to the root) and everything they import. Packages are not loaded,
 * which saves seconds, so their types are `any`.
 */
export function programOf(files: readonly string[]) {
  const host = ts.createCompilerHost(options);
  host.jsDocParsingMode = ts.JSDocParsingMode.ParseNone;
  host.resolveModuleNameLiterals = (names, importer) =>
    names.map(({ text }) => {
      const resolvedFileName = join(dirname(importer), text);
      const isOwn = text.startsWith('.') && host.fileExists(resolvedFileName);
      return { resolvedModule: isOwn ? { resolvedFileName, extension: '.ts' } : undefined };
    });
  const paths = files.map((file) => join(root, file));
  return ts.createProgram(paths, options, host);
}

/** Returns what a file of the program exports. */
export function exportsOf(program: ts.Program, file: string): ts.Symbol[] {
  const checker = program.getTypeChecker();
  const source = program.getSourceFile(join(root, file));
  const module = source && checker.getSymbolAtLocation(source);
  if (!module) throw new Error(`${file} is no module`);
  return checker.getExportsOfModule(module);
}

/** Returns the declared symbol behind an exported one. */
export function targetOf(checker: ts.TypeChecker, symbol: ts.Symbol): ts.Symbol {
  return symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol;
}

/** True for a symbol of `export type`, even if it names a class. */
export function isTypeOnly(symbol: ts.Symbol): boolean {
  return symbol.declarations?.some(ts.isTypeOnlyExportDeclaration) ?? false;
}

/** Returns the members of a union, or the type itself. */
export function variantsOf(type: ts.Type): readonly ts.Type[] {
  return type.isUnion() ? type.types : [type];
}

/** True for objects, arrays and functions; false for a primitive, even with a brand such as that of `Term`. */
export function isObject(type: ts.Type): boolean {
  if (type.isIntersection()) return type.types.every(isObject);
  return (type.flags & ts.TypeFlags.Object) !== 0;
}
