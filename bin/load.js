/** Loads the programs, or says why they cannot run. Old versions of Node must be able to parse this file. */

export function load(program) {
  const refuse = (message) => {
    process.stderr.write(`${program}: ${message}\n`);
    process.exit(1);
  };
  // Only Node 26 is supported. But autograders and workflows pin their version, so refuse only where the dependencies
  // cannot load.
  const [major, minor] = process.versions.node.split('.').map(Number);
  if (major < 22 || (major === 22 && minor < 12))
    refuse(`Node ${process.versions.node} is too old; install Node 26 or later`);
  return import('../dist/app/cli/index.js').catch((error) => {
    if (error.code !== 'ERR_MODULE_NOT_FOUND') throw error;
    refuse(
      'the package is not built; in a clone run "npm ci", otherwise install a tarball, or the git URL again with --allow-git=all and without --ignore-scripts',
    );
  });
}
