/** What a cluster's threads run, and how they are bound to the process. unref-pool.ts frees the process. */

import type { ResourceLimits } from 'node:worker_threads';

/** The code of the threads, which the supervisor loads by URL only, and their memory limits. */
export interface Threads {
  readonly node: URL;
  readonly disk: URL;
  /** The process that runs Redis for the engine `sentinel`. */
  readonly keeper: URL;
  readonly resourceLimits?: ResourceLimits;
  /** True when the process may end while the cluster runs. The programs stay until they are told. */
  readonly letProcessEnd?: boolean;
  /** Called when the threads of a new cluster have begun to load their code. */
  readonly onLoading?: () => void;
  /** Called when they have loaded it, before the first node starts. It may change V8's flags. */
  readonly onLoaded?: () => void;
}
