/** The operating system. Only this folder asks which one it is; the others ask it for what they need. */

export const isWindows = process.platform === 'win32';
export const isMacOs = process.platform === 'darwin';
