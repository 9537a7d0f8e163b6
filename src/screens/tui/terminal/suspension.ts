/** Lets the shell stop the program, and shows the screen again when it continues. */

import { hasJobControl } from '../../../node/platform/index.js';

interface Suspended {
  /** Gives the terminal back to the shell. */
  readonly leave: () => void;
  /** Takes the terminal over again. */
  readonly comeBack: () => void;
}

/** How long to wait for the stop. The signal does nothing without a shell that could continue. */
const stopMsMax = 200;

/** Handles SIGTSTP, which Ctrl-Z stands for, and SIGCONT, until `dispose`. */
export class Suspension {
  readonly #suspended: Suspended;
  #timer: NodeJS.Timeout | null = null;

  constructor(suspended: Suspended) {
    this.#suspended = suspended;
    process.on('SIGTSTP', this.suspend);
    process.on('SIGCONT', this.#comeBack);
  }

  readonly suspend = () => {
    if (!hasJobControl) return;
    this.#suspended.leave();
    process.off('SIGTSTP', this.suspend);
    this.#timer = setTimeout(this.#comeBack, stopMsMax);
    // The whole group: npm and the shells before this program must stop too.
    process.kill(0, 'SIGTSTP');
  };

  dispose(): void {
    if (this.#timer) clearTimeout(this.#timer);
    process.off('SIGTSTP', this.suspend);
    process.off('SIGCONT', this.#comeBack);
  }

  readonly #comeBack = () => {
    if (this.#timer) clearTimeout(this.#timer);
    this.#timer = null;
    process.off('SIGTSTP', this.suspend);
    process.on('SIGTSTP', this.suspend);
    this.#suspended.comeBack();
  };
}
