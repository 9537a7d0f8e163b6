/** Generates the part of the public API report that lists the package's exports and their declarations. */

import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { type Plugin, rollup } from 'rollup';
import { dts } from 'rollup-plugin-dts';
import ts from 'typescript';
import { root } from '../style/source-files.ts';
import { exportsOf, isTypeOnly, targetOf } from './surface-source.ts';

const manifest: { exports: Record<string, string | { types: string }> } = JSON.parse(
  readFileSync(join(root, 'package.json'), 'utf8'),
);

/** The source file of each entry point, by the name that users import. */
export const entryPoints: ReadonlyMap<string, string> = new Map(
  Object.entries(manifest.exports).flatMap(([path, entry]) => {
    if (typeof entry === 'string') return [];
    const file = entry.types.replace(/^\.\/dist\/app\/(.*)\.d\.c?ts$/, 'src/programs/$1.ts');
    return [[`leto-cluster${path.slice(1)}`, file] as const];
  }),
);

/** Returns lines such as `leto-cluster exports startCluster` and `leto-cluster exports type Status`. */
export function exportLines(program: ts.Program): string[] {
  const checker = program.getTypeChecker();
  return [...entryPoints].flatMap(([entry, file]) =>
    exportsOf(program, file)
      .flatMap((symbol) => {
        const { flags } = targetOf(checker, symbol);
        return [
          ...(flags & ts.SymbolFlags.Value && !isTypeOnly(symbol) ? [symbol.name] : []),
          ...(flags & ts.SymbolFlags.Type ? [`type ${symbol.name}`] : []),
        ];
      })
      .sort()
      .map((name) => `${entry} exports ${name}`),
  );
}

/** Returns the declarations of all entry points as one module, in the order of their names. */
export async function declarationsOf(program: ts.Program): Promise<string> {
  const input = join(root, 'all.d.ts');
  const code = [...entryPoints.values()].map((file) => `export * from './${file}';`);
  const bundle = await rollup({
    input,
    external: (id) => /^[^./]/.test(id),
    onwarn: ({ code, message }) => {
      if (code === 'NAMESPACE_CONFLICT') throw new Error(message);
    },
    plugins: [emitFrom(program, input, code.join('\n')), dts()],
  });
  const { output } = await bundle.generate({});
  const values = exportLines(program).flatMap((line) => line.match(/(?<=exports )\w+$/) ?? []);
  return inOrder(output[0].code, values);
}

/** Gives the bundler the declarations of each source file that it asks for. */
function emitFrom(program: ts.Program, input: string, inputCode: string): Plugin {
  return {
    name: 'emit',
    resolveId: (id, importer) =>
      importer ? join(dirname(importer), id.replace(/\.[jt]s$/, '.d.ts')) : id,
    load: (id) => {
      if (id === input) return inputCode;
      const source = program.getSourceFile(id.replace(/\.d\.ts$/, '.ts'));
      if (!source) throw new Error(`${id} has no source`);
      let code = '';
      program.emit(source, (_, text) => (code = text), undefined, true);
      return code;
    },
  };
}

/**
 * Sorts declarations and exports, so that moving code does not change the report. Exports that are not in `values` do
 * not exist at run time, and are marked with `type`.
 */
function inOrder(code: string, values: readonly string[]): string {
  const file = ts.createSourceFile('all.d.ts', code, ts.ScriptTarget.ES2022, true);
  const exported = file.statements.filter(ts.isExportDeclaration).flatMap(({ exportClause }) => {
    const elements = exportClause && ts.isNamedExports(exportClause) ? exportClause.elements : [];
    return elements.map((element) => {
      const kind = values.includes(element.name.text) ? '' : 'type ';
      return `    ${kind}${element.getText().replace(/^type /, '')},\n`;
    });
  });
  const keyOf = (text: string) =>
    text.replace(/^import /, '!').replace(/^(declare )?(abstract )?\w+ (\w+).*/s, '$3');
  const declarations = file.statements
    .filter((statement) => !ts.isExportDeclaration(statement))
    .map((statement) => statement.getText().replaceAll('\r', ''))
    .sort((a, b) => Number(keyOf(a) > keyOf(b)) - Number(keyOf(a) < keyOf(b)));
  return `${declarations.join('\n')}\nexport {\n${exported.sort().join('')}};\n`;
}
