/**
 * Gives the private methods and getters of a joined module ordinary names. V8 checks the class of an object for each
 * call of a private method, and leaves the optimized code for each call of a private getter
 * (docs/decisions/0026-joined-modules.md). Private fields stay, since an ordinary one would show in copies of its object.
 */

import { parseAst } from 'rollup/parseAst';

let classCount = 0;

/** Returns the same module with `name$12` for each `#name` of a method. No two classes get the same number. */
export function withPlainMethods(code) {
  const renamed = [];
  visit(parseAst(code), new Map(), renamed);
  renamed.sort((a, b) => a.start - b.start);
  const pieces = renamed.map(
    ({ start, name }, at) => code.slice(renamed[at - 1]?.end, start) + name,
  );
  return pieces.join('') + code.slice(renamed.at(-1)?.end);
}

/** `names` has the new name of each private member of the classes around `node`; null for one that stays. */
function visit(node, names, renamed) {
  if (node === null || typeof node !== 'object') return;
  if (node.operator === 'in' && names.get(node.left.name) && node.left.type === 'PrivateIdentifier')
    throw new Error(`#${node.left.name} is a method; test for a private field instead`);
  const name = node.type === 'PrivateIdentifier' && names.get(node.name);
  if (name) renamed.push({ start: node.start, end: node.end, name });
  const inner = node.type === 'ClassBody' ? new Map([...names, ...namesIn(node)]) : names;
  for (const child of Object.values(node)) visit(child, inner, renamed);
}

function namesIn({ body }) {
  classCount += 1;
  return body
    .filter(({ key }) => key?.type === 'PrivateIdentifier')
    .map(({ type, key }) => [
      key.name,
      type === 'MethodDefinition' ? `${key.name}$${classCount}` : null,
    ]);
}
