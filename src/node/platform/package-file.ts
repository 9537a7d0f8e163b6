/** Finds the files that ship with this package, such as the lessons and the code of threads. */

/**
 * Returns the URL of a file, given its path from the package's root. This code runs from a bundle in dist/app, or
 * in tests from dist/src. Their depths differ, so no relative URL would fit both.
 */
export function packageFile(path: string): URL {
  const here = import.meta.url;
  return new URL(path, here.slice(0, here.lastIndexOf('/dist/') + 1));
}
