/** Runs the BullMQ load once, and prints its jobs per second. job-section.ts starts it, with a JobRun as JSON. */

import type { Address } from '../../src/core/control/index.ts';
import { jobCountDefault, runJobLoad } from '../../test/product/libraries/job-load.ts';

export interface JobRun {
  readonly address: Address;
  readonly jobCountMax: number;
  readonly keyPrefix: string;
  readonly cleansUp: boolean;
}

const { address, jobCountMax, ...load } = JSON.parse(process.argv[2] ?? '') as JobRun;
const jobCount = Math.min(jobCountDefault, jobCountMax);
try {
  const perSecond = await runJobLoad(address, { ...load, jobCount });
  process.stdout.write(String(perSecond));
} catch (error) {
  process.stderr.write(`BullMQ: ${(error as Error).message}\n`);
  process.exit(1);
}
