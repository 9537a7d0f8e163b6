/** The `exercise` subcommand: prints the answers to a table of logs, or serves or writes the page for such tables. */

import { existsSync, fstatSync } from 'node:fs';
import type { Command } from 'commander';
import { badOption } from '../../../../core/base/index.ts';
import type { Answer, ReadTable, TableSolution } from '../../../../lab/harness/exercise/index.ts';
import {
  type FileKind,
  readTextFile,
  textOfFile,
  typedFileBytesMax,
  userPath,
} from '../../../../node/platform/index.ts';
import { wrapIndented } from '../../../../screens/picture/index.ts';
import { print, printJson } from '../../shell/output.ts';
import { addDocumentOptions, type DocumentFlags, preparedFile } from '../show/document-options.ts';
import { serveDocument } from '../show/serve-document.ts';
import { writePage } from '../show/write-page.ts';
import { globalOptionsOf } from '../verbs/verb.ts';

const tableFile: FileKind = {
  label: 'the table',
  bytesMax: typedFileBytesMax,
  code: 'LETO_BAD_OPTION',
};

export function defineExercise(verb: Command): void {
  // A table that begins with an empty log or a bullet would be taken for an option.
  const parseOptions = verb.parseOptions.bind(verb);
  verb.parseOptions = (words) =>
    parseOptions(words.map((word) => word.replace(/^-(?=[\s;])/, ' -')));
  addDocumentOptions(verb)
    .argument('[table...]', 'the table, a file that holds it, or - for standard input')
    .action(async (words: string[], flags: DocumentFlags) => {
      const { port, open = false, out, force = false, baseUrl = null } = flags;
      const wantsPage = open || out !== undefined || verb.getOptionValueSource('port') === 'cli';
      const text = await textOf(words, wantsPage);
      // Loaded on demand: most subcommands need neither the lab nor the web UI.
      const { exampleTable, readTable } = await import('../../../../lab/harness/exercise/index.ts');
      const table = words.length === 0 && text.trim() === '' ? null : readTable(text);
      const options = globalOptionsOf(verb);
      if (!wantsPage) {
        if (table) return printAnswers(table, options.json === true);
        throw badOption(`give a table, as in exercise "${exampleTable}", or use --open`);
      }
      const { exerciseDocument } = await import('../../../../lab/page/index.ts');
      const document = exerciseDocument(table, baseUrl);
      if (out !== undefined)
        await writePage(document.html, { out: preparedFile(out), force, isPublic: true }, options);
      else await serveDocument({ document, fragment: '', port }, { json: options.json, open });
    });
}

async function textOf(words: readonly string[], wantsPage: boolean): Promise<string> {
  const [word, ...more] = words;
  if (word === undefined) return hasInput(wantsPage) ? standardInput() : '';
  if (more.length > 0)
    throw badOption(
      'put the whole table in quotes, because the shell splits it at spaces and semicolons',
    );
  if (word === '-') return standardInput();
  // A table has several rows, so anything else is a path, even if there is no such file.
  if (isTable(word) && !existsSync(word)) return word;
  const text = readTextFile(userPath(word), tableFile);
  // The errors of a table quote its rows, and a file with one line may hold a password.
  if (isTable(text.trim()) || text.trim() === '') return text;
  throw badOption(`${word} holds no table; write the log of each node on a line of its own`);
}

function isTable(text: string): boolean {
  return /[;\n]|\]\s*,|:.*,.*:/.test(text) || /^[^/\\.]*\d[ ,]+\d[^/\\.]*$/.test(text);
}

/** The page needs no table, so it does not wait for a socket that the parent process merely left open. */
function hasInput(wantsPage: boolean): boolean {
  if (process.stdin.isTTY) return false;
  const input = fstatSync(0);
  return !wantsPage || input.isFile() || input.isFIFO();
}

async function standardInput(): Promise<string> {
  const chunks: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of process.stdin) {
    chunks.push(chunk);
    bytes += chunk.length;
    if (bytes > tableFile.bytesMax) break;
  }
  return textOfFile(Buffer.concat(chunks), 'on standard input', tableFile);
}

async function printAnswers(table: ReadTable, isJson: boolean): Promise<void> {
  const { answersOf, ignoredText, solveTable, tableAssumptions, tableText } = await import(
    '../../../../lab/harness/exercise/index.ts'
  );
  const solution = solveTable(table);
  const { ignored } = table;
  if (isJson) return printJson({ ...jsonOf(solution), ignored, assumptions: tableAssumptions });
  const notes = [...(ignored.length > 0 ? [ignoredText(ignored)] : []), tableAssumptions];
  print(
    [
      tableText(table),
      ...notes.map((note) => fitted(note, '')),
      ...answersOf(solution).map(answerText),
    ].join('\n\n'),
  );
}

function answerText({ question, verdict, claims }: Answer, at: number): string {
  const lines = claims.flatMap(({ text, details }) => [
    fitted(text, '   '),
    ...details.map((detail) => fitted(detail, '     ')),
  ]);
  return [`${at + 1}. ${question} ${verdict}`, ...lines].join('\n');
}

/** Wraps a sentence to the terminal. In a pipe, each stays on one line. */
function fitted(text: string, indent: string): string {
  const { isTTY, columns } = process.stdout;
  return isTTY && columns > 0 ? wrapIndented(text, indent, columns).join('\n') : indent + text;
}

/** An answer that was not computed is null, so that a script cannot take it for "none". */
function jsonOf({ possible, reasons, history, run, start, candidates, safety }: TableSolution) {
  const { names, logs, crashed } = start;
  return {
    possible,
    canWin: candidates?.filter(({ run }) => run).map(({ name }) => name) ?? null,
    safeThrough: safety?.safe.length ?? null,
    committableThrough: safety?.committableThrough ?? null,
    table: names.map((name, node) => ({ name, log: logs[node] })),
    crashed: crashed.map((node) => names[node]),
    reason: reasons.join(' ') || null,
    history: run && history,
    candidates: candidates?.map(({ run, ...candidate }) => candidate) ?? null,
    losses: safety?.losses.map(({ run, ...loss }) => loss) ?? null,
  };
}
