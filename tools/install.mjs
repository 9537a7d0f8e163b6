/**
 * Installs the npm packages of a folder that has its own package.json (`test`, or a tool's folder). Usage:
 * `node tools/install.mjs test`.
 */

import { installPackages } from './npm.mjs';

installPackages(process.argv[2]);
