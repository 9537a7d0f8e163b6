/**
 * Checks that the replies which the quick tests of spellings expect are those of redis-server 7.2.
 * `RECORD=1 npm test -- redis/spellings` records them again.
 */

import { test } from 'node:test';
import { type Answer, checkRecording } from '../../core/kv/recordings.ts';
import {
  dataAnswer,
  dataTable,
  serverAnswers,
  serverTable,
  spellingCases,
  spellingsRecorder,
} from '../../core/kv/spellings.ts';
import { missing } from '../../helpers/tools.ts';
import { RedisPeer } from './peers.ts';
import { sentText } from './reply-text.ts';

const skip = missing('redis-server');

test(`real Redis gives the recorded replies to ${dataTable}`, { skip }, async (t) => {
  const redis = await RedisPeer.start(t);
  const answers: Answer[] = [];
  for (const each of spellingCases(dataTable)) {
    const setup = each.setup();
    const replies = await redis.ask([...setup, each.words, ...(each.checks ?? [])]);
    answers.push(dataAnswer(each, replies.slice(setup.length).map(sentText)));
  }
  checkRecording(dataTable, answers, spellingsRecorder);
});

test(`real Redis gives the recorded replies to ${serverTable}`, { skip }, async (t) => {
  const redis = await RedisPeer.start(t);
  const answers = await serverAnswers((words) => redis.askText(words));
  checkRecording(serverTable, answers, spellingsRecorder);
});
