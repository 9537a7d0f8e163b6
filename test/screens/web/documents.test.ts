/** Tests the HTML documents that carry the page, and the server of a single document. */

import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { get } from 'node:http';
import { text } from 'node:stream/consumers';
import { test } from 'node:test';
import { DocumentServer, documentOf } from '../../../src/screens/web/index.ts';
import { endWithTest } from '../../helpers/resources.ts';

const parts = { script: 'run()', style: 'p {}' };
const document = documentOf(parts, {
  title: 'a<b',
  meta: { base: '"&', none: null },
  data: { lessons: ['</script>'] },
});

test('a document escapes its title and data, and its policy allows only its own script and style', () => {
  const { html, policy } = document;
  assert.ok(html.includes('<meta name="base" content="&quot;&amp;">\n<title>a&lt;b</title>'));
  assert.deepEqual(JSON.parse(/id="lessons">([^<]*)/.exec(html)?.[1] ?? ''), ['</script>']);
  assert.ok(html.includes(`content="${policy}"`));
  for (const [name, source] of Object.entries(parts))
    assert.ok(
      policy.includes(
        `${name}-src 'sha256-${createHash('sha256').update(source).digest('base64')}';`,
      ),
      name,
    );
});

test('a document and those that it links to are served only under a secret path, and a taken port is reported', async (t) => {
  const options = {
    document,
    linked: { '?more': { html: 'more', policy: 'own' } },
    fragment: '#world',
    port: 0,
  };
  const { address } = await endWithTest(t, DocumentServer.start(options));
  assert.match(address, /^http:\/\/127\.0\.0\.1:\d+\/[\w-]{22}#world$/);
  const answers = [];
  for (const path of ['', '?more', '/']) {
    const [response] = await once(get(new URL(path, address)), 'response');
    answers.push([
      response.statusCode,
      response.headers['content-security-policy'],
      await text(response),
    ]);
  }
  assert.deepEqual(answers, [
    [200, `${document.policy}; frame-ancestors 'none'`, document.html],
    [200, "own; frame-ancestors 'none'", 'more'],
    [404, undefined, 'there is nothing at this address'],
  ]);
  const second = async () =>
    endWithTest(t, await DocumentServer.start({ ...options, port: Number(new URL(address).port) }));
  await assert.rejects(second, { code: 'LETO_PORT_TAKEN' });
});
