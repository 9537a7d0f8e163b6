/**
 * Tests the page in a real browser against a real cluster, checking each click against the
 * cluster's status.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import axe from 'axe-core';
import type { Locator, Page } from 'playwright-core';
import type { NodeStatus, Status } from '../../../src/core/control/index.ts';
import { LocalCluster } from '../../../src/engines/cluster/index.ts';
import { withClient } from '../../../src/programs/cli/cluster/show/web-page.ts';
import { WebServer } from '../../../src/screens/web/index.ts';
import { type CleanupScope, endWithTest, fileScope } from '../../helpers/resources.ts';
import { steadyTiming } from '../../helpers/timing.ts';
import { missing } from '../../helpers/tools.ts';
import { newPage, openBrowser } from './browser.ts';
import { checkAccessible } from './measure-page.ts';

const options = { skip: missing('chromium'), timeout: 300_000 };

/** How long to wait for the cluster to carry out a clicked action. */
const clusterTimeoutMs = 60_000;

interface OpenPage {
  readonly cluster: LocalCluster;
  readonly page: Page;
  /** Console messages and errors from the browser, such as Content-Security-Policy violations. */
  readonly consoleMessages: string[];
}

const fileWide = fileScope();
let shown: Promise<OpenPage> | null = null;

/** One cluster and one page serve most tests of this file. */
function show(): Promise<OpenPage> {
  shown ??= open(fileWide);
  return shown;
}

async function open(scope: CleanupScope): Promise<OpenPage> {
  const cluster = await endWithTest(scope, LocalCluster.start({ ...steadyTiming, port: 0 }));
  const source = withClient(cluster, {});
  const started = WebServer.start({ backend: source, host: '127.0.0.1', port: 0 });
  const server = await endWithTest(scope, started);
  const page = await newPage(await openBrowser(scope));
  const consoleMessages: string[] = [];
  page.on('console', (message) => consoleMessages.push(message.text()));
  page.on('pageerror', (error) => consoleMessages.push(error.message));
  await page.goto(server.address.presenter);
  await press(page, 'More');
  return { cluster, page, consoleMessages };
}

/** Resolves when the cluster's status satisfies `holds`. */
async function waitForStatus(
  cluster: LocalCluster,
  holds: (status: Status) => boolean,
): Promise<void> {
  await cluster.waitUntil(
    () => holds(cluster.status()),
    clusterTimeoutMs,
    'the status that a click asked for',
  );
}

function waitForState(
  cluster: LocalCluster,
  id: string,
  state: NodeStatus['state'],
): Promise<void> {
  return waitForStatus(cluster, ({ nodes }) =>
    nodes.some((node) => node.id === id && node.state === state),
  );
}

async function select(page: Page, id: string): Promise<void> {
  await page.locator(`[data-node=${id}]`).click();
  await page.getByRole('region', { name: `Node ${id}` }).waitFor();
}

function press(page: Page, name: string): Promise<void> {
  return page.getByRole('button', { name, exact: true }).click();
}

test('the Kill button kills the leader, and the Restart button restarts it', options, async () => {
  const { cluster, page } = await show();
  await cluster.waitForReady(clusterTimeoutMs);
  const { leader } = cluster.status();
  assert.ok(leader);
  await select(page, leader);
  await press(page, 'Kill');
  await page.getByRole('button', { name: new RegExp(`^${leader} .* dead$`) }).waitFor();
  await waitForState(cluster, leader, 'dead');
  await page.getByText(`${leader} was killed`).waitFor();
  await page.getByRole('region', { name: 'Story' }).getByText(`You killed ${leader}`).waitFor();
  await press(page, 'Restart');
  await page
    .getByRole('button', { name: new RegExp(`^${leader} .* (follower|leader)$`) })
    .waitFor();
  await waitForState(cluster, leader, 'running');
});

test(
  "the page's controls can pause, resume, isolate and reconnect a node, inject a disk fault and transfer leadership",
  options,
  async () => {
    const { cluster, page } = await show();
    await cluster.waitForReady(clusterTimeoutMs);
    const follower = cluster.status().nodes.find(({ role }) => role === 'follower')?.id ?? '';
    await select(page, follower);
    await press(page, 'Pause');
    await waitForState(cluster, follower, 'paused');
    await press(page, 'Resume');
    await waitForState(cluster, follower, 'running');
    await press(page, 'Isolate');
    await waitForStatus(cluster, ({ links }) => links.filter(({ cut }) => cut).length === 4);
    await press(page, 'Reconnect');
    await waitForStatus(cluster, ({ links }) => links.length === 0);
    await page.getByLabel('Disk').selectOption('lying');
    await waitForStatus(cluster, ({ faults }) =>
      faults.disks.some(({ node }) => node === follower),
    );
    await page.getByLabel('Disk').selectOption('ok');
    await waitForStatus(cluster, ({ faults }) => faults.disks.length === 0);
    await cluster.waitForReady(clusterTimeoutMs);
    await press(page, 'Make leader');
    await waitForStatus(cluster, ({ leader }) => leader === follower);
  },
);

test(
  'drawing a dividing line between nodes with the mouse partitions the cluster',
  options,
  async () => {
    const { cluster, page } = await show();
    const box = await page.locator('.partition').boundingBox();
    assert.ok(box);
    // n1 is drawn above the other two nodes, so a horizontal line just below it separates it from them.
    const top = await page.locator('[data-node=n1]').boundingBox();
    assert.ok(top);
    const below = top.y + top.height + 2;
    await page.mouse.move(box.x + 2, below);
    await page.mouse.down();
    await page.mouse.move(box.x + box.width - 10, below);
    await page.mouse.up();
    await waitForStatus(
      cluster,
      ({ links }) =>
        links.length === 4 && links.every(({ from, to }) => from === 'n1' || to === 'n1'),
    );
    await page.getByRole('button', { name: 'Heal the partition' }).press('Enter');
    await waitForStatus(cluster, ({ links }) => links.length === 0);
  },
);

test(
  "the page's command line completes and validates cluster commands as the terminal UI does",
  options,
  async () => {
    const { cluster, page } = await show();
    await select(page, 'n1');
    await page.keyboard.press(':');
    await page.keyboard.type('link n1 n2 --dorp 0.3\n');
    await page.getByText("unknown option '--dorp' (Did you mean --drop?)").waitFor();
    await page.keyboard.press(':');
    await page.keyboard.type('cut --o');
    await page.keyboard.press('Tab');
    await page.keyboard.type('n1 n2\n');
    await waitForStatus(cluster, ({ links }) => links.length === 1);
    await page.keyboard.press('h');
    await waitForStatus(cluster, ({ links }) => links.length === 0);
  },
);

/**
 * Types a write command into the page, sends it to the leader and expects OK. It must be the first Redis command sent
 * from the page, because only the first reply is checked.
 */
async function write({ cluster, page }: OpenPage, line: string): Promise<void> {
  await cluster.waitForReady(clusterTimeoutMs);
  await select(page, cluster.status().leader ?? '');
  await page.keyboard.press(':');
  await page.keyboard.type(`${line}\n`);
  const reply = page.getByRole('log').locator('p').first();
  assert.equal(await reply.locator('.success, .failure, .uncertain').textContent(), 'OK');
}

test(
  "a SET typed on the page appears in every node's log, and clicking the entry's index shows the entry's history",
  options,
  async () => {
    const { page } = await show();
    await write(await show(), 'set colour blue');
    await page.getByRole('region', { name: 'Client' }).getByText('SET colour blue').waitFor();
    await page.locator('.key-values').getByText('blue').nth(2).waitFor();
    // The page's command line closes after a command, so "?" opens the help instead of being typed into it.
    await page.keyboard.press('?');
    await page.getByRole('dialog', { name: 'Help' }).waitFor();
    await page.keyboard.press('Escape');
    const cells = page.getByTitle(/^entry \d+.*SET colour blue/);
    await cells.nth(2).waitFor();
    const title = await cells.first().getAttribute('title');
    const index = /^entry (\d+),/.exec(title ?? '')?.[1];
    await press(page, String(index));
    await page.getByText(`entry ${index}`).getByText('SET colour blue').waitFor();
    await page.keyboard.press('Escape');
  },
);

/** Returns the on-screen marker of a pending message sent by the given node. */
async function waitingFrom(cluster: LocalCluster, page: Page, id: string): Promise<Locator> {
  const find = () =>
    cluster.view().held.find((event) => event.type === 'message' && event.message.from === id);
  await cluster.waitUntil(() => find() !== undefined, clusterTimeoutMs, 'a message that waits');
  const event = find();
  return page.locator(`[data-held="${event?.type === 'message' ? event.number : ''}"]`);
}

test(
  "the user can deliver or drop an in-flight Raft message while the cluster's clock is stopped",
  options,
  async () => {
    const { cluster, page } = await show();
    await cluster.waitForReady(clusterTimeoutMs);
    const leader = cluster.status().leader ?? '';
    await press(page, 'Stop time');
    // The leader sends the heartbeat to each of the others.
    await page
      .getByText(`The next heartbeat of ${leader} is due`)
      .locator('..')
      .getByRole('button')
      .click();
    const delivered = await waitingFrom(cluster, page, leader);
    await delivered.click();
    const fields = page.getByRole('region', { name: /^Fields of AppendEntries/ });
    await fields.getByText('prevLogIndex').waitFor();
    await fields.getByRole('button', { name: 'Deliver' }).click();
    await delivered.waitFor({ state: 'detached' });
    const lost = await waitingFrom(cluster, page, leader);
    await lost.focus();
    await page.keyboard.press('Backspace');
    await lost.waitFor({ state: 'detached' });
    await press(page, 'Resume time');
    await waitForStatus(cluster, ({ speed }) => speed === 1);
  },
);

test("the open help dialog blocks the page's keys, and Escape closes it", options, async () => {
  const { cluster, page } = await show();
  const stop = page.getByRole('button', { name: 'Stop time' });
  await stop.waitFor();
  await page.keyboard.press('?');
  const help = page.getByRole('dialog', { name: 'Help' });
  await help.waitFor();
  await page.keyboard.press('L');
  await page.keyboard.press('Escape');
  await help.waitFor({ state: 'detached' });
  await page.keyboard.press(' ');
  await waitForStatus(cluster, ({ speed }) => speed === 0);
  assert.ok(cluster.status().nodes.every(({ state }) => state === 'running'));
  await press(page, 'Resume time');
  await stop.waitFor();
});

test(
  'the web page can rewind to an earlier cluster state while the cluster keeps running',
  options,
  async () => {
    const { cluster, page } = await show();
    const paused = page.getByRole('button', { name: /^n3 .* paused$/ });
    await cluster.pause('n3');
    await paused.waitFor();
    await page.getByLabel('Go to a time').press('Home');
    await paused.waitFor({ state: 'detached' });
    assert.equal(await page.getByRole('button', { name: 'Kill', exact: true }).count(), 0);
    await press(page, 'Back to now');
    await paused.waitFor();
    await cluster.resume('n3');
    await page.getByText('live', { exact: true }).waitFor();
    const events = page.getByRole('region', { name: 'What happened' }).getByRole('listitem');
    await events.last().getByRole('button').click();
    await press(page, 'Play');
    await press(page, 'Back to now');
  },
);

test(
  "the terminal UI's keyboard shortcuts for kill, restart, write and replay also work on the web page",
  options,
  async () => {
    const { cluster, page } = await show();
    await page.getByRole('button', { name: 'Stop time' }).waitFor();
    await page.keyboard.press('n');
    await page.getByText('time is running; press S to stop it').waitFor();
    const { leader } = cluster.status();
    await page.keyboard.press('L');
    await page.getByRole('button', { name: new RegExp(`^${leader} .* dead$`) }).waitFor();
    await page.getByRole('button', { name: /^n\d .* leader$/ }).waitFor();
    await page.keyboard.press('r');
    await waitForStatus(cluster, ({ nodes }) => nodes.every(({ state }) => state === 'running'));
    await page.keyboard.press('w');
    await page.getByText(/^\d+ writes acknowledged, all read back/).waitFor();
    await page.keyboard.press('w');
    const events = page.getByRole('region', { name: 'What happened' }).getByRole('listitem');
    await events.last().getByRole('button').click();
    await page.getByRole('button', { name: 'Play', exact: true }).waitFor();
    await page.keyboard.press('[');
    await page.getByLabel('Speed of the recording').getByText('0.5x').waitFor();
    await page.keyboard.press('g');
    await page.getByText(/^0:00 \//).waitFor();
    await page.keyboard.press(' ');
    await page.getByRole('button', { name: 'Pause', exact: true }).waitFor();
    await press(page, 'Back to now');
  },
);

test(
  'dragging a file onto the page shows a dismissible error if the file is not a cluster recording',
  options,
  async () => {
    const { page } = await show();
    await page.evaluate(`{
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File(['hello'], 'notes.txt'));
    dispatchEvent(new DragEvent('drop', { dataTransfer }));
  }`);
    const refusal = page.getByRole('alert').filter({ hasText: 'not a recording' });
    await refusal.waitFor();
    await page.keyboard.press('Escape');
    await refusal.waitFor({ state: 'detached' });
  },
);

test('each tab of the page passes the axe accessibility checks', options, async () => {
  const { page } = await show();
  // Turn off transitions, because axe measures the wrong contrast while a colour is fading.
  await page.emulateMedia({ reducedMotion: 'reduce' });
  for (const tab of ['Roles', 'Space and time', 'Logs']) {
    await page.getByRole('tab', { name: tab }).click();
    await checkAccessible(page);
  }
});

test('a screen reader gets the logs as a table with indexes', options, async () => {
  const { page } = await show();
  const session = await page.context().newCDPSession(page);
  const { nodes } = await session.send('Accessibility.getFullAXTree');
  const namesOf = (wanted: string) =>
    nodes.filter(({ role }) => role?.value === wanted).map(({ name }) => String(name?.value));
  assert.equal(namesOf('table').length, 1);
  assert.deepEqual(
    namesOf('rowheader').map((name) => name.slice(0, 2)),
    ['n1', 'n2', 'n3'],
  );
  assert.ok(namesOf('columnheader').some((name) => /^\d+$/.test(name)));
  assert.ok(namesOf('cell').some((name) => /^term \d+ .*committed/.test(name)));
});

test('every button keeps enough contrast while hovered', options, async () => {
  const { page } = await show();
  await page.evaluate(axe.source);
  await page.emulateMedia({ reducedMotion: 'reduce' });
  // Stop time, so that no cluster event removes a button during the loop.
  await press(page, 'Stop time');
  const resume = page.getByRole('button', { name: 'Resume time' });
  await resume.waitFor();
  const buttons = await page.locator('button:enabled:visible').all();
  assert.ok(buttons.length > 5);
  for (const button of buttons) {
    await button.hover();
    const broken = await button.evaluate(async (element) => {
      const page = globalThis as unknown as { axe: typeof axe };
      const { violations } = await page.axe.run(element, { runOnly: ['color-contrast'] });
      return violations.map(({ nodes }) => nodes[0]?.html);
    });
    assert.deepEqual(broken, []);
  }
  await resume.click();
});

test(
  'the browser logs no console messages or errors during the tests in this file',
  options,
  async () => {
    const { consoleMessages } = await show();
    assert.deepEqual(consoleMessages, []);
  },
);

test(
  'after the cluster shuts down, the page says so and removes the cluster controls, but can still show earlier states',
  options,
  async (t) => {
    const cluster = await endWithTest(t, LocalCluster.start({ ...steadyTiming, port: 0 }));
    const started = WebServer.start({
      backend: withClient(cluster, {}),
      host: '127.0.0.1',
      port: 0,
    });
    const server = await endWithTest(t, started);
    const page = await newPage(await openBrowser(t));
    await page.goto(server.address.presenter);
    await press(page, 'More');
    await press(page, 'Kill');
    await page.getByRole('region', { name: 'What happened' }).getByText('was killed').waitFor();
    await cluster.close();
    await page.getByRole('alert').getByText('The cluster has ended.').waitFor();
    await page.getByText('ended', { exact: true }).waitFor();
    assert.equal(
      await page.getByRole('button', { name: /^(?:Kill|Restart|Stop time)/ }).count(),
      0,
    );
    await page.evaluate('Promise.allSettled(document.getAnimations().map((one) => one.finished))');
    assert.equal(await page.locator('.travelling, .traveller').count(), 0);
    await page.getByLabel('Go to a time').press('Home');
    await page.getByText('was killed').first().waitFor({ state: 'detached' });
    assert.equal(await page.locator('.track .is-fault').count(), 0);
  },
);

test('the buttons write to a minority, and then to the majority', options, async (t) => {
  const { cluster, page } = await open(t);
  await cluster.waitForReady(clusterTimeoutMs);
  const { leader } = cluster.status();
  await page.getByText(`${leader} leads`).first().waitFor();
  await press(page, 'Minority write');
  const client = page.getByRole('region', { name: 'Client' });
  await client.getByText('UNCERTAIN').waitFor();
  await page.getByText('accepts writes').waitFor();
  await press(page, 'Write once');
  await client.getByText('OK', { exact: true }).waitFor();
  await client.getByText('UNCERTAIN').waitFor();
  assert.notEqual(cluster.status().leader, leader);
});

test('the command line recalls its earlier lines after a reload', options, async () => {
  const { page } = await show();
  const line = page.getByRole('textbox');
  await select(page, 'n1');
  await line.fill('echo before');
  await line.press('Enter');
  await page.reload();
  await select(page, 'n1');
  await line.press('ArrowUp');
  assert.equal(await line.inputValue(), 'echo before');
});
