/** The HTML report of a recorded run. */

export { reportPage } from './report-page.js';
export { summarize } from './summary.js';
