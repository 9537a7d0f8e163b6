/**
 * Clicks and types at random on the page for several minutes. The browser must log no errors, and
 * once all faults are repaired, the page must match the cluster's status.
 */

import { Prng } from '../../src/core/base/prng.ts';
import type { Intent } from '../../src/core/control/index.ts';
import { LocalCluster } from '../../src/engines/cluster/index.ts';
import { withClient } from '../../src/programs/cli/cluster/show/web-page.ts';
import { WebServer } from '../../src/screens/web/index.ts';
import { shortPause } from '../../test/helpers/load.ts';
import { Cleanups, endWithTest } from '../../test/helpers/resources.ts';
import { type Locator, openBrowser, type Page } from '../../test/screens/web/browser.ts';

interface PageMonkeyOptions {
  readonly minutes: number;
  readonly seed: number;
  /** Called after each minute with the number of actions so far. */
  readonly onRest: (minute: number, actions: number) => void;
}

const sizes = [
  { width: 1280, height: 720 },
  { width: 1920, height: 1080 },
  { width: 390, height: 844 },
] as const;
/** The page's keys, except R, which would write recordings to the current folder. */
const keys = [
  ' ',
  'n',
  '[',
  ']',
  'w',
  '?',
  'Escape',
  'ArrowUp',
  'ArrowDown',
  'Enter',
  'Tab',
  'N',
].concat([...'xrpihteVsLuaATkj']);
const lines = ['set a b', 'get a', 'incr n', 'kill leader', 'x y z', '"', 'raft log', 'why 3'];
const nodesKept = 3;
/** How long a click waits for its target, which may have disappeared in the meantime. */
const clickMsMax = 500;
/**
 * How long to keep retrying a repair, because requests from the page that are still in flight can
 * cause new faults.
 */
const repairMsMax = 30_000;
/** How long the page may take to match the cluster's status. */
const comparisonMsMax = 30_000;

/**
 * Returns the browser's console messages and errors, plus an error if the page did not match the
 * cluster's status.
 */
export async function runPageMonkey(options: PageMonkeyOptions): Promise<readonly string[]> {
  const { minutes, seed, onRest } = options;
  const cleanups = new Cleanups();
  try {
    const cluster = await endWithTest(cleanups, LocalCluster.start({ port: 0 }));
    const backend = withClient(cluster, {});
    const started = WebServer.start({ backend, host: '127.0.0.1', port: 0 });
    const { address } = await endWithTest(cleanups, started);
    const browser = await openBrowser(cleanups);
    const page = await browser.newPage({ viewport: sizes[0] });
    const complaints: string[] = [];
    page.on('console', (message) => complaints.push(message.text()));
    page.on('pageerror', (error) => complaints.push(error.stack ?? error.message));
    await page.goto(address.presenter);
    const prng = new Prng(seed);
    let actions = 0;
    try {
      for (let minute = 1; minute <= minutes; minute += 1) {
        const endMs = performance.now() + 60_000;
        for (; performance.now() < endMs; actions += 1) await act(page, prng);
        await repairWithRetries(cluster);
        await compare(page, cluster);
        onRest(minute, actions);
      }
    } catch (error) {
      // Add the error to the list instead of throwing, because the page's earlier messages usually
      // explain the failure.
      complaints.push(error instanceof Error ? (error.stack ?? error.message) : String(error));
    }
    return complaints;
  } finally {
    await cleanups.run();
  }
}

async function act(page: Page, prng: Prng): Promise<void> {
  const chance = prng.below(20);
  if (chance < 9) await page.keyboard.press(pick(prng, keys));
  else if (chance < 14) await clickAny(page.locator('button:visible, [role=button]:visible'), prng);
  else if (chance < 16) await chooseAny(page.locator('select:visible'), prng);
  else if (chance < 18) await drawLine(page, prng);
  else if (chance < 19) await page.setViewportSize(pick(prng, sizes));
  else {
    await page.keyboard.press(':');
    await page.keyboard.type(`${pick(prng, lines)}\n`);
    await page.keyboard.press('Escape');
  }
}

/**
 * Clicks a random target. Failures are ignored, because a target may be behind a dialog or may have
 * just disappeared.
 */
async function clickAny(targets: Locator, prng: Prng): Promise<void> {
  const count = await targets.count();
  if (count === 0) return;
  const target = targets.nth(prng.below(count));
  await target.click({ timeout: clickMsMax }).catch(() => {});
}

async function chooseAny(lists: Locator, prng: Prng): Promise<void> {
  const count = await lists.count();
  if (count === 0) return;
  const list = lists.nth(prng.below(count));
  const options = await list.locator('option').count();
  await list.selectOption({ index: prng.below(options) }, { timeout: clickMsMax }).catch(() => {});
}

async function drawLine(page: Page, prng: Prng): Promise<void> {
  const box = await page.locator('.stage').boundingBox();
  if (!box) return;
  const place = () =>
    [box.x + prng.below(Math.ceil(box.width)), box.y + prng.below(Math.ceil(box.height))] as const;
  await page.mouse.move(...place());
  await page.mouse.down();
  await page.mouse.move(...place());
  await page.mouse.up();
}

function pick<T>(prng: Prng, values: readonly T[]): T {
  return values[prng.below(values.length)] as T;
}

async function repairWithRetries(cluster: LocalCluster): Promise<void> {
  const endMs = performance.now() + repairMsMax;
  for (;;) {
    try {
      await repair(cluster);
      return;
    } catch (error) {
      if (performance.now() > endMs) throw error;
      await shortPause();
    }
  }
}

/** Repairs all faults, and removes nodes beyond the first `nodesKept`. */
async function repair(cluster: LocalCluster): Promise<void> {
  const intents: readonly Intent[] = [
    { type: 'speed', factor: 1 },
    { type: 'heal' },
    { type: 'resume', target: 'all' },
    { type: 'restart', target: 'all' },
  ];
  for (const intent of intents) await cluster.dispatch(intent);
  for (const { node } of cluster.status().faults.disks) {
    await cluster.dispatch({ type: 'disk', target: node, fault: { type: 'ok' } });
  }
  await cluster.dispatch({ type: 'restart', target: 'all' });
  await cluster.waitForReady();
  for (const { id } of cluster.status().nodes.slice(nodesKept)) {
    await cluster.dispatch({ type: 'remove', target: id });
  }
  await cluster.waitForReady();
}

/**
 * Waits until the page shows each node's actual role and term. It polls, because late clicks may
 * still change them.
 */
async function compare(page: Page, cluster: LocalCluster): Promise<void> {
  await page.keyboard.press('Escape');
  await page.locator('dialog').waitFor({ state: 'detached' });
  const back = page.getByRole('button', { name: 'Back to now' });
  if ((await back.count()) > 0) await back.click();
  const endMs = performance.now() + comparisonMsMax;
  for (;;) {
    const shown = await page.locator('[data-node]').allTextContents();
    const { nodes } = cluster.status();
    const isRight = ({ id, term, role }: (typeof nodes)[number]) =>
      shown.some((label) => label.startsWith(`${id} term ${term} `) && label.endsWith(` ${role}`));
    if (shown.length === nodes.length && nodes.every(isRight)) return;
    if (performance.now() > endMs) {
      const real = nodes.map(({ id, term, role }) => `${id} term ${term} ${role}`);
      throw new Error(`the page shows ${shown.join(', ')}, and the status ${real.join(', ')}`);
    }
  }
}
