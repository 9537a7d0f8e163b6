import assert from 'node:assert/strict';
import { test } from 'node:test';
import { RefusalFilter } from '../../../src/core/telemetry/refusal-filter.ts';
import { exampleEvent } from '../control/example-events.ts';

const refusal = exampleEvent('preVoteRefused');
const later = exampleEvent('preVoteRefused', { reason: { ...refusal.reason, heardMsAgo: 90 } });

test('repeated PreVote refusals for one candidate, term and reason produce only one event', () => {
  const filter = new RefusalFilter();
  assert.deepEqual(filter.filter([refusal, later], 0), [refusal]);
  for (const nowMs of [400, 4000, 8000]) assert.deepEqual(filter.filter([later], nowMs), []);
});

test('a vote refusal is not filtered out as a duplicate event if its details differ or 6 seconds have passed', () => {
  const filter = new RefusalFilter();
  const news = [
    refusal,
    exampleEvent('preVoteRefused', { candidate: 'n3' }),
    exampleEvent('preVoteRefused', { term: 9 }),
    exampleEvent('preVoteRefused', { term: 9, reason: { type: 'staleTerm', currentTerm: 9 } }),
    exampleEvent('voteRefused'),
  ];
  assert.deepEqual(filter.filter(news, 0), news);
  assert.deepEqual(filter.filter(news.slice(-1), 6000), news.slice(-1));
});

test('the event filter that drops repeated vote refusals keeps other repeated events', () => {
  const votes = [exampleEvent('votedFor'), exampleEvent('votedFor')];
  assert.deepEqual(new RefusalFilter().filter(votes, 0), votes);
});
