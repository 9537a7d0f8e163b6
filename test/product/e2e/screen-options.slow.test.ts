/** What the options and environment variables of the terminal UI change in a real terminal. */

import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { before, type TestContext, test } from 'node:test';
import { eventLine, firstView, textOf } from '../../engines/recording/fixtures.ts';
import { Program, programFile } from '../../helpers/program.ts';
import { fileScope } from '../../helpers/resources.ts';
import { steadyFlags } from '../../helpers/timing.ts';
import { missing } from '../../helpers/tools.ts';
import { Terminal } from './terminal.ts';

const options = { skip: missing('tmux'), timeout: 240_000 };

const program = Program.create(fileScope());
const recording = join(program.home, 'run.jsonl');
const labNode = `-- ${process.execPath} ${join(program.home, 'lab', 'raft.mjs')}`;

before(async () => {
  writeFileSync(
    recording,
    textOf([{ t: 0, view: firstView() }, eventLine(3_600_000, 'n2', 'killed')]),
  );
  await program.run('lab', 'init', join(program.home, 'lab'), '--solution');
  await program.run('up', '-d', '-n', '1', '-p', '0', ...steadyFlags);
});

const isDrawn = /q (quit|leave|detach)/;
const hasStyles = (screen: string) => screen.includes('\x1b[');
const hasColours = (screen: string) => /[[;][34]8;[25];/.test(screen);

/**
 * Runs a subcommand until its screen matches, and ends it. Apart from `variables`, the environment has nothing that
 * affects the display.
 */
async function look(t: TestContext, line: string, variables = '', pattern = isDrawn) {
  const terminal = new Terminal(t, 120, 40, program.env);
  const home = `LETO_CLUSTER_HOME=${program.env.LETO_CLUSTER_HOME}`;
  const command = `env -i ${home} TERM=xterm-256color TZ=UTC ${variables} ${process.execPath} ${programFile}`;
  terminal.keys(`trap : INT; clear; ${command} ${line}; echo ended with $?`, 'Enter');
  await terminal.shows(pattern);
  const seen = { ...terminal.modes(), screen: terminal.colouredScreen() };
  terminal.keys('C-c');
  await terminal.shows(/ended with \d/);
  return seen;
}

const screens = {
  up: (flags: string) => `up --name own -n 1 -p 0 ${flags}`,
  attach: (flags: string) => `attach ${flags}`,
  replay: (flags: string) => `replay ${recording} ${flags}`,
  'lab up': (flags: string) => `lab up --name own -n 1 -p 0 ${flags} ${labNode}`,
};

for (const [verb, lineWith] of Object.entries(screens)) {
  test(
    `\`${verb}\` takes the mouse and draws in colour, unless it has --no-mouse, --theme mono or --no-color`,
    options,
    async (t) => {
      const featuresWith = async (flags: string) => {
        const { hasMouse, screen } = await look(t, lineWith(flags));
        return { hasMouse, hasColours: hasColours(screen), hasStyles: hasStyles(screen) };
      };
      assert.deepEqual(await featuresWith(''), {
        hasMouse: true,
        hasColours: true,
        hasStyles: true,
      });
      assert.deepEqual(await featuresWith('--no-mouse --theme mono'), {
        hasMouse: false,
        hasColours: false,
        hasStyles: true,
      });
      assert.equal((await featuresWith('--no-color')).hasStyles, false);
    },
  );
}

test(
  '`up --headless`, `lab up --headless` and `lesson --plain` print lines even in a terminal',
  options,
  async (t) => {
    const firstOutput = new RegExp(`n1 started|Press Enter|${isDrawn.source}`);
    for (const line of [
      screens.up('--headless'),
      screens['lab up']('--headless'),
      'lesson first-write -p 0 --plain',
    ])
      assert.equal((await look(t, line, '', firstOutput)).isAlternate, false, line);
  },
);

test('`lesson --no-color` draws without colours', options, async (t) => {
  const { screen } = await look(t, 'lesson first-write -p 0 --no-color');
  assert.equal(hasStyles(screen), false);
});

test('`attach --watch` refuses a key that would change the cluster', options, async (t) => {
  const terminal = new Terminal(t, 120, 40, { ...program.env, TERM: 'xterm-256color' });
  terminal.keys(`${process.execPath} ${programFile} attach --watch`, 'Enter');
  await terminal.shows(isDrawn);
  terminal.keys('x');
  assert.doesNotMatch(await terminal.shows(/this terminal changes nothing|DEAD/), /DEAD/);
});

/** Returns the last picture of the recording, which is the same in every run. */
async function lastPicture(t: TestContext, flags: string, variables = ''): Promise<string> {
  const { screen } = await look(t, screens.replay(`--at 60m ${flags}`), variables);
  assert.match(screen, /ended/);
  return screen;
}

test(
  'COLORFGBG chooses between the light and the dark theme, and --theme overrides it',
  options,
  async (t) => {
    const [dark, light] = [await lastPicture(t, ''), await lastPicture(t, '--theme light')];
    assert.notEqual(light, dark);
    assert.equal(await lastPicture(t, '', "COLORFGBG='0;15'"), light);
    assert.equal(await lastPicture(t, '--theme dark', "COLORFGBG='0;15'"), dark);
  },
);

test(
  'the environment sets the colour depth, the character set and the time zone of the terminal UI',
  options,
  async (t) => {
    const isAscii = (screen: string) => !screen.includes('╭');
    const hasTrueColours = (screen: string) => screen.includes('38;2;');
    const isPlain = (screen: string) => !hasStyles(screen);
    const effects = {
      'COLORTERM=truecolor': hasTrueColours,
      'FORCE_COLOR=3': hasTrueColours,
      'NO_COLOR=1': isPlain,
      'NODE_DISABLE_COLORS=1': isPlain,
      'TERM=linux': isAscii,
      'LC_ALL=C': isAscii,
      'LC_CTYPE=C': isAscii,
      'LANG=C': isAscii,
      'TZ=Asia/Kolkata': (screen: string) => screen.includes('09:34:05'),
    };
    const usual = await lastPicture(t, '');
    for (const [variable, shows] of Object.entries(effects))
      assert.deepEqual(
        [shows(usual), shows(await lastPicture(t, '', variable))],
        [false, true],
        variable,
      );
  },
);
