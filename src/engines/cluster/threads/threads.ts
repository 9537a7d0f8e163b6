/** Options for a cluster's threads: the scripts they run, and whether they keep the process alive. */

import type { ResourceLimits } from 'node:worker_threads';

/** The script URLs, memory limits and startup hooks of a cluster's threads. */
export interface Threads {
  readonly node: URL;
  readonly disk: URL;
  /** The script of the child process that runs the servers when the cluster is real Redis with Sentinel. */
  readonly keeper: URL;
  /** The script of the thread behind the primary port. */
  readonly relay: URL;
  readonly resourceLimits?: ResourceLimits;
  /** True when the cluster should not keep the process alive. The command-line programs leave it unset. */
  readonly letProcessEnd?: boolean;
  /** True when the cluster may handle the process's Ctrl-Z, so that its clock stands still until `fg`. */
  readonly handlesSuspension?: boolean;
  /** Called when the threads of a new cluster have begun to load their code. */
  readonly onLoading?: () => void;
  /** Called after the threads load their code and before any node starts. This is the time to set V8 flags. */
  readonly onLoaded?: () => void;
}
