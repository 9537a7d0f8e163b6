/** Reads and solves tables of logs. It has an index of its own, so that the rest of the lab does not load a CSV parser. */

export {
  type Answer,
  answersOf,
  type Claim,
  ignoredText,
  tableAssumptions,
} from './answers.ts';
export type { LogTable } from './logs.ts';
export {
  exampleTable,
  type ReadTable,
  readTable,
  tableLimits,
  tableOf,
  tableText,
} from './read-table.ts';
export { solveTable, type TableSolution } from './solve-table.ts';
export { crashSteps, playTableRun, type TableRun } from './table-run.ts';
