/**
 * Checks that each state in the picture looks like what it means, in every theme. picture.test.ts shows that the markup
 * is true, and this test gives the same markup to Chromium, with the page's style sheet.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type Palette, palettes, termFills } from '../../../src/screens/picture/palette.ts';
import { pageParts } from '../../../src/screens/web/page-html.ts';
import { endWithTest } from '../../helpers/resources.ts';
import { missing } from '../../helpers/tools.ts';
import { newPage, openBrowser, type Page } from '../web/browser.ts';
import { pictureSize } from './page-in-node.ts';
import { type Colour, coloursOf, misplacedParts, type Paint, paintsOf } from './read-paint.ts';
import { all, dataOf } from './reading.ts';
import { lessons, playLesson, playStory, type Scene, stories } from './scenes.ts';

interface Look extends Paint {
  /** How much of its term's colour the fill has, from 0 to 1. NaN if the fill has another hue. */
  readonly strength: number;
  /** False if the part has a border in another hue than its term's. */
  readonly hasOwnEdge: boolean;
}

const isFilled = ({ strength }: Look) => strength >= 0.6;
/** A pale part shows its term mainly by its border. */
const isPale = ({ strength, hasOwnEdge }: Look) => strength <= 0.5 && hasOwnEdge;
const isGreen = ({ fill: [red = 0, green = 0] }: Look) => green > red + 30;
const isRed = ({ fill: [red = 0, green = 0] }: Look) => red > green + 10;
const isUnbroken = ({ border }: Look) => border === 'solid' || border === 'none';
const isBare = ({ isPatterned, isTicked }: Look) => !isPatterned && !isTicked;

const cell = (state: string) =>
  `:is(.logs, .disks) :not([data-cached="true"]) > .log-cell[data-state="${state}"]:not(:has(.fold))`;
const stage = '.stage:not([inert])';
const node = (role: string) => `${stage} .node .node-shape[data-phase="${role}"]::before`;
const reply = (state: string) =>
  `li:not(.earlier):not([data-wrong="true"]) .client-reply[data-state="${state}"]`;

/** How each part must look. All of them must also be visible. */
const rules: Readonly<Record<string, (look: Look) => boolean>> = {
  [cell('committed')]: (one) => isFilled(one) && isUnbroken(one) && !one.isPatterned,
  [cell('uncommitted')]: (one) => isPale(one) && one.border === 'dashed' && isBare(one),
  [cell('plain')]: (one) => isPale(one) && one.border === 'solid' && isBare(one),
  [cell('deleted')]: (one) => !isFilled(one) && one.isPatterned && !one.isTicked,
  '[data-slot] .log-cell > b': () => true,
  '.snapshot-card': isUnbroken,
  '[data-cached="true"] > .log-cell': isRed,
  '.log-key .committed::before': (one) => isFilled(one) && isUnbroken(one),
  '.log-key .uncommitted::before': (one) => isPale(one) && one.border === 'dashed',
  [node('leader')]: (one) => one.shape === 'circle' && isFilled(one) && isUnbroken(one),
  [node('follower')]: (one) => one.shape === 'circle' && isPale(one) && isUnbroken(one),
  [node('candidate')]: (one) => one.shape === 'diamond' && (one.term === null || isPale(one)),
  [node('preCandidate')]: (one) => one.shape === 'diamond' && isPale(one),
  [node('paused')]: (one) => one.shape === 'circle' && !isFilled(one),
  [node('dead')]: (one) => one.border === 'dashed' && isRed(one),
  [`${stage} .node-role`]: () => true,
  '.vote-dots [data-yes="true"]': (one) => !isRed(one) && one.border === 'solid',
  '.vote-dots [data-yes="false"]': isRed,
  '.lease[data-over="false"]': isFilled,
  '.lease[data-over="true"]': isPale,
  '.promise[data-over="false"]': (one) => isPale(one) && isUnbroken(one),
  '.promise[data-over="true"]': (one) => !isFilled(one) && !isUnbroken(one),
  '[data-reachable="true"]': (one) => !one.isStruck,
  '[data-reachable="false"]': (one) => one.isStruck,
  '.key-values li.stale': (one) => one.isPatterned,
  '.key-values li:not(.stale)': (one) => !one.isPatterned,
  [reply('done')]: isGreen,
  [reply('waiting')]: (one) => !isGreen(one) && one.border === 'dashed',
  [reply('refused')]: isRed,
  [reply('uncertain')]: isRed,
};

/** Together with a failover, these lessons have every part in `rules`. */
const lessonNames = [
  'first-write',
  'split-vote',
  'lost-entry',
  'lease',
  'fsync',
  'snapshot',
  'membership',
  'pre-vote',
];

/** Returns the markup of each scene that has a part in a state, colour or setting that no earlier scene has. */
async function distinctScenes(): Promise<Map<string, string>> {
  const [scenes, known] = [new Map<string, string>(), new Set<string>()];
  const visit = ({ name, body }: Scene) => {
    const { size } = known;
    const setting = [
      body.querySelector('main')?.className,
      dataOf(body.querySelector('.logs'), 'kind'),
    ];
    if (body.querySelector('.log-key') && body.querySelector('.column-label'))
      known.add(`${setting} label`);
    for (const selector of Object.keys(rules)) {
      for (const part of all(body, `.picture ${selector.replace('::before', '')}`)) {
        known.add(`${selector} ${setting} ${dataOf(part.closest('[data-emphasis]'), 'emphasis')}`);
        known.add(`${selector} ${dataOf(part, 'term')}`);
      }
    }
    if (known.size > size) scenes.set(name, body.innerHTML);
  };
  for (const lesson of lessons.filter(({ name }) => lessonNames.includes(name)))
    await playLesson(lesson, visit);
  await playStory(stories.failover, visit);
  return scenes;
}

/** The distances between colours at which they differ by more than rounding, and at which they clearly differ. */
const distances = { rounding: 4, clear: 50 } as const;

/** A part without a term is grey, so any fill that stands out from the background counts as full. */
function strengthOf(fill: Colour, ground: Colour, full: Colour | undefined): number {
  const fromGround = (colour: Colour) => colour.map((value, at) => value - (ground[at] ?? 0));
  const own = fromGround(fill);
  if (!full) return Number(Math.hypot(...own) > distances.clear);
  const whole = fromGround(full);
  const share = Math.hypot(...own) / Math.hypot(...whole);
  const off = Math.hypot(...own.map((value, at) => value - share * (whole[at] ?? 0)));
  return off <= distances.rounding ? share : Number.NaN;
}

async function faultsOn(page: Page, palette: Palette, unused: Set<string>): Promise<string[]> {
  const [ground = [], ...fills] = await coloursOf(page, ['transparent', ...termFills]);
  const edges = await coloursOf(page, palette.edges);
  const paints = await paintsOf(page, Object.keys(rules));
  const faults = Object.entries(rules).flatMap(([selector, isRight], at) => {
    const looks = (paints[at] ?? []).map((paint) => {
      const [full, edge] = [fills, edges].map((colours) => colours[Number(paint.term ?? -1)]);
      const hasOwnEdge = !Number.isNaN(strengthOf(paint.edge, ground, edge));
      return { ...paint, hasOwnEdge, strength: strengthOf(paint.fill, ground, full) };
    });
    if (looks.length > 0) unused.delete(selector);
    const wrong = looks.find((look) => !look.isVisible || !isRight(look));
    return wrong ? `${selector} looks like ${JSON.stringify(wrong)}` : [];
  });
  return [...faults, ...(await misplacedParts(page)).map((part) => `${part} is misplaced`)];
}

const faultsListedMax = 12;
const options = { skip: missing('chromium'), timeout: 600_000 };

test('each state has its own fill, border and shape in every theme', options, async (t) => {
  // The page in Node replaces the timers, so it must be done before the browser starts.
  const scenes = await distinctScenes();
  const page = await endWithTest(t, newPage(await openBrowser(t)));
  await page.setViewportSize({ width: pictureSize.width + 40, height: pictureSize.height + 400 });
  const still = '*, ::before, ::after { animation: none !important; transition: none !important }';
  await page.setContent(
    `<!doctype html><style>${pageParts().style}${still}</style><div id="page"></div>`,
  );
  // The theme "system" is the same as "light", unless the system is dark.
  await page.emulateMedia({ colorScheme: 'dark' });
  const [faults, unused] = [[] as string[], new Set(Object.keys(rules))];
  for (const [name, html] of scenes) {
    await page.evaluate(
      `void (document.getElementById('page').innerHTML = ${JSON.stringify(html)})`,
    );
    for (const [theme, palette] of Object.entries({ ...palettes, system: palettes.dark })) {
      await page.evaluate(`document.documentElement.dataset.theme = '${theme}'`);
      for (const fault of await faultsOn(page, palette, unused))
        faults.push(`${name}, ${theme}: ${fault}`);
    }
  }
  assert.deepEqual([...unused], [], `no scene has ${[...unused].join(' or ')}`);
  assert.equal(
    faults.length,
    0,
    [`${faults.length} faults:`, ...faults.slice(0, faultsListedMax)].join('\n'),
  );
});
