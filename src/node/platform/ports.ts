/** Builds the error message for a TCP port that is in use or reserved. */

import { isWindows } from './system.js';

export function whyPortIsTaken(port: number, code: string | undefined): string | null {
  if (code === 'EADDRINUSE') return `port ${port} is in use by another program`;
  // Windows has no privileged ports. Hyper-V, WSL and Docker reserve ranges, which change with each boot.
  if (code === 'EACCES' && isWindows)
    return `port ${port} is reserved by Windows or by another program`;
  return null;
}
