/** Reads and solves tables of logs. It has an index of its own, so that the rest of the lab does not load a CSV parser. */

export {
  type Answer,
  answersOf,
  type Claim,
  ignoredText,
  tableAssumptions,
} from './answers.js';
export { clusterNodesMin, type LogTable } from './logs.js';
export {
  exampleTable,
  type ReadTable,
  readTable,
  tableLimits,
  tableOf,
  tableText,
} from './read-table.js';
export { solveTable, type TableSolution } from './solve-table.js';
export { crashSteps, playTableRun, type TableRun } from './table-run.js';
