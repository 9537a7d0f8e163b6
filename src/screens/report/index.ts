/** The HTML report of a recorded run. */

export { reportPage } from './report-page.ts';
export { summarize } from './summary.ts';
