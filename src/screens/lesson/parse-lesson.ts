/**
 * Parses a lesson file, and reports its mistakes with line numbers. The format is documented in
 * docs/teaching/writing-lessons.md.
 */

import {
  badOption,
  checkFormatVersion,
  LetoError,
  MistakeList,
  shortened,
  shortMessage,
  toErrorData,
} from '../../core/base/index.ts';
import { matchName, nodesMax } from '../../core/control/index.ts';
import { parseCondition } from './conditions/parse-condition.ts';
import {
  type Action,
  type Cue,
  type Lesson,
  type LessonSettings,
  looks,
  needsRedis,
  type Play,
  plays,
  type Step,
  tracks,
} from './lesson.ts';
import { type Item, type Mistake, readLessonDocument, type Section } from './lesson-document.ts';
import { firstExcess, lessonLimits } from './lesson-limits.ts';
import type { LessonScene } from './lesson-scene.ts';
import { nouns } from './nouns.ts';
import {
  type ActionLine,
  checkLineOnRedis,
  type Expectation,
  parseActionLine,
} from './parse-actions.ts';
import { parseLayers, parsePointer } from './parse-direction.ts';
import { parseFormerly } from './parse-formerly.ts';
import { parseClusterItem, parseNodesItem } from './parse-settings.ts';
import { expectedReply, replyCondition } from './replies.ts';

/** The latest version of the lesson file format. A file without a `version` item has version 1. */
const lessonVersion = 6;
/** From this format version on, lessons keep the cluster's clock stopped and advance it themselves. */
const controlledTimeVersion = 2;
/** From this format version on, a lesson begins bare, and its steps say what is shown. */
const directedVersion = 3;
/** From this format version on, a step can be a title, begin with a fault, or suppose something. */
const stagedVersion = 4;
/** From this format version on, entries show whether they are committed only once a step has revealed that. */
const plainEntriesVersion = 5;
/** From this format version on, Next undoes what the student has done without being asked. */
const undoingVersion = 6;
/** From this format version on, the picture says that it hides commits only after a step has asked for that. */
const sparingNoteVersion = 6;

const headKeys = ['section', 'nodes', 'cluster', 'version', 'track', 'time'] as const;
const cueKeys = ['reveal', 'hide', 'point', 'then reveal', 'then point'] as const;
const stagingKeys = ['first', 'suppose'] as const;
const stepKeys = [
  'question',
  'choice',
  'right choice',
  'why not',
  'look',
  ...cueKeys,
  ...stagingKeys,
  'play',
  'nodes',
  'do',
  'repeat',
  'reply',
  'late reply',
  'when',
  'until',
  'show',
  'remember',
  'answer',
  'hint',
  'cluster',
  'formerly',
] as const;
type Key = (typeof headKeys)[number] | (typeof stepKeys)[number];

/** A bullet that begins with one of these is a mistyped item. Older lessons may begin one with a later key. */
const reservedWords = [...headKeys, ...stepKeys].filter(
  (key) => ![...cueKeys, ...stagingKeys, 'time', 'why not', 'formerly'].includes(key),
);

/** The keys that a section may have more than once. */
const repeatableKeys: readonly string[] = [
  'choice',
  'why not',
  'point',
  'then point',
  'first',
  'do',
  'repeat',
  'when',
  'until',
  'show',
  'remember',
];

/** The maximum number of mistakes listed in one error message. */
const mistakesShownMax = 10;
const mistakeLengthMax = 500;

/**
 * Reads a lesson. `file` names the file in messages, `name` is the name of the lesson.
 * @throws {LetoError} LETO_BAD_OPTION with every mistake and its line, LETO_DATA_FOREIGN when the file is for
 * a newer build
 */
export function parseLesson(text: string, file: string, name: string): Lesson {
  const parseWith = (mended: readonly string[]) => {
    const parser = new LessonParser(text, mended);
    parser.checkVersion(file);
    parser.checkLimits(file);
    return { ...parser.parse(name), parser };
  };
  // A line such as `- point:to discuss` makes no valid item, and stays the text that it is in earlier releases.
  const first = parseWith(cueKeys);
  const { parser, ...lesson } = first.parser.mistakes.length === 0 ? first : parseWith([]);
  if (parser.mistakes.length > 0) throw mistakesError(file, parser.mistakes);
  return { ...lesson, warnings: listed(file, parser.warnings) };
}

function mistakesError(file: string, mistakes: readonly Mistake[]): LetoError {
  return new MistakeList(listed(file, mistakes));
}

function listed(file: string, mistakes: readonly Mistake[]): string[] {
  const texts = mistakes
    .toSorted((a, b) => a.line - b.line)
    .slice(0, mistakesShownMax)
    .map(
      ({ line, message }) =>
        `${file}:${line}: ${shortened(shortMessage(message), mistakeLengthMax)}`,
    );
  const more = mistakes.length - texts.length;
  return [...texts, ...(more > 0 ? [`and ${more} more`] : [])];
}

class LessonParser {
  readonly mistakes: Mistake[];
  readonly warnings: readonly Mistake[];
  readonly #head: Section;
  readonly #sections: readonly Section[];
  #version = 1;
  #controlsTime = false;
  /** What the previous step has left on the screen. Null in a lesson of an earlier version. */
  #cue: Cue | null = null;
  /** True once a step has hidden commits by name. Until then, the students may not know the word. */
  #hasHiddenCommits = false;
  readonly #names = new Set<string>(Object.keys(nouns));

  constructor(text: string, mended: readonly string[]) {
    const keys = { all: [...headKeys, ...stepKeys], reserved: reservedWords, mended };
    const { head, steps, mistakes, warnings } = readLessonDocument(text, keys);
    this.warnings = warnings;
    this.#head = head;
    this.#sections = steps;
    this.mistakes = [...mistakes];
  }

  checkVersion(file: string): void {
    const [item] = itemsWith(this.#head.items, 'version');
    if (!item?.value) return;
    this.#version = Number(item.value);
    const isRunning = this.#oneOf(this.#head.items, 'time', ['stopped', 'running']) === 'running';
    this.#controlsTime = Number(item.value) >= controlledTimeVersion && !isRunning;
    if (Number(item.value) >= directedVersion)
      this.#cue = { subject: 'stage', layers: [], pointers: [] };
    if (/^[1-9]\d*$/.test(item.value)) checkFormatVersion(file, Number(item.value), lessonVersion);
    else
      this.#addMistake(item.line, `version is ${item.value}; write: - version: ${lessonVersion}`);
  }

  checkLimits(file: string): void {
    const excess = firstExcess(this.#head, this.#sections);
    if (excess) throw mistakesError(file, [excess]);
  }

  parse(name: string): Omit<Lesson, 'warnings'> {
    const { title, text, line } = this.#head;
    if (title === '') {
      this.mistakes.splice(0);
      this.#addMistake(1, 'the file begins with a title, as in: # My lesson');
      return {
        name,
        title,
        teaches: '',
        section: '',
        track: null,
        controlsTime: false,
        undoesDetours: false,
        settings: {},
        steps: [],
      };
    }
    const items = this.#itemsOf(this.#head, headKeys);
    const settings = { ...this.#settingsOf(items), ...(this.#controlsTime ? { speed: 0 } : {}) };
    for (let at = 1; at <= nodesMax; at += 1) this.#names.add(`n${at}`);
    if (text === '')
      this.#addMistake(line, 'say in a sentence under the title what the lesson teaches');
    if (this.#sections.length === 0)
      this.#addMistake(line, 'the lesson needs a step: ## What to do');
    const section = textOf(items, 'section');
    const steps = this.#withPreparation(this.#sections.map((one) => this.#stepOf(one, settings)));
    if (needsRedis({ settings, steps })) this.#checkCommandsOnRedis();
    const track = this.#oneOf(items, 'track', tracks);
    return {
      name,
      title,
      teaches: text.replace(/\n+/g, ' '),
      section,
      track,
      controlsTime: this.#controlsTime,
      undoesDetours: this.#version >= undoingVersion,
      settings,
      steps,
    };
  }

  #checkCommandsOnRedis(): void {
    const items = this.#sections.flatMap((section) => section.items);
    for (const item of actionItems(items)) this.#try(item, () => checkLineOnRedis(item.value));
  }

  /** Moves each hidden step into the `preparation` of the next visible step. */
  #withPreparation(all: readonly Step[]): readonly Step[] {
    const steps: Step[] = [];
    let preparation: Step[] = [];
    for (const [at, step] of all.entries()) {
      const line = this.#sections[at]?.line ?? 1;
      if (step.newCluster && preparation.length > 0) {
        this.#addMistake(
          line,
          'a new cluster would undo the hidden steps before it; start it in the first of them',
        );
      }
      if (step.play !== 'hidden') {
        const newCluster = (preparation[0] ?? step).newCluster;
        steps.push({ ...step, preparation, ...(newCluster ? { newCluster } : {}) });
        preparation = [];
      } else if (at < all.length - 1) preparation.push(step);
      else this.#addMistake(line, 'a hidden step prepares the next one, so it cannot be the last');
    }
    return steps;
  }

  #stepOf(section: Section, settings: LessonSettings): Step {
    const items = this.#itemsOf(section, stepKeys);
    if (section.text === '') this.#addMistake(section.line, 'say under the heading what to do');
    const conditions = (key: Key) =>
      this.#parseAll(items, key, (value) => parseCondition(value, this.#checkNode));
    const reply = textOf(items, 'reply');
    const until = conditions('until');
    const has = (...keys: readonly Key[]) => keys.some((key) => itemsWith(items, key).length > 0);
    const isDiscussion = !has('until', 'reply');
    if (isDiscussion && has('do', 'repeat')) {
      this.#addMistake(
        section.line,
        'the step needs an item until or reply, which says when it is done',
      );
    }
    const linesOf = (key: Key) => this.#actionLinesOf(items, key, reply);
    const [lines, repeated] = [linesOf('do'), linesOf('repeat')];
    const play = this.#playOf(items);
    const look = this.#oneOf(
      items,
      'look',
      this.#version < stagedVersion ? looks : [...looks, 'title' as const],
    );
    const step = {
      title: section.title,
      instructions: section.text,
      question: textOf(items, 'question'),
      ...choicesIn(items),
      look: look === 'title' ? null : look,
      ...this.#formerlyIn(items),
      isDiscussion,
      isFrame: play !== null && play !== 'hidden' && !isDiscussion && !has('question', 'answer'),
      play,
      preparation: [],
      opening: null,
      answer: textOf(items, 'answer'),
      hint: textOf(items, 'hint'),
      when: conditions('when'),
      actions: (scene: LessonScene) => actionsOf(lines, scene),
      leavesNoTrace: play === null && has('reply'),
      repeated: (scene: LessonScene) => actionsOf(repeated, scene),
      until: reply === '' ? until : [replyCondition(reply), ...until],
      show: conditions('show'),
      remember: this.#rememberedIn(items),
      cues: this.#cuesOf(items, look, play),
      ...(has('cluster', 'nodes')
        ? { newCluster: { ...settings, ...this.#settingsOf(items) } }
        : {}),
    };
    this.#checkQuestion(items);
    this.#checkChoices(items);
    return this.#withOpening(step, items);
  }

  #formerlyIn(items: readonly Item[]): Pick<Step, 'formerNumbers' | 'formerChoices'> {
    const parse = (value: string) => parseFormerly(value, choiceItems(items).length);
    return this.#parseAll(items, 'formerly', parse)[0] ?? { formerNumbers: [] };
  }

  /** Adds the actions that are performed before the step is shown. The step's preconditions then apply to those. */
  #withOpening(step: Step, items: readonly Item[]): Step {
    const expectation = { expects: expectedReply(''), isDeferred: false };
    const lines = this.#parseAll(items, 'first', (line) =>
      parseActionLine(line, expectation, this.#checkNode),
    );
    if (lines.length === 0) return step;
    const opening: Step = {
      ...step,
      ...{ isDiscussion: false, isFrame: false, play: step.play && 'hidden' },
      ...{ until: [], show: [], remember: {}, cues: null },
      actions: (scene) =>
        actionsOf(lines, scene)?.filter((one) => !isRepeatedKill(one, scene)) ?? null,
      repeated: () => [],
    };
    return { ...step, when: [], opening };
  }

  #cuesOf(items: readonly Item[], look: Step['look'] | 'title', play: Play | null): Step['cues'] {
    for (const { key, line } of stagingKeys.flatMap((key) => itemsWith(items, key))) {
      if (this.#version < stagedVersion)
        this.#addMistake(line, `${key} needs this under the title: - version: ${stagedVersion}`);
    }
    if (!this.#cue) {
      for (const { key, line } of cueKeys.flatMap((key) => itemsWith(items, key)))
        this.#addMistake(line, `${key} needs this under the title: - version: ${directedVersion}`);
      return null;
    }
    const layersOf = (key: Key) => this.#parseAll(items, key, parseLayers).flat();
    const supposition = textOf(items, 'suppose');
    const pointersOf = (key: Key) =>
      this.#parseAll(items, key, (value) =>
        parsePointer(value, this.#checkNode, supposition !== ''),
      );
    const hidden = layersOf('hide');
    const layers = [...this.#cue.layers, ...layersOf('reveal')].filter(
      (one) => !hidden.includes(one),
    );
    const subject = ((look !== 'title' && look) || this.#cue.subject) === 'logs' ? 'logs' : 'stage';
    const [pointers, later] = [pointersOf('point'), pointersOf('then point')];
    this.#cue = {
      subject,
      layers: [...new Set([...layers, ...layersOf('then reveal')])],
      pointers: later.length > 0 ? later : pointers,
    };
    const own = {
      ...(look === 'title' && { title: this.#head.title }),
      ...(supposition !== '' && { supposition }),
      ...(play === 'loop' && { loops: true }),
    };
    this.#hasHiddenCommits ||= hidden.includes('commits');
    const completed = (cue: Cue): Cue => ({ ...cue, ...own, ...this.#commitmentOf(cue, items) });
    return { before: completed({ subject, layers, pointers }), after: completed(this.#cue) };
  }

  #commitmentOf(cue: Cue, items: readonly Item[]): Pick<Cue, 'hidesCommitment' | 'commitNote'> {
    if (this.#version < plainEntriesVersion || cue.layers.includes('commits')) return {};
    const plain = { hidesCommitment: true };
    if (this.#version < sparingNoteVersion) return { ...plain, commitNote: 'hidden' };
    if (!this.#hasHiddenCommits) return plain;
    if (!this.#cue?.layers.includes('commits')) return { ...plain, commitNote: 'hidden' };
    // This step is about commits, and reveals them when it ends.
    return textOf(items, 'question') === '' ? plain : { ...plain, commitNote: 'withAnswer' };
  }

  #playOf(items: readonly Item[]): Play | null {
    const [item] = itemsWith(items, 'play');
    if (!this.#controlsTime) {
      if (item)
        this.#addMistake(
          item.line,
          `play needs stopped time, and this under the title: - version: ${lessonVersion}`,
        );
      return null;
    }
    for (const { line } of actionItems(items).filter(({ value }) => /^speed\b/i.test(value))) {
      this.#addMistake(
        line,
        `this lesson controls time; instead of speed, use play: ${plays.join(', ')}`,
      );
    }
    return this.#oneOf(items, 'play', plays) ?? 'slow';
  }

  #checkChoices(items: readonly Item[]): void {
    const choices = choiceItems(items);
    const { choicesMin, choicesMax } = lessonLimits;
    for (const [at, { key, line }] of items.entries()) {
      if (key === 'why not' && items[at - 1]?.key !== 'choice')
        this.#addMistake(line, 'put why not directly after the wrong choice that it is about');
    }
    const [first] = choices;
    if (!first) return;
    if (choices.length < choicesMin || choices.length > choicesMax) {
      this.#addMistake(
        (choices[choicesMax] ?? first).line,
        `a step offers ${choicesMin} to ${choicesMax} choices`,
      );
    }
    if (textOf(items, 'question') === '')
      this.#addMistake(first.line, 'choices need an item question');
  }

  #oneOf<T extends string>(items: readonly Item[], key: Key, words: readonly T[]): T | null {
    const [item] = itemsWith(items, key);
    const word = words.find((one) => one === item?.value.toLowerCase());
    if (item && !word)
      this.#addMistake(item.line, `${key} can't be ${item.value}; use ${words.join(', ')}`);
    return word ?? null;
  }

  #checkQuestion(items: readonly Item[]): void {
    const [[question], [answer]] = [itemsWith(items, 'question'), itemsWith(items, 'answer')];
    if (question && !answer) this.#addMistake(question.line, 'the question needs an item answer');
  }

  #actionLinesOf(items: readonly Item[], key: Key, reply: string): readonly ActionLine[] {
    const late = textOf(items, 'late reply');
    const expectation: Expectation = {
      expects: expectedReply(late === '' ? reply : late),
      isDeferred: late !== '',
      ...(this.#controlsTime && late + reply !== '' ? { needsReply: true } : {}),
    };
    // Lessons of earlier versions were written when no change of members was refused, and may rely on that.
    const forced = (line: string) => line.replace(/^(add|promote|remove)(?=\s|$)/i, '$& --force');
    return this.#parseAll(items, key, (line) =>
      parseActionLine(this.#cue ? line : forced(line), expectation, this.#checkNode),
    );
  }

  /** Reads `- remember: old = leader`; later lines may then say `old`. */
  #rememberedIn(items: readonly Item[]): Record<string, string> {
    const pairs = itemsWith(items, 'remember').flatMap((item) =>
      this.#try(item, () => {
        const [, name, noun] = /^([a-z]\w*) = (\w+)$/.exec(item.value) ?? [];
        if (name === undefined || noun === undefined) {
          throw badOption('write it as: - remember: old = leader');
        }
        if (Object.hasOwn(nouns, name)) throw badOption(`${name} already has a meaning`);
        const { nameLengthMax } = lessonLimits;
        if (name.length > nameLengthMax) {
          throw badOption(`a name has at most ${nameLengthMax} characters`);
        }
        this.#checkNode(noun);
        return [name, noun] as const;
      }),
    );
    for (const [name] of pairs) this.#names.add(name);
    return Object.fromEntries(pairs);
  }

  readonly #checkNode = (name: string): void => {
    if (this.#names.has(name) || this.#names.has(matchName(name, [...this.#names]))) return;
    const known = [...this.#names].filter((one) => !/^n\d$/.test(one)).join(', ');
    throw badOption(`no node is called ${name}; use n1 to n${nodesMax}, ${known}`);
  };

  #settingsOf(items: readonly Item[]): LessonSettings {
    const settings: LessonSettings = Object.assign(
      {},
      ...this.#parseAll(items, 'nodes', parseNodesItem),
      ...this.#parseAll(items, 'cluster', parseClusterItem),
    );
    if (settings.engine === 'sentinel' && this.#controlsTime) {
      const line = itemsWith(items, 'cluster')[0]?.line ?? 1;
      this.#addMistake(
        line,
        "Redis's time cannot be stopped; write under the title: - time: running",
      );
    }
    return settings;
  }

  /** Returns the non-empty items with known keys. Records a mistake for each unknown, empty or duplicate item. */
  #itemsOf({ items }: Section, known: readonly string[]): readonly Item[] {
    const seen = new Set<string>();
    for (const { key, value, line } of items) {
      if (!known.includes(key)) {
        this.#addMistake(line, `there is no item ${key} here; use ${known.join(', ')}`);
      } else if (value === '') this.#addMistake(line, `${key} is empty`);
      else if (seen.has(key) && !repeatableKeys.includes(key)) {
        this.#addMistake(line, `${key} is there twice`);
      }
      seen.add(key);
    }
    return items.filter(({ key, value }) => known.includes(key) && value !== '');
  }

  #parseAll<T>(items: readonly Item[], key: Key, parse: (value: string) => T): readonly T[] {
    return itemsWith(items, key).flatMap((item) => this.#try(item, () => parse(item.value)));
  }

  #try<T>({ line }: Item, parse: () => T): readonly T[] {
    try {
      return [parse()];
    } catch (error) {
      if (!(error instanceof LetoError)) throw error;
      this.#addMistake(line, toErrorData(error).message);
      return [];
    }
  }

  #addMistake(line: number, message: string): void {
    this.mistakes.push({ line, message });
  }
}

function itemsWith(items: readonly Item[], key: Key): readonly Item[] {
  return items.filter((item) => item.key === key);
}

function actionItems(items: readonly Item[]): readonly Item[] {
  return (['first', 'do', 'repeat'] as const).flatMap((key) => itemsWith(items, key));
}

function choiceItems(items: readonly Item[]): readonly Item[] {
  return items.filter(({ key }) => key === 'choice' || key === 'right choice');
}

function choicesIn(items: readonly Item[]): Pick<Step, 'choices' | 'correct' | 'rebuttals'> {
  const choices = choiceItems(items);
  const at = choices.findIndex(({ key }) => key === 'right choice');
  const rebuttals = choices
    .map((choice) => items[items.indexOf(choice) + 1])
    .map((next) => (next?.key === 'why not' ? next.value : ''));
  return { choices: choices.map(({ value }) => value), rebuttals, correct: at < 0 ? null : at };
}

function textOf(items: readonly Item[], key: Key): string {
  return itemsWith(items, key)[0]?.value ?? '';
}

function actionsOf(lines: readonly ActionLine[], scene: LessonScene): readonly Action[] | null {
  const actions: Action[] = [];
  for (const line of lines) {
    const own = line(scene);
    if (own === null) return null;
    actions.push(...own);
  }
  return actions;
}

/** True for the kill of a node that a student has killed already. The other faults can be made twice. */
function isRepeatedKill(action: Action, { view }: LessonScene): boolean {
  if (action.type !== 'intent' || action.intent.type !== 'kill') return false;
  const { target } = action.intent;
  return view.nodes.some(({ id, state }) => id === target && state === 'dead');
}
