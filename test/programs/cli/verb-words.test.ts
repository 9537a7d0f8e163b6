/** A command must parse to the same cluster action, or the same error, in a shell and at the terminal UI's `:` prompt. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Command, CommanderError, InvalidArgumentError } from 'commander';
import { LetoError } from '../../../src/core/base/index.ts';
import {
  type Intent,
  type IntentVerb,
  intentVerbs,
  isOption,
  parseVerbLine,
  type VerbField,
  verbGroups,
  verbs,
} from '../../../src/core/control/index.ts';
import { quoteWord, splitVerbLine } from '../../../src/core/control/verbs/quoting.ts';
import { buildProgram } from '../../../src/programs/cli/cluster/program.ts';
import {
  readClusterOptions,
  type UpFlags,
} from '../../../src/programs/cli/cluster/up/up-options.ts';
import { addGlobalOptions } from '../../../src/programs/cli/cluster/verbs/verb.ts';
import { fc } from '../../helpers/fast-check.ts';
import { atEnd } from '../../helpers/resources.ts';

/** The result of parsing a command: the cluster action that it requests, or the message of a usage error. */
type Outcome = Intent | string;

function outcomeOf(parse: () => Intent | undefined): Outcome | undefined {
  try {
    return parse();
  } catch (error) {
    if (error instanceof CommanderError) return error.message.replace(/^error: /, '');
    if (error instanceof LetoError && error.code === 'LETO_BAD_OPTION') return error.message;
    throw error;
  }
}

/**
 * All cases reuse this argument array and one parser, because building the parser takes longer than parsing. No
 * subcommand is executed.
 */
const argv = ['node', 'leto-cluster'];
let dispatched: Intent | undefined;
const program = buildProgram(argv, async (intent) => {
  dispatched = intent;
});
for (const command of [program, ...program.commands]) command.configureOutput({ outputError() {} });
for (const [at, { type }] of verbs.entries()) {
  if (type === 'shell') program.commands[at]?.action(() => {});
}
for (const nested of program.commands.flatMap(({ commands }) => commands)) nested.action(() => {});

/** Parses the words as a shell command line. Returns undefined if they are valid but request no cluster action. */
function inShell(words: readonly string[]): Outcome | undefined {
  argv.splice(2, argv.length, ...words);
  dispatched = undefined;
  return outcomeOf(() => program.parse(argv) && dispatched);
}

const onLine = (line: string) => outcomeOf(() => parseVerbLine(line));

const ends = { from: 'n1', to: 'n2', oneWay: false };
const link = { type: 'link', ...ends, drop: 0, delayMs: 0, jitterMs: 0 } as const;
const record = (file: string) => ({ type: 'record', isOn: true, file }) as const;

const lines: readonly (readonly [line: string, expected: Intent | RegExp])[] = [
  // Where and how options are written
  ['link n1 n2', link],
  ['link n1 n2 --drop=0.3', { ...link, drop: 0.3 }],
  ['link --delay 5 n1 --jitter=2 n2', { ...link, delayMs: 5, jitterMs: 2 }],
  ['link n1 n2 --drop 0.1 --drop 0.3', { ...link, drop: 0.3 }],
  ['cut --one-way n1 n2', { type: 'cut', ...ends, oneWay: true }],
  ['cut n1 n2 --one-way --one-way', { type: 'cut', ...ends, oneWay: true }],
  ['--json cut n1 --no-color n2', { type: 'cut', ...ends }],
  ['cut --one-way -- n1 n2', { type: 'cut', ...ends, oneWay: true }],
  ['record -- --stop', record('--stop')],
  ['cut n1 n2 -- --one-way', /^too many arguments for 'cut'/],
  // Unknown options
  ['link n1 n2 --dorp 0.3', /^unknown option '--dorp' \(Did you mean --drop\?\)$/],
  ['link n1 n2 --dorp=0.3', /^unknown option '--dorp' \(Did you mean --drop\?\)$/],
  ['link n1 n2 --DROP 0.3', /^unknown option '--DROP' \(Did you mean --drop\?\)$/],
  ['link n1 n2 -drop 0.3', /^unknown option '-drop' \(Did you mean --drop\?\)$/],
  ['link n1 n2 --one-way-only', /^unknown option '--one-way-only'/],
  ['record --stpo', /^unknown option '--stpo' \(Did you mean --stop\?\)$/],
  ['kill n1 -9', /^too many arguments for 'kill'/],
  ['kill n1 --force', /^unknown option '--force'; write it as: kill <node\|leader\|all>$/],
  // Missing and extra arguments
  ['link n1 n2 --drop', /^option '--drop <share>' argument missing$/],
  ['link n1 n2 --drop --delay 5', /^option '--drop <share>' argument '--delay' is invalid/],
  ['link n1 n2 --one-way 5', /^too many arguments for 'link'/],
  ['cut n1 n2 --one-way=no', /^option '--one-way' takes no value$/],
  ['kill', /^missing required argument 'node'; write it as: kill <node\|leader\|all>$/],
  ['kill n1 n2', /^too many arguments for 'kill'; write it as: kill <node\|leader\|all>$/],
  ['undo 2', /^too many arguments for 'undo'; write it as: undo$/],
  ['heal n1', /^n1 has links to all other nodes; name the other end too/],
  ['disk n1 slow', /^slow takes milliseconds/],
  ['disk n1 full 5', /^full takes no milliseconds/],
  ['record', { type: 'record', isOn: true }],
  ['record a --stop', /^give a file to record to, or --stop/],
  // Numbers and their ranges
  ['speed .5', { type: 'speed', factor: 0.5 }],
  ['speed 1e-1', { type: 'speed', factor: 0.1 }],
  ['speed -0', { type: 'speed', factor: 0 }],
  ['step', { type: 'step', count: 1 }],
  ['disk n1 slow 0.5', { type: 'disk', target: 'n1', fault: { type: 'slow', delayMs: 0.5 } }],
  ['speed -1', /^speed is -1; it must be 0/],
  ['speed 0.1.2', /^value '0.1.2' is invalid for argument 'factor'\. It must be a number or/],
  ['step 1.5', /^steps is 1.5; it must be a whole number/],
  ['link n1 n2 --delay -5', /^delay is -5; it must be from 0 to 60000 ms$/],
  ['link n1 n2 --drop Infinity', /It must be a number from 0 to 1/],
  // Units, letter case and dashes
  [
    'link n1 n2 --delay 2s --jitter 5ms --drop 30%',
    { ...link, delayMs: 2000, jitterMs: 5, drop: 0.3 },
  ],
  ['link n1 n2 --delay 2 s --drop=30 %', { ...link, delayMs: 2000, drop: 0.3 }],
  ['link --delay 2 s m', { ...link, from: 's', to: 'm', delayMs: 2 }],
  ['disk n1 slow 1 s', { type: 'disk', target: 'n1', fault: { type: 'slow', delayMs: 1000 } }],
  ['speed 10%', { type: 'speed', factor: 0.1 }],
  ['kill ALL', { type: 'kill', target: 'all' }],
  ['link n1 n2 --drop 30', /'30' is invalid\. .*; write 30% or 0\.3\.$/],
  ['link n1 n2 --delay 1,5 s', /so write 1\.5 s\.$/],
  ['step 1,000', /so write 1000 or 1\.000\.$/],
  ['link n1 n2 –drop 0.3', /^–drop has an en dash, .*; type --drop$/],
  ['kill n1 —json', /^—json has an em dash, .*; type --json$/],
  ['record –draft', record('–draft')],
  // Empty words, quotes and white space
  ['link n1 n2 --drop=', /argument '' is invalid\. It must be a number/],
  ["speed ''", /It must be a number/],
  ['record ""', /It must be the name of a file\.$/],
  ['partition n1, n2', /^each group of a partition needs one node or more/],
  ['partition \'n1,n2\' "n3"', { type: 'partition', groups: [['n1', 'n2'], ['n3']] }],
  ['link n1 n2 --drop="0.3"', { ...link, drop: 0.3 }],
  ['record "my run.jsonl"', record('my run.jsonl')],
  ['record "C:\\new\\run.jsonl"', record('C:\\new\\run.jsonl')],
  ["record monday's.jsonl", record("monday's.jsonl")],
  ['  kill\t n1 ', { type: 'kill', target: 'n1' }],
  // Misspelt subcommands and values
  ['kil leader', /^unknown command 'kil' \(Did you mean kill\?\)$/],
  ['KILL leader', /^unknown command 'KILL' \(Did you mean kill\?\)$/],
  ['lnik n1 n2 --drop 0.3', /^unknown command 'lnik' \(Did you mean link\?\)$/],
  ['toString', /^unknown command '\(hidden\)'; leto-cluster --help lists the subcommands$/],
  ['disk n1 Full', /It must be one of ok, slow, full, failing, lying\. \(Did you mean full\?\)$/],
];

test("a command is parsed the same way in a shell and at the terminal UI's command prompt", () => {
  for (const [line, expected] of lines) {
    const outcome = onLine(line);
    if (expected instanceof RegExp) assert.match(String(outcome), expected, line);
    else assert.deepEqual(outcome, expected, line);
    assert.deepEqual(inShell(splitVerbLine(line)), outcome, line);
  }
});

test('CLI flags accept sizes and durations with units, even with a space before the unit, as in `--max-memory 512 MB`', () => {
  const optionsOf = (line: string) => {
    const words = line.split(' ');
    assert.equal(inShell(words), undefined, line);
    return program.commands.find((command) => command.name() === words[0])?.opts() ?? {};
  };
  const up = optionsOf(
    'up --max-memory 512 MB --heartbeat 0.1s --election-timeout 1..2 s --speed 50%',
  );
  assert.deepEqual(readClusterOptions(up as UpFlags, 'a'), {
    options: {
      name: 'a',
      maxMemoryBytes: 512 * 1024 ** 2,
      heartbeatMs: 100,
      electionTimeoutMs: [1000, 2000],
      speed: 0.5,
      preVote: true,
      checkQuorum: true,
    },
    warnings: [],
  });
  const { warnings } = readClusterOptions(optionsOf('up --max-memory 512') as UpFlags, 'a');
  assert.match(warnings.join(), /^--max-memory 512 means 512 bytes/);
  assert.equal(optionsOf('up --wait-timeout 1m').waitTimeout, 60);
  assert.equal(optionsOf('check --seconds 2m').seconds, 120);
  assert.equal(optionsOf('bench --seconds 500ms').seconds, 0.5);
  assert.match(String(inShell(['up', '–nodes', '5'])), /^–nodes has an en dash, .*; type --nodes$/);
  assert.match(String(inShell(['up', '--data-dir', '5', 'm'])), /^too many arguments/);
});

test("the terminal UI's command prompt says when a command works only in a shell, and shows usage for --help", () => {
  assert.equal(onLine('log n1 --from 3'), 'log runs only in a shell: leto-cluster log n1 --from 3');
  assert.match(String(onLine('kill n1 --name demo')), /^--name works only in a shell/);
  assert.deepEqual(inShell(['--name', 'kill', 'heal', '--name=demo']), { type: 'heal' });
  assert.match(String(onLine('record "my run')), /^a quote is not closed/);
  for (const line of ['resume --help', 'resume -h', 'help resume']) {
    assert.equal(onLine(line), 'resume <node|all>: resumes a paused node');
  }
});

/**
 * Parses a subcommand's arguments and options with commander alone, as earlier releases did, so that our parser can be
 * compared with it.
 */
function byCommander(verb: IntentVerb, words: readonly string[]): Outcome | undefined {
  const root = addGlobalOptions(new Command()).exitOverride();
  const command = root.configureOutput({ outputError() {} }).command(verb.name);
  const values: Record<string, unknown> = {};
  for (const [key, field] of Object.entries(verb.fields)) {
    values[key] = field.fallback;
    const keep = (word: string) => {
      values[key] = valueAfter(field, values[key], word);
    };
    if (!isOption(field)) command.argument(field.syntax, '', keep);
    else command.option(field.syntax, '', keep);
  }
  command.action(() => {});
  return outcomeOf(
    () => root.parse([verb.name, ...words], { from: 'user' }) && verb.toIntent(values),
  );
}

function valueAfter({ form, kind }: VerbField, before: unknown, word: string): unknown {
  const value = form === 'flag' ? true : kind.read(word);
  if (value === null) throw new InvalidArgumentError('');
  return form === 'repeated' ? [...((before ?? []) as unknown[]), value] : value;
}

const oddWords = [
  ...['n1', 'n2', 'N1', 'leader', 'all', 'n1,n2', 'n3,', 'slow', 'ok', 'a b', "it's", '', '-'],
  ...['0', '1', '0.3', '.5', '1e2', '-5', '-.5', '70000', '0x10', '1.2.3'],
  ...['--', '--dorp', '--drop=0.3', '--delay=', '--one-way=1', '--Stop', '-x'],
];

/**
 * Generates a command line by taking an example of a subcommand, inserting random words (including its own options),
 * and sometimes removing a word.
 */
const randomWords = fc.constantFrom(...intentVerbs).chain((verb) => {
  const options = Object.values(verb.fields).filter(isOption);
  const word = fc.oneof(
    fc.constantFrom(...oddWords),
    fc.constantFrom('--', ...options.map(({ name }) => name)),
  );
  const edit = fc.tuple(fc.nat(5), fc.nat(1), fc.array(word, { maxLength: 2 }));
  const edits = fc.array(edit, { minLength: 1, maxLength: 2 });
  return fc.tuple(fc.constantFrom(...verb.examples), edits).map(([example, changes]) => {
    const words = example.split(' ').slice(1);
    for (const [at, removed, added] of changes) words.splice(at, removed, ...added);
    return { name: verb.name, words };
  });
});

test("the CLI and the terminal UI's prompt parse random command lines the same way as the commander package", async (t) => {
  // Most of these lines cause three errors, whose stacks would take longer than the parsing.
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = 0;
  atEnd(t, () => Object.assign(Error, { stackTraceLimit }));
  const counts = { accepted: 0, refused: 0 };
  await fc.assert(
    fc.property(randomWords, ({ name, words }) => {
      const outcome = inShell([name, ...words]);
      assert.deepEqual(onLine([name, ...words].map(quoteWord).join(' ')), outcome);
      const verb = intentVerbs.find((one) => one.name === name);
      const reference = verb && byCommander(verb, words);
      if (typeof outcome === 'string') assert.equal(typeof reference, 'string', outcome);
      else assert.deepEqual(outcome, reference);
      counts[typeof outcome === 'string' ? 'refused' : 'accepted'] += 1;
    }),
    { numRuns: 1000 },
  );
  assert.ok(counts.accepted > 200 && counts.refused > 200, JSON.stringify(counts));
});

function helpAt80Columns(command: Command): string {
  let help = '';
  const output = { getOutHelpWidth: () => 80, writeOut: (text: string) => (help += text) };
  command.configureOutput(output).outputHelp();
  return help;
}

test('every example in the help texts parses, and no help line exceeds 80 columns', () => {
  for (const command of [program, ...program.commands]) {
    const help = helpAt80Columns(command);
    const examples = [...help.matchAll(/^ {2}leto-cluster (.+?)(?: {2}.*| > .*)?$/gm)];
    assert.ok(examples.length > 0, command.name());
    for (const [, example = ''] of examples) {
      const outcome = inShell(splitVerbLine(example));
      assert.notEqual(typeof outcome, 'string', `${example}: ${outcome}`);
    }
    for (const line of help.split('\n')) assert.ok(line.length <= 80, line);
  }
});

test('--help starts with three examples, and lists each subcommand on one line under its group', () => {
  const [, , examples = '', ...sections] = helpAt80Columns(program).split('\n\n');
  assert.match(examples, /^Examples:(\n {2}leto-cluster .*){3}$/);
  for (const [at, group] of Object.keys(verbGroups).entries()) {
    const [heading = '', ...rows] = sections[at]?.split('\n') ?? [];
    assert.match(heading, new RegExp(`^${group}: `, 'i'));
    assert.deepEqual(
      rows.map((row) => row.trim().split(/ {2,}/)),
      verbs.filter((verb) => verb.group === group).map(({ name, summary }) => [name, summary]),
    );
  }
});
