/** What the runner prints: failures at once, a line for each finished file, and a summary. */

import type { Result } from './reporter.js';

/** How many characters of a file's output are kept, to be shown if it fails. */
const outputCharsMax = 20_000;
const slowestCount = 10;

/** The run of one test file, or of one script. */
export class FileRun {
  readonly name: string;
  readonly results: Result[] = [];
  readonly #report: Report;
  readonly #skipIsFailure: string | null;
  readonly #beginMs = performance.now();
  #output = '';
  seconds = 0;

  /** `skipIsFailure` says why no test of this file may be skipped; null if one may. */
  constructor(report: Report, name: string, skipIsFailure: string | null) {
    this.#report = report;
    this.name = name;
    this.#skipIsFailure = skipIsFailure;
  }

  get hasFailed(): boolean {
    return this.results.some(({ type }) => type === 'failed');
  }

  addOutput(text: string): void {
    this.#output = (this.#output + text).slice(-outputCharsMax);
  }

  add(result: Result): void {
    if (result.type === 'skipped' && this.#skipIsFailure !== null) {
      this.fail(result.title, `skipped (${result.reason}), but ${this.#skipIsFailure}`);
      return;
    }
    this.results.push(result);
    if (result.type === 'failed')
      this.#report.print(`\nFAILED ${result.title}\n  in ${this.name}\n${result.reason}\n`);
  }

  fail(title: string, reason: string): void {
    this.add({ type: 'failed', title, reason });
  }

  finish(): void {
    this.seconds = (performance.now() - this.#beginMs) / 1000;
    if (this.results.length === 0) this.fail('the file has tests', 'none ran');
    if (this.hasFailed && this.#output.trim() !== '')
      this.#report.print(`printed by ${this.name}:\n${this.#output.trimEnd()}\n`);
    this.#report.add(this);
  }
}

export class Report {
  readonly print: (line: string) => void;
  readonly #total: number;
  readonly #runs: FileRun[] = [];
  /** The reason and the file for each time that a test tried something again. */
  readonly #retries: string[] = [];
  readonly #beginMs = performance.now();

  constructor(total: number, print: (line: string) => void) {
    this.#total = total;
    this.print = print;
  }

  get hasFailed(): boolean {
    return this.#runs.some((run) => run.hasFailed);
  }

  add(run: FileRun): void {
    this.#runs.push(run);
    const place = `${this.#runs.length}`.padStart(`${this.#total}`.length);
    const counts = countsOf(run.results).filter((text) => !text.startsWith('0 '));
    const verdict = run.hasFailed ? 'FAIL' : 'ok  ';
    this.print(`${place}/${this.#total} ${verdict} ${timeAndName(run)} (${counts.join(', ')})`);
  }

  addRetry(file: string, reason: string): void {
    this.#retries.push(`${reason} (${file})`);
  }

  printSummary(): void {
    const slowest = this.#runs.toSorted((a, b) => b.seconds - a.seconds).slice(0, slowestCount);
    const seconds = (performance.now() - this.#beginMs) / 1000;
    this.print(`\n${seconds.toFixed(1)} s in all. The slowest:`);
    for (const run of slowest) this.print(timeAndName(run));
    this.print('');
    for (const { name, results } of this.#runs) {
      for (const result of results) {
        if (result.type === 'skipped') this.print(`skipped: ${result.title}: ${result.reason}`);
        if (result.type === 'failed') this.print(`failed: ${result.title} (${name})`);
      }
    }
    this.#printRetries();
    this.print(countsOf(this.#runs.flatMap(({ results }) => results)).join(', '));
  }

  #printRetries(): void {
    const retries = this.#retries;
    for (const retry of new Set(retries))
      this.print(`retried ${retries.filter((other) => other === retry).length}x: ${retry}`);
    this.print(`${retries.length} ${retries.length === 1 ? 'retry' : 'retries'}`);
  }
}

function countsOf(results: readonly Result[]): string[] {
  return ['passed', 'failed', 'skipped'].map(
    (kind) => `${results.filter(({ type }) => type === kind).length} ${kind}`,
  );
}

function timeAndName({ seconds, name }: FileRun): string {
  return `${seconds.toFixed(1).padStart(5)} s  ${name}`;
}
