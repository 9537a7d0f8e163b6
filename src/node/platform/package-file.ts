/** Finds the files that ship with this package, such as the lessons and the code of threads. */

/** Returns the URL of a file, given its path from the package's root. */
export function packageFile(path: string): URL {
  // This file is three folders deep, and so is every bundle, in dist/app/<folder>.
  return new URL(`../../../${path}`, import.meta.url);
}
