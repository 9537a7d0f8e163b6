/**
 * Generates the part of the public API report that lists the fields of JSON outputs. They are read from the types of
 * the printed values, so a field is listed even if it is rarely present.
 */

import { basename } from 'node:path';
import ts from 'typescript';
import { isObject, variantsOf } from './surface-source.ts';

/**
 * The user-facing name of each output, by the file and function that print it. Outputs with the
 * same name have the same fields. When a function is moved or renamed, change its key and keep the
 * name.
 */
const outputNames: Readonly<Record<string, string>> = {
  'backup-verbs backup': 'backup',
  'backup-verbs restore': 'restore',
  'bench bench': 'bench',
  'check check': 'check',
  'check-verb labCheck': 'lab check',
  'cluster-verbs destroy': 'destroy',
  'cluster-verbs down': 'down',
  'cluster-verbs downAll': 'down',
  'cluster-verbs listClusters': 'ps',
  'cluster-verbs showEvents': 'events',
  'cluster-verbs showStatus': 'status',
  'exercise-verb printAnswers': 'exercise',
  'history toHistoryLine': 'check --history',
  'host-cluster showEvents': 'events',
  'http-answer statusAnswer': 'GET /status',
  'init-verb labInit': 'lab init',
  'init-verb labUpgrade': 'lab init --upgrade',
  'intent-verbs carryOut': 'verbs that act',
  'lesson listLessons': 'lesson list',
  'lesson eventPrinter': 'lesson',
  'log event': 'log of leto',
  'log observe': 'log of leto',
  'log-verbs showLog': 'log',
  'log-verbs showLines': 'logs',
  'move-data moveData': 'export and import',
  'replay-verb printEvents': 'events',
  'replay-verb printStatus': 'status',
  'stress stress': 'stress',
  'up-detached show': 'status',
  'send-verb show': 'send',
  'why-verb why': 'why <index>',
  'why-verb showDropped': 'why',
  'write-page writePage': 'report',
};

/** The files that write JSON without `printJson`, and the calls that they use instead. */
export const otherWriters: Readonly<Record<string, RegExp>> = {
  'src/programs/check/history.ts': /^JSON\.stringify$/,
  'src/programs/cli/leto/log.ts': /^this\.#logger\[/,
  'src/node/server/http/http-answer.ts': /^JSON\.stringify$/,
};

/** Returns lines such as `status: .nodes[].term is number`, with one for each value of a union. */
export function jsonLines(
  program: ts.Program,
  names = outputNames,
  writers = otherWriters,
): string[] {
  const checker = program.getTypeChecker();
  const lines = program.getSourceFiles().flatMap((file) => {
    const [, callee = /^printJson$/] =
      Object.entries(writers).find(([path]) => file.fileName.endsWith(path)) ?? [];
    return printedIn(file, callee).flatMap((value) => {
      const place = `${basename(file.fileName, '.ts')} ${functionAround(value)}`;
      const name = names[place];
      if (!name)
        throw new Error(`name the output of '${place}' in test/product/releases/surface-json.ts`);
      const fields = fieldsOf(checker, checker.getTypeAtLocation(value), '', []);
      return fields.map((field) => `${name}: ${field}`);
    });
  });
  return [...new Set(lines)].sort();
}

/** Returns the first argument of each call of `callee`. */
function printedIn(file: ts.SourceFile, callee: RegExp): ts.Expression[] {
  if (!/\/src\/\w+\/(cli|check|server|runtime)\//.test(file.fileName)) return [];
  const found: ts.Expression[] = [];
  const visit = (node: ts.Node): void => {
    if (ts.isCallExpression(node) && callee.test(node.expression.getText(file)))
      found.push(...node.arguments.slice(0, 1));
    ts.forEachChild(node, visit);
  };
  visit(file);
  return found;
}

function functionAround(node: ts.Node): string | undefined {
  const isNamed = (each: ts.Node) => ts.isFunctionDeclaration(each) || ts.isMethodDeclaration(each);
  return ts.findAncestor(node, isNamed)?.name?.getText();
}

/** `outer` lists the enclosing types, so that recursion stops at a recursive type. */
function fieldsOf(
  checker: ts.TypeChecker,
  type: ts.Type,
  path: string,
  outer: ts.Type[],
): string[] {
  return variantsOf(type).flatMap((variant) => {
    if (variant.flags & (ts.TypeFlags.Undefined | ts.TypeFlags.Never)) return [];
    if (variant.flags & ts.TypeFlags.Any) throw new Error(`the JSON field ${path} has no type`);
    if (!isObject(variant)) return [`${path} is ${primitiveName(checker, variant)}`];
    if (outer.includes(variant)) return [];
    const below = (inner: ts.Type, step: string) =>
      fieldsOf(checker, inner, path + step, [...outer, variant]);
    const element = variant.getNumberIndexType();
    if (element && checker.isArrayLikeType(variant)) return below(element, '[]');
    const anyField = variant.getStringIndexType();
    return [
      ...variant
        .getProperties()
        .flatMap((each) => below(checker.getTypeOfSymbol(each), `.${each.name}`)),
      ...(anyField ? below(anyField, '.*') : []),
    ];
  });
}

function primitiveName(checker: ts.TypeChecker, type: ts.Type): string {
  if (type.flags & ts.TypeFlags.BooleanLike) return 'boolean';
  const unbranded = type.isIntersection() ? type.types.find((part) => !isObject(part)) : type;
  return checker.typeToString(unbranded ?? type);
}

/** Joins the lines of each field into one, as in `status: .leader is null | string`. */
export function jsonText(lines: readonly string[]): string {
  const fields = new Map<string, string[]>();
  for (const line of lines) {
    const [, field = '', value = ''] = /^(.*?) is (.*)$/.exec(line) ?? [];
    fields.set(field, [...(fields.get(field) ?? []), value]);
  }
  return [...fields].map(([field, values]) => `${field} is ${values.join(' | ')}\n`).join('');
}
