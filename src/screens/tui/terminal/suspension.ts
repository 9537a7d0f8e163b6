/** Job control: restores the terminal when the program is suspended (Ctrl-Z), and redraws when it resumes. */

import { hasJobControl } from '../../../node/platform/index.ts';

interface Suspended {
  /** Called before the process is suspended, to restore the terminal for the shell. */
  readonly leave: () => void;
  /** Called when the process continues after a suspension, to set the terminal up for the UI again. */
  readonly resume: () => void;
}

/** The UI resumes after this long if SIGTSTP had no effect, as happens without a job-control shell. */
const stopMsMax = 200;

/** Handles SIGTSTP (Ctrl-Z) and SIGCONT until `dispose` is called. */
export class Suspension {
  readonly #suspended: Suspended;
  #timer: NodeJS.Timeout | null = null;

  constructor(suspended: Suspended) {
    this.#suspended = suspended;
    process.on('SIGTSTP', this.suspend);
    process.on('SIGCONT', this.#resume);
  }

  readonly suspend = () => {
    if (!hasJobControl) return;
    this.#suspended.leave();
    process.off('SIGTSTP', this.suspend);
    this.#timer = setTimeout(this.#resume, stopMsMax);
    // Signal the whole process group, because parent processes such as npm and its shell must stop too.
    process.kill(0, 'SIGTSTP');
  };

  dispose(): void {
    if (this.#timer) clearTimeout(this.#timer);
    process.off('SIGTSTP', this.suspend);
    process.off('SIGCONT', this.#resume);
  }

  readonly #resume = () => {
    if (this.#timer) clearTimeout(this.#timer);
    this.#timer = null;
    process.off('SIGTSTP', this.suspend);
    process.on('SIGTSTP', this.suspend);
    this.#suspended.resume();
  };
}
