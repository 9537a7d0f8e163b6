/** Loads the programs, or says why they cannot run. Old versions of Node must be able to parse this file. */

import { checkNode } from './check-node.js';

function refuse(message) {
  process.stderr.write(`${message}\n`);
  process.exit(1);
}

export function load(program) {
  try {
    checkNode(program);
  } catch (error) {
    refuse(error.message);
  }
  return import('../dist/app/cli/index.js').catch((error) => {
    if (error.code !== 'ERR_MODULE_NOT_FOUND') throw error;
    refuse(
      `${program}: the package is not built; in a clone run "npm ci", otherwise install a tarball, or the git URL again with --allow-git=all and without --ignore-scripts`,
    );
  });
}
