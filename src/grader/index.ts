/** The public interface of the grader, which runs a student's program as the nodes of the lab. */

export { loadLiveLab } from './live/load-live-lab.js';
export { NodePrograms } from './node-programs.js';
