/** What the runner prints: failures and the tests' output immediately, a line for each finished file, and a summary. */

import { withSourcePlaces } from '../../tools/source-places.ts';
import type { Result } from './reporter.ts';

const slowestCount = 10;

/**
 * Matches the test files that check the data that releases have stored. When one fails, the runner prints
 * `frozenAdvice`. The API surface tests are excluded because they print their own advice.
 */
const frozenTests =
  /^test\/(product\/releases\/(?!surface)|node\/storage\/upgrade\.|product\/e2e\/(versions|converted-files)\.)/;
const frozenAdvice =
  'Users rely on what a release has stored. Fix the code, and never rewrite the fixtures of a release.';
/** Matches the failures that come from adding something new. They break no release, and give their own advice. */
const missingFixture = /needs a fixture/;

/** The run of one test file, or of one script. */
export class FileRun {
  readonly name: string;
  readonly results: Result[] = [];
  readonly #report: Report;
  readonly #skipIsFailure: string | null;
  readonly #beginMs = performance.now();
  seconds = 0;

  /**
   * `skipIsFailure` is the reason why a skipped test counts as a failure; null if skipping is
   * allowed.
   */
  constructor(report: Report, name: string, skipIsFailure: string | null) {
    this.#report = report;
    this.name = name;
    this.#skipIsFailure = skipIsFailure;
  }

  get hasFailed(): boolean {
    return this.results.some(({ type }) => type === 'failed');
  }

  add(result: Result): void {
    if (result.type === 'skipped' && this.#skipIsFailure !== null) {
      this.fail(result.title, `skipped (${result.reason}), but ${this.#skipIsFailure}`);
      return;
    }
    this.results.push(result);
    if (result.type !== 'failed') return;
    const breaksRelease = frozenTests.test(this.name) && !missingFixture.test(result.reason);
    const advice = breaksRelease ? `\n${frozenAdvice}\n` : '';
    this.#report.print(
      `\nFAILED ${result.title}\n  in ${this.name}\n${withSourcePlaces(result.reason)}\n${advice}`,
    );
  }

  fail(title: string, reason: string): void {
    this.add({ type: 'failed', title, reason });
  }

  finish(): void {
    this.seconds = (performance.now() - this.#beginMs) / 1000;
    this.#report.add(this);
  }
}

export class Report {
  readonly #print: (line: string) => void;
  readonly #total: number;
  readonly #runs: FileRun[] = [];
  /** The reason and the file of each retry that a test has reported. */
  readonly #retries: string[] = [];
  readonly #beginMs = performance.now();
  /** The file or script whose output was printed last, if nothing has followed it. */
  #lastWriter: string | null = null;

  constructor(total: number, print: (line: string) => void) {
    this.#total = total;
    this.#print = print;
  }

  get hasFailed(): boolean {
    return this.#runs.some((run) => run.hasFailed);
  }

  print(line: string): void {
    this.#lastWriter = null;
    this.#print(line);
  }

  /**
   * Prints a line of output under the name of the file or script that wrote it, because several run
   * concurrently.
   */
  printOutput(writer: string, line: string): void {
    if (writer !== this.#lastWriter) this.#print(`printed by ${writer}:`);
    this.#print(withSourcePlaces(line));
    this.#lastWriter = writer;
  }

  add(run: FileRun): void {
    this.#runs.push(run);
    // Print nothing for a file whose tests were all left out.
    if (run.results.length === 0) return;
    const place = `${this.#runs.length}`.padStart(`${this.#total}`.length);
    const counts = countsOf(run.results).filter((text) => !text.startsWith('0 '));
    const verdict = run.hasFailed ? 'FAIL' : 'ok  ';
    this.print(`${place}/${this.#total} ${verdict} ${timeAndName(run)} (${counts.join(', ')})`);
  }

  addRetry(file: string, reason: string): void {
    this.#retries.push(`${reason} (${file})`);
  }

  printSummary(): void {
    const slowest = this.#runs
      .filter(({ results }) => results.length > 0)
      .sort((a, b) => b.seconds - a.seconds)
      .slice(0, slowestCount);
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
