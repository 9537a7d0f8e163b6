/**
 * Lazily loads piscina and vscode-jsonrpc: most subcommands start no threads, and the library rarely opens a control
 * socket. Both packages are CommonJS, which `require` loads in half the time of `import`.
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
 * Makes vscode-jsonrpc work under a user's fake timers. It dispatches messages through the global `setImmediate`, so we
 * give it this module's `setImmediate`, which tools/bundle.mjs binds to the real timer in the library.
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
