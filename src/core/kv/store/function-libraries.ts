/** The libraries added by FUNCTION LOAD, and their functions. Sources are replicated state; compiled code is not. */

import type { ByteString } from '../../base/index.ts';

export const librariesMax = 1000;
/** The maximum number of functions across all libraries. */
export const functionsMax = 10_000;
/** The maximum total size of all libraries, including function names and descriptions. */
export const libraryBytesMax = 16 * 1024 * 1024;

export interface LibraryFunction {
  readonly name: ByteString;
  readonly description: ByteString | null;
  readonly flags: readonly string[];
}

export interface FunctionLibrary {
  readonly name: ByteString;
  /** The full source, including the shebang line. */
  readonly code: ByteString;
  readonly functions: readonly LibraryFunction[];
}

export interface FoundFunction {
  /** The function's name in its original letter case. */
  readonly name: ByteString;
  readonly library: FunctionLibrary;
  readonly flags: readonly string[];
}

export class FunctionLibraries {
  readonly #libraries = new Map<ByteString, FunctionLibrary>();
  /** Keyed by lower-case function name, which is unique across libraries. */
  readonly #functions = new Map<ByteString, FoundFunction>();
  #bytes = 0;

  get size(): number {
    return this.#libraries.size;
  }

  get bytes(): number {
    return this.#bytes;
  }

  get functionCount(): number {
    return this.#functions.size;
  }

  has(name: ByteString): boolean {
    return this.#libraries.has(name);
  }

  /** Returns the libraries in the order of their names. */
  values(): readonly FunctionLibrary[] {
    return [...this.#libraries.values()].sort((a, b) => (a.name < b.name ? -1 : 1));
  }

  /** Returns a function by its name, in upper or lower case, with the library that has it. */
  find(name: ByteString): FoundFunction | undefined {
    return this.#functions.get(name.toLowerCase());
  }

  /**
   * Returns the limit that a new or replacing library would exceed, such as
   * `there cannot be more than 1000 libraries`. Null when it fits.
   */
  excessWith(library: FunctionLibrary): string | null {
    const before = this.#libraries.get(library.name);
    const functions = library.functions.length - (before?.functions.length ?? 0);
    const bytes = sizeOf(library) - (before ? sizeOf(before) : 0);
    if (!before && this.size >= librariesMax)
      return `there cannot be more than ${librariesMax} libraries`;
    if (this.functionCount + functions > functionsMax)
      return `all libraries together cannot have more than ${functionsMax} functions`;
    return this.#bytes + bytes > libraryBytesMax
      ? `all libraries together cannot be larger than ${libraryBytesMax} bytes`
      : null;
  }

  set(library: FunctionLibrary): void {
    this.delete(library.name);
    this.#libraries.set(library.name, library);
    for (const { name, flags } of library.functions)
      this.#functions.set(name.toLowerCase(), { name, library, flags });
    this.#bytes += sizeOf(library);
  }

  delete(name: ByteString): boolean {
    const library = this.#libraries.get(name);
    if (!library) return false;
    for (const { name: own } of library.functions) this.#functions.delete(own.toLowerCase());
    this.#bytes -= sizeOf(library);
    return this.#libraries.delete(name);
  }

  clear(): void {
    this.#libraries.clear();
    this.#functions.clear();
    this.#bytes = 0;
  }
}

function sizeOf({ name, code, functions }: FunctionLibrary): number {
  return functions.reduce(
    (sum, { name: own, description }) => sum + own.length + (description?.length ?? 0),
    name.length + code.length,
  );
}
