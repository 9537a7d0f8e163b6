/** The Markdown section that explains how to write sizes, times and fractions in option values. */

export const valuesSection = `## Sizes and times

Units can be in any letter case, and a space can precede them: \`512 MB\`, \`100 ms\`. A number with a comma is refused,
because a comma can mark decimals or thousands.

| kind | examples | a plain number means | used by |
|---|---|---|---|
| Size | \`512mb\`, \`512MiB\`, \`1.5gb\` | bytes | \`--max-memory\` |
| Time | \`100ms\`, \`2s\`, \`1.5m\`, \`1h\`, \`1m30s\`, \`1:30\` | milliseconds | \`--heartbeat\`, \`--delay\`, \`--jitter\`, \`disk slow\`, \`--at\`, \`--pace\` |
| Time | the same | seconds | \`--seconds\`, \`--wait-timeout\` |
| Range of times | \`300-600\`, \`500ms..2s\`, \`1-2s\` | milliseconds | \`--election-timeout\` |
| Share | \`0.3\`, \`30%\` | a share from 0 to 1 | \`--drop\`, \`speed\`, \`--speed\` |

As in redis.conf, \`k\`, \`m\`, \`g\` and \`t\` are powers of 1000, and \`kb\`, \`mb\`, \`gb\` and \`tb\` are powers of 1024, like \`KiB\`
or \`Ki\`. A size is rounded down to whole bytes. A size under 1 MiB without a unit causes a warning, so write \`512b\` if you mean 512 bytes.

The library takes numbers, in the unit that ends the option's name: \`heartbeatMs\`, \`maxMemoryBytes\`. Redis commands,
including \`CONFIG SET\`, accept only the forms that Redis accepts.`;
