/** A failure or a warning as text for a terminal or a report. */

import { shortened, withVisibleControls } from '../../../core/base/index.ts';
import { isCustomBody, isPaperBody } from '../cluster/protocol.ts';
import {
  faultOfFailure,
  guarantees,
  type LabFailure,
  type LikelyCause,
  type StepRecord,
} from '../judge/harm.ts';
import { cutSentences, sentencesOnCut } from './cut-messages.ts';
import { labMessageText, stepSentences } from './step-sentence.ts';

/** How many of a step's last stderr lines a failure report shows. This is enough for a traceback. */
const stderrLinesMax = 12;
const faultLinesMax = 30;
const stderrLineLengthMax = 300;
const stallInputsMax = 6;
const indent = '     ';

/** What a report needs to know about the check, beyond the run itself. */
export interface ReportContext {
  /** True if the node is built on a starter, and so is not an adapter for a library. */
  readonly isStarter?: boolean;
  /** The check's time limit, if the check reached it before the run was shrunk. */
  readonly unshrunkAfterMs?: number;
}

/** Returns the sentences that say why a run is long, and how to get a short one. There are none for a shrunk run. */
export function unshrunkSentences({ unshrunkAfterMs }: ReportContext): string[] {
  if (unshrunkAfterMs === undefined) return [];
  return [
    `This run was not shrunk, because the check reached its time limit of ${unshrunkAfterMs / 1000} s. Many of its steps may have nothing to do with the failure.`,
    'To get a short run, check again with a longer --timeout or without one, or make the node answer faster.',
  ];
}

/** Returns what the nodes wrote to stderr during a step, each line prefixed with the node's id. */
export function stderrOfStep({ turns }: Pick<StepRecord, 'turns'>): string[] {
  const lines = turns.flatMap(({ input, stderr }) =>
    stderr
      .split(/\r?\n/)
      .filter((line) => line.trim() !== '')
      .map(
        (line) => `${input.dest} | ${shortened(line.replaceAll('\t', '  '), stderrLineLengthMax)}`,
      ),
  );
  const shownMax = turns.some(({ fault }) => fault) ? faultLinesMax : stderrLinesMax;
  if (lines.length <= shownMax) return lines;
  return [`(${lines.length - shownMax} earlier lines of stderr)`, ...lines.slice(-shownMax)];
}

function stepLines({ records, cause }: LabFailure, from = 0): string[] {
  const sentences = stepSentences(records);
  return records.flatMap((record, at) =>
    at < from
      ? []
      : [
          `${cause?.step === at ? '>' : ' '}${String(at).padStart(2)}. ${sentences[at]}`,
          ...stderrOfStep(record).map((line) => indent + line),
        ],
  );
}

/** Shows the last messages of a stall that no rule explains. They usually repeat, and point to a handler. */
function stallLines({ harm, records }: LabFailure): string[] {
  const turns = (harm.guarantee === 'progress' && records[harm.step]?.turns) || [];
  const lines = turns.slice(-stallInputsMax).map(({ input: { src, body }, before }) => {
    const input =
      isPaperBody(body) || isCustomBody(body) ? `${src}'s ${labMessageText(body)}` : body.type;
    return `  ${before.id}, a ${before.role} in term ${before.currentTerm}, gets ${input}.`;
  });
  return lines.length > 0 ? ['The last inputs:', ...lines] : [];
}

/** Formats a failure as unwrapped lines. Lines from stderr are indented, with a `|` after the node's id. */
export function failureLines(failure: LabFailure, context: ReportContext = {}): string[] {
  const { harm, cause } = failure;
  const { name, says, section } = guarantees[harm.guarantee];
  const broken = [
    `Broken: ${name}${section === null ? '' : ` (section ${section} of the paper)`}. ${says}`,
    ...[...harm.text.split('\n'), ...cutSentences(failure, context.isStarter)].map(
      (line) => `  ${line}`,
    ),
  ];
  const reason = cause
    ? [
        `Likely cause, in step ${cause.step}: ${cause.text}`,
        ...ruleLines(cause),
        `  ${handlerSentence(cause)}`,
      ]
    : stallLines(failure);
  // The steps of a node that is not repeatable prove nothing, and cannot be shrunk.
  const lines =
    faultOfFailure(failure) === 'nondeterminism'
      ? [...broken, '', 'The step in which the answers differ:', ...stepLines(failure, harm.step)]
      : [...stepLines(failure), '', ...broken, ...reason];
  // This comes last, because the top of a long report scrolls out of sight.
  const unshrunk = unshrunkSentences(context);
  if (unshrunk.length > 0) lines.push('', ...unshrunk);
  return lines.map((line) => withVisibleControls(line));
}

/** Formats a departure that did no harm. The steps before it are not shown, so it has no step number. */
export function warningLines(
  records: readonly StepRecord[],
  departure: LikelyCause,
  isStarter = false,
  heading = 'Warning',
): string[] {
  const { step, text } = departure;
  const sentence = stepSentences(records.slice(Math.max(0, step - 1), step + 1)).at(-1);
  const onCut = sentencesOnCut(records[step], isStarter).map((line) => `  ${line}`);
  const lines = [
    `${heading}: ${text}`,
    `  The step: ${sentence}`,
    ...onCut,
    ...ruleLines(departure),
  ];
  return lines.map((line) => withVisibleControls(line));
}

/** A step may have many inputs, so its sentence does not tell which handler to read. */
export function handlerSentence({ node, handler }: LikelyCause): string {
  return `Look at how ${node} handles ${handler}.`;
}

function ruleLines({ stderr, section, rule }: LikelyCause): string[] {
  return [...stderr.map((line) => indent + line), `  The rule (section ${section}): ${rule}`];
}
