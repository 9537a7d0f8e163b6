/** Which threads may reset a shared cluster. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { JoinedThreads } from '../../../src/engines/cluster/joined-threads.ts';
import { keepAliveDuring } from '../../../src/programs/library/open-clusters.ts';

test('a thread is alone once the others have closed all their connections', async () => {
  const threads = new JoinedThreads();
  const [first, second] = [{}, {}];
  for (const connection of [first, second]) threads.add(connection, 'a');
  assert.equal(await threads.isAlone('a', 0), true);
  const alone = keepAliveDuring(() => threads.isAlone('b', 60_000));
  threads.delete(first);
  assert.equal(await threads.isAlone('b', 0), false);
  threads.delete(second);
  assert.equal(await alone, true);
});
