/** The progress of a stress or bench run. */
export interface StressProgress {
  /** What is being done, as a participle: "comparing logs". */
  readonly step: string;
  readonly done: number;
  /** The total units of work in this step, or 0 if its progress cannot be measured. */
  readonly total: number;
}
