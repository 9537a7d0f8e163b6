/** Detects the operating system. Code outside this folder uses the folder's helpers instead of these flags. */

export const isWindows = process.platform === 'win32';
export const isMacOs = process.platform === 'darwin';

/** The code of an error of the system, such as ENOENT; empty for any other error. */
export function codeOf(error: unknown): string {
  return (error as NodeJS.ErrnoException | null)?.code ?? '';
}
