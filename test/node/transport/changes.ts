/** Lets a test wait for a condition, which is rechecked after every reported change. */

// The real timers, taken before a test mocks them.
const { setTimeout, clearTimeout } = globalThis;

/** A wait that takes longer fails the test, instead of letting it hang. */
const timeoutMs = 60_000;

/** Rechecks all pending conditions whenever `happened` is called. */
export class Changes {
  readonly #checks = new Set<() => void>();

  readonly happened = (): void => {
    for (const check of [...this.#checks]) check();
  };

  /** Resolves when `holds` returns true; rejects after a minute. */
  until(holds: () => boolean): Promise<void> {
    if (holds()) return Promise.resolve();
    return new Promise((resolve, reject) => {
      const timer = setTimeout(() => settle(() => reject(timeoutError(holds))), timeoutMs);
      const settle = (finish: () => void) => {
        clearTimeout(timer);
        this.#checks.delete(check);
        finish();
      };
      const check = () => {
        if (holds()) settle(resolve);
      };
      this.#checks.add(check);
    });
  }
}

function timeoutError(holds: () => boolean): Error {
  return new Error(`timed out waiting until ${holds}`);
}
