/** Platform limits and build advice for LevelDB, the only native dependency. */

import { isMacOs, isWindows } from './system.ts';

/** On Windows, LevelDB uses legacy paths, which are limited to MAX_PATH. */
export const nativePathLengthMax: number = isWindows ? 259 : Number.POSITIVE_INFINITY;

/** Names this system as the folders of prebuilt binaries do, such as win32-arm64. */
export const nativeTarget: string = `${process.platform}-${process.arch}`;

/** Says how to get a binary of the npm package `name` that runs here. */
export function nativeBuildAdvice(name: string): string {
  const rebuild = `run "npm rebuild ${name}" where leto-cluster is installed (with npm 12, after "npm install-scripts approve ${name}")`;
  if (isWindows)
    return `use the x64 build of Node.js, which also runs on Arm, or install Python and the Visual Studio C++ build tools and ${rebuild}`;
  if (isMacOs) return `run "xcode-select --install", then ${rebuild}`;
  return (
    `install Python, make and a C++ compiler (on Alpine: apk add python3 make g++) and ${rebuild}, ` +
    'or use a system with glibc, such as the image node:26-slim'
  );
}
