/**
 * Loads the packages of this folder when they are first used. Most verbs start no threads, and the library rarely
 * opens a control socket. Both packages are CommonJS, which `require` loads in half the time of `import`.
 */

import { createRequire } from 'node:module';
import type * as Piscina from 'piscina';
import type * as JsonRpc from 'vscode-jsonrpc/node';

const require = createRequire(import.meta.url);

export function loadPiscina(): typeof Piscina {
  return require('piscina');
}

let jsonRpc: typeof JsonRpc | undefined;

export function loadJsonRpc(): typeof JsonRpc {
  jsonRpc ??= withRealTime(require('vscode-jsonrpc/node'));
  return jsonRpc;
}

/**
 * The package handles each message after the global `setImmediate`, which a user's test may have mocked. In the
 * library that name is bound to the real timer (tools/bundle.mjs), so the package gets ours.
 */
function withRealTime(loaded: typeof JsonRpc): typeof JsonRpc {
  const runtime = loaded.RAL();
  const timer: JsonRpc.RAL['timer'] = {
    ...runtime.timer,
    setImmediate(callback, ...args) {
      const handle = setImmediate(callback, ...args);
      return { dispose: () => clearImmediate(handle) };
    },
  };
  loaded.RAL.install({ ...runtime, timer });
  return loaded;
}
