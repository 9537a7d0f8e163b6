/** Tracks the timers, sockets, processes and threads of a test process, to name those that keep it from exiting. */

import { createHook } from 'node:async_hooks';

export interface OpenHandle {
  /** The position, among the files of this process, of the test file that opened the handle. */
  readonly at: number;
  /** The kind of handle, and the stack that opened it. */
  readonly description: string;
}

interface Handle {
  hasRef(): boolean;
}

/** The names of Node's resource types that can keep a process alive. */
const kinds = new Map([
  ['Timeout', 'a timer'],
  ['TCPWRAP', 'a TCP socket'],
  ['TCPSERVERWRAP', 'a TCP server'],
  ['PIPEWRAP', 'a pipe or local socket'],
  ['PIPESERVERWRAP', 'a local socket server'],
  ['PROCESSWRAP', 'a child process'],
  ['WORKER', 'a worker thread'],
  ['MESSAGEPORT', 'a message port'],
  ['FSEVENTWRAP', 'a file watcher'],
]);

/** Starts tracking, and returns a function that lists the open handles. `currentFile` gives `OpenHandle.at`. */
export function trackHandles(currentFile: () => number): () => OpenHandle[] {
  // Node opens these two on first use. They look like open pipes, but do not keep the process alive.
  void [process.stdout, process.stderr];
  const opened = new Map<number, { handle: WeakRef<Handle>; at: number; origin: Error }>();
  createHook({
    init(id, type, _trigger, resource) {
      const kind = kinds.get(type);
      if (kind === undefined) return;
      const handle = new WeakRef(resource as Handle);
      opened.set(id, { handle, at: currentFile(), origin: new Error(kind) });
    },
    destroy: (id) => opened.delete(id),
  }).enable();

  return () => {
    const open = [...opened.values()].filter(({ handle }) => handle.deref()?.hasRef());
    if (open.length === 0)
      return [{ at: currentFile(), description: process.getActiveResourcesInfo().join(', ') }];
    return open.map(({ at, origin }) => ({ at, description: describe(origin) }));
  };
}

function describe({ message, stack = '' }: Error): string {
  // The first two lines are the message and the frame of the hook.
  const frames = stack.split('\n').slice(2);
  return [message, ...frames.filter((frame) => !/[( ]node:/.test(frame))].join('\n');
}
