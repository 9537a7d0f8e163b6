/** docs/reference/keys.md, from the table of keys that both screens use. */

import { type KeyBinding, keyBindings, keyTopicTitles } from '../../src/core/control/index.js';
import { sentence, table } from './markdown.js';

function keysTable(bindings: readonly KeyBinding[]): string {
  const rows = bindings.map(({ keys, only, help, detail = help }) => [
    keys.map((key) => `\`${key}\``).join(' '),
    sentence(detail),
    only ?? 'both',
  ]);
  return table(['Keys', 'Action', 'Screen'], rows);
}

function topicSections(): string {
  const all = keyBindings('cluster');
  return Object.entries(keyTopicTitles)
    .map(([topic, title]) => {
      const bindings = all.filter((binding) => binding.topic === topic);
      return `### ${title}\n\n${keysTable(bindings)}`;
    })
    .join('\n\n');
}

export function keysPage(): string {
  return `# Keys

The terminal UI and the [page](../guides/browser.md) use the same keys. Press \`?\` in either to list them.
Keys are case-sensitive. The page has buttons and mouse gestures for most of what only the terminal has keys for,
and \`:\` takes the [verbs](verbs.md) in both.

## A running cluster

In the terminal, \`↑\` and \`↓\` scroll the panels that have no row per node. A terminal attached with \`--watch\`,
and a page that may only watch, accept no key that changes the cluster.

${topicSections()}

### Prompts in the terminal

| Prompt | Keys |
| --- | --- |
| A choice of node or fault | A digit picks an option. Or move with the arrow keys and press \`Enter\`. \`Esc\` cancels. |
| A confirmation | \`y\` confirms, and any other key cancels. |
| A line of text | \`Enter\` submits it, \`Ctrl-U\` clears it and \`Esc\` cancels. After \`:\`, \`Tab\` completes and \`↑\` \`↓\` recall earlier commands. |

After \`:\` comes a verb such as \`kill n1\`, or a Redis command for the selected node. \`n2> set a 1\` names its node,
\`;\` separates commands that share a connection, and \`5 x leader> incr a\` sends five of them. The page takes the same lines.

Pasted text does not count as keys: paste into a prompt, or paste a line that begins with \`:\`. If the terminal does not mark
pastes, characters that arrive together never kill a node, except \`x\` or \`L\` right after \`j\` or \`k\`.

## Held messages

While time is stopped, messages and timers are held. In the terminal, go to the messages panel with \`4\` and choose
one with \`↑\` and \`↓\`. On the page, move the focus to a message with \`Tab\`, and open it with \`Enter\`. A timer can only be run.

${keysTable(keyBindings('held'))}

## Replay

While a [recording](../guides/recording.md) is played, these keys control it, and no key changes the cluster. In the
terminal's log panel, \`←\` and \`→\` still choose an entry, so use \`,\` and \`.\` there.

${keysTable(keyBindings('replay'))}

## Lessons

During a [lesson](../teaching/lessons.md), these keys come before the others. With \`--auto\`, \`space\` in the terminal
also continues the lesson.

${keysTable(keyBindings('lesson'))}
`;
}
