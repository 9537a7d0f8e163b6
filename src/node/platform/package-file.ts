/** Finds the files that ship with this package, such as the lessons and the code of threads. */

/** Returns the URL of a file, given its path from the package's root. */
export function packageFile(path: string): URL {
  const here = import.meta.url;
  // Tests load this file from dist/src/node/platform. The bundles are one level higher, in dist/app/<folder>.
  const root = here.endsWith('/platform/package-file.js') ? '../../../../' : '../../../';
  return new URL(root + path, here);
}
