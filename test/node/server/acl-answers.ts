/** Asks a node or a real Redis for its ACL categories, and for its replies to the rules of ACL SETUSER. */

import { readTable } from '../../core/kv/call-tables.ts';
import type { Answer } from '../../core/kv/recordings.ts';
import type { TestClient, Value } from './test-client.ts';

export const aclRecorder = 'redis/acl';
export const categoriesTable = 'kv/acl-categories';
export const rulesTable = 'kv/acl-rules.txt';

/** Returns a line such as `config|set @admin @dangerous @slow` for each command and subcommand. */
export async function categoryLines(client: TestClient): Promise<string[]> {
  const linesOf = ({ 0: name, 6: categories, 9: subcommands }: Value[]): string[] => [
    [name, ...(categories as string[]).map((category) => category.slice(1)).sort()].join(' '),
    ...(subcommands as Value[][]).flatMap(linesOf),
  ];
  return ((await client.ask('command')) as Value[][]).flatMap(linesOf);
}

export async function ruleAnswers(client: TestClient): Promise<Answer[]> {
  const answers: Answer[] = [];
  for (const { words } of readTable(rulesTable).flatMap(({ calls }) => calls)) {
    const quoted = words.map((word) => `"${word}"`).join(' ');
    client.write(`acl setuser ann reset ${quoted}\r\n`);
    answers.push({ call: words.join(' '), answer: String(await client.value()) });
  }
  return answers;
}
