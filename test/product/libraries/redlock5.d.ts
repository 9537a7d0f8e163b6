/** The part of redlock 5 that is used here: the package does not export its own types. */
declare module 'redlock5' {
  import type { Redis } from 'ioredis';

  interface Signal extends AbortSignal {
    readonly error?: Error;
  }

  class Redlock {
    constructor(clients: readonly Redis[], settings?: { retryCount?: number; retryDelay?: number });
    using<T>(
      resources: readonly string[],
      durationMs: number,
      routine: (signal: Signal) => Promise<T>,
    ): Promise<T>;
  }

  export = Redlock;
}
