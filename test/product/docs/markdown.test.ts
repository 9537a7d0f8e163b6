import assert from 'node:assert/strict';
import { test } from 'node:test';
import { blocksOf, commandsOf } from './markdown.ts';

const document = `# Title

<!-- walk: first, after: leto-cluster ps -->
\`\`\`console
$ leto-cluster up -d    # in the background
$ redis-cli get a
"1"
(nil)
\`\`\`

<!-- not run: it needs a network -->
\`\`\`sh
npm ci
\`\`\`

\`\`\`ts
const a = 1;
\`\`\`

<!-- continues -->
\`\`\`ts
a;
\`\`\`
`;

test("the Markdown parser returns each code block's language, line number and annotation on how to test the block", () => {
  const blocks = blocksOf('a.md', document);
  assert.deepEqual(
    blocks.map(({ language, line, use }) => [language, line, use]),
    [
      ['console', 5, { type: 'walk', name: 'first', after: 'leto-cluster ps' }],
      ['sh', 13, { type: 'notRun', reason: 'it needs a network' }],
      ['ts', 17, { type: 'none' }],
      ['ts', 22, { type: 'continues' }],
    ],
  );
});

test('the Markdown parser splits a shell transcript into commands and their output, and strips trailing comments', () => {
  const [walk] = blocksOf('a.md', document);
  assert.ok(walk);
  assert.deepEqual(commandsOf(walk), [
    { line: 5, words: 'leto-cluster up -d', output: [] },
    { line: 6, words: 'redis-cli get a', output: ['"1"', '(nil)'] },
  ]);
});

test('the Markdown parser rejects an unclosed code block and gives its line number', () => {
  assert.throws(
    () => blocksOf('a.md', 'text\n```ts\nconst a = 1;'),
    /a\.md:2: the block has no end/,
  );
});
