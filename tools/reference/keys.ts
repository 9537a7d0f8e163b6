/** Generates docs/reference/keys.md from the table of key bindings that the terminal UI and the web page share. */

import { type KeyBinding, keyBindings, keyTopicTitles } from '../../src/core/control/index.ts';
import { sentence, table } from './markdown.ts';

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
Keys are case-sensitive. Where a key works only in the terminal, the page usually has a button or a mouse gesture instead.
In both, \`:\` opens a command line for the [subcommands](verbs.md).

## A running cluster

In the terminal, \`↑\` and \`↓\` scroll the panels that have no row per node. A terminal attached with \`--watch\`,
and a page that may only watch, accept no key that changes the cluster.

${topicSections()}

### Prompts in the terminal

| Prompt | Keys |
| --- | --- |
| A choice of node or fault | A digit picks an option. Or move with the arrow keys and press \`Enter\`. \`Esc\` cancels. |
| A confirmation | \`y\` confirms, and any other key cancels. |
| A line of text | \`Enter\` submits it and \`Esc\` cancels. After \`:\`, \`Tab\` completes, and \`↑\` \`↓\` or \`Ctrl-P\` \`Ctrl-N\` recall earlier commands. |

A line of text is edited as in a shell:

| Distance | Move left, right | Delete left, right |
| --- | --- | --- |
| A character | \`←\` \`→\`, or \`Ctrl-B\` \`Ctrl-F\` | \`Backspace\`, and \`Delete\` or \`Ctrl-D\` |
| A word | \`Ctrl-←\` \`Ctrl-→\`, or \`Alt-b\` \`Alt-f\` | \`Alt-Backspace\` \`Alt-d\`; \`Ctrl-W\` deletes back to a space |
| To the start or end | \`Home\` \`End\`, or \`Ctrl-A\` \`Ctrl-E\` | \`Ctrl-U\` \`Ctrl-K\` |

After \`:\`, type a subcommand such as \`kill n1\`, or a Redis command for the selected node. \`n2> set a 1\` sends the command to n2
instead, and \`5 x leader> incr a\` sends a command five times. Separate commands with \`;\` to send them together.
The page accepts the same lines.

Each terminal and each tab is a Redis session, with one connection to each node. Replies look as in \`redis-cli\`, and the
prompt shows the database and an open transaction. Buttons and background writes have their own connections.

| After | What happens |
| --- | --- |
| SELECT, AUTH, HELLO | They hold at every node, and a new connection gets them again. A reload of the page ends the login. |
| RAFT READS, RAFT FOLLOWER | They apply only to that node. Each step of a lesson clears them. |
| MULTI, WATCH | A line goes to another node only if it names that node. If the connection is lost, lines are refused until DISCARD. |
| BLPOP, SUBSCRIBE, an unanswered write | Later lines for that node follow on the same connection. To close it, press \`Esc\` in the terminal, or *Cancel* or \`Ctrl-C\` on the page. |

The simulated cluster refuses transactions, subscriptions and other databases than 0.

Pasted text does not count as keys: paste into a prompt, or paste a line that begins with \`:\`. A prompt takes the first
line of a paste, and holds 4,096 characters. Some terminals do not mark pasted text. In those, the UI guesses that
characters which arrive together were pasted, so that a paste does not kill a node.

## Held messages

While time is stopped, messages and timers are held. In the terminal, go to the messages panel with \`4\` and choose
one with \`↑\` and \`↓\`. On the page, move the focus to a message with \`Tab\`, and open it with \`Enter\`. A held timer can be fired, but the other actions apply only to messages.

${keysTable(keyBindings('held'))}

## Replay

While a [recording](../guides/recording.md) is played, these keys control it, and no key changes the cluster. In the
terminal's log panel, \`←\` and \`→\` still choose an entry, so use \`,\` and \`.\` there.

${keysTable(keyBindings('replay'))}

## Lessons

During a [lesson](../teaching/lessons.md), these keys take precedence over the others. On the terminal's
dashboard, \`←\` and \`→\` still select.

${keysTable(keyBindings('lesson'))}
`;
}
