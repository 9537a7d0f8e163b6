/** Builds the site as the workflow `site` does: from the published pages, and for an address with a path. */

import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import { mkdir, symlink, writeFile } from 'node:fs/promises';
import { dirname, join, posix } from 'node:path';
import { type TestContext, test } from 'node:test';
import { temporaryFolder } from '../../helpers/resources.ts';
import { missing } from '../../helpers/tools.ts';
import { newPage, openBrowser, type Page } from '../../screens/web/browser.ts';
import { copyWorkingTree, executeLine } from '../package/packed.ts';
import { filesIn, root } from '../style/source-files.ts';
import { firstSteps } from './documents.ts';
import { publishIn } from './published.ts';

const base = 'https://course.example/leto-cluster/';

/** Files whose names mean something to VitePress. They go into a folder that the manual links to. */
const awkwardFiles = ['a.md', 'a.html', '[a].js', 'a b.js', 'a.png', 'node_modules/a.js'];

/** Returns the addresses on the site's host that a page links to or loads, relative to the site. */
function targetsOf(page: string, html: string): string[] {
  return [...html.matchAll(/<(?:a|img|link|script)\s[^>]*?\b(?:href|src)="([^"#]+)/g)]
    .map(([, target = '']) => new URL(target, base + page))
    .filter(({ origin }) => base.startsWith(`${origin}/`))
    .map(({ href }) => href.replace(base, ''));
}

/** Opens a browser in which `base` leads to the folder `site`. */
async function visit(t: TestContext, site: string): Promise<Page> {
  const page = await newPage(await openBrowser(t));
  await page.route(`${base}**`, (route) => {
    const file = route.request().url().slice(base.length) || 'index.html';
    return route.fulfill({ path: join(site, file) });
  });
  return page;
}

/** `copy` is the published project, from which the site was built. */
async function testFrontPage(t: TestContext, page: Page, copy: string): Promise<void> {
  await t.test("the front page shows the published README's first command", async () => {
    await page.goto(base);
    const read = (name: string) => readFileSync(join(copy, name), 'utf8');
    assert.equal(
      await page.locator('.home-install code').innerText(),
      firstSteps('README.md', 'start', read).join(' && '),
    );
  });

  await t.test(
    "the front page's cluster outlasts a reload, opens on its own page, and leaves the saved theme alone",
    async () => {
      await page.goto(`${base}world.html`);
      await page.evaluate("localStorage.setItem('leto-cluster-theme', 'projector')");
      await page.goto(base);
      const frame = page.frameLocator('iframe');
      await frame.locator('[data-phase=leader]').first().waitFor();
      await frame.getByRole('button', { name: /^Kill/ }).first().click();
      const dead = '.node:has([data-phase=dead])';
      const killed = await frame.locator(dead).getAttribute('data-node');
      await page.waitForFunction("frames[0].location.hash.startsWith('#world=')");
      await page.reload();
      assert.equal(await frame.locator(dead).getAttribute('data-node'), killed);
      await page.getByRole('link', { name: 'Open this cluster on a page of its own' }).click();
      await page.waitForURL(/world\.html#world=/);
      assert.equal(await page.locator(dead).getAttribute('data-node'), killed);
      assert.equal(await page.locator('html').getAttribute('data-theme'), 'projector');
    },
  );
}

test('the site builds, and has every file that its pages link to or load', {
  skip: missing('git') || missing('chromium'),
}, async (t) => {
  const copy = temporaryFolder(t);
  await copyWorkingTree(copy);
  await publishIn(copy);
  for (const folder of ['node_modules', 'tools/site/node_modules'])
    await symlink(join(root, folder), join(copy, folder), 'junction');
  for (const name of awkwardFiles) {
    const file = join(copy, 'examples/vitest', name);
    await mkdir(dirname(file), { recursive: true });
    await writeFile(file, 'text\n');
  }
  await executeLine(`npm run tool -- site --base ${new URL(base).pathname}`, { cwd: copy });

  const site = join(copy, 'dist/site/html');
  const pages = filesIn('.', site)
    .map(posix.normalize)
    .filter((name) => name.endsWith('.html'));
  const targets = new Set(
    pages.flatMap((page) => targetsOf(page, readFileSync(join(site, page), 'utf8'))),
  );
  assert.ok(targets.has('world.html') && targets.has('source/examples/vitest/a_html.html'));
  assert.deepEqual(
    [...targets].filter((target) => !existsSync(join(site, target))),
    [],
  );

  const page = await visit(t, site);
  await t.test(
    'each page outside the manual names the project, and leads to its manual',
    async () => {
      const alone = pages.filter(
        (name) => !readFileSync(join(site, name), 'utf8').includes('id="app"'),
      );
      assert.ok(alone.includes('world.html'));
      for (const name of alone) {
        await page.goto(base + name);
        await page.getByRole('link', { name: 'leto-cluster' }).waitFor();
        await page.getByRole('link', { name: 'Manual' }).click();
        await page.locator(`main a[href="../${name}"]`).waitFor();
      }
    },
  );

  await testFrontPage(t, page, copy);

  await t.test(
    'a search finds the guides before the API, except for a name of the API',
    async () => {
      const hitsFor = async (query: string) => {
        await page.goto(base);
        const input = page.locator('#localsearch-input');
        // The button does nothing until the page's script has started.
        while (!(await input.isVisible())) await page.keyboard.press('/');
        await input.fill(query);
        await page.locator('a.result').first().waitFor();
        const links = await page.locator('a.result').all();
        return Promise.all(links.map((link) => link.getAttribute('href')));
      };
      const isApi = (hit?: string | null) => hit?.includes('/reference/api/');
      assert.deepEqual((await hitsFor('READONLY')).slice(0, 10).filter(isApi), []);
      assert.ok(isApi((await hitsFor('startCluster'))[0]));
    },
  );
});
