/** Compares commands at the boundaries of their arguments with the recorded replies of Redis 7.2. */

import { test } from 'node:test';
import { encodeReply } from '../../../src/node/resp/index.ts';
import { boundaryCases, boundaryTables, inBothProtocols } from './boundaries.ts';
import { assertRecorded } from './recordings.ts';
import { MachineClient } from './transcript.ts';

for (const table of boundaryTables)
  test(`the commands in ${table} have the same replies and effects as in Redis`, () => {
    const client = new MachineClient();
    const answers = boundaryCases(table).map(({ call, setup, compared }) => {
      for (const { words } of setup) client.run(words);
      const replies = compared.map(({ words }) => client.run(words));
      const sent = (protocol: 2 | 3) => replies.map((each) => encodeReply(each, protocol)).join('');
      return { call, answer: inBothProtocols(sent(2), sent(3)) };
    });
    assertRecorded(table, answers, 'redis/boundaries');
  });
