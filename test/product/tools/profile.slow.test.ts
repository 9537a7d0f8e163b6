/** Runs `npm run tool -- profile` very briefly, and checks only the shape of its output. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Profiler } from '../../../tools/profile/measure.ts';
import { profileText } from '../../../tools/profile/profile-report.ts';
import { ProfiledProcess } from '../../../tools/profile/profiled-process.ts';
import { whyNoSyscalls } from '../../../tools/profile/syscalls.ts';
import { runLongEnough } from '../../helpers/long-enough.ts';

const cell = { op: 'set', clients: 4, pipeline: 4, valueBytes: 64 } as const;

test('the profiler reports throughput, per-thread CPU use and hot functions of a leto process', async (t) => {
  const leto = await ProfiledProcess.start(t, {
    isLeto: true,
    nodes: 1,
    transport: 'tcp',
  });
  const countsSyscalls = whyNoSyscalls() === null;
  const measure = async (seconds: number) => {
    const profiler = new Profiler(leto, cell, { leadSeconds: seconds, seconds });
    const run = await profiler.run(t, countsSyscalls);
    return { run, text: profileText(run, leto.leader) };
  };
  // On a busy machine, a short run may contain no sample of our code, or no write.
  const isEnough = ({ text }: { text: string }) =>
    / src\//.test(text) && (!countsSyscalls || text.includes('pwrite'));
  const { run, text } = await runLongEnough(0.3, measure, isEnough);
  assert.match(text, /^\d+ commands\/s, p50 [\d.]+ ms, p99 [\d.]+ ms; the leader is n1\n/);
  assert.match(text, /^THREAD +CPU +BUSY .*(\n(n1|n1-disk) +[-\d].*){2}/m);
  assert.match(text, /^[\d.]+ +[\d.]+ % +\S.* src\/\w+\/\w+\/[\w-]+\.ts:\d+$/m);
  await t.test(
    "the profiler reports the system calls of a node's disk worker thread",
    { skip: whyNoSyscalls() ?? false },
    () => {
      assert.match(text, /^n1-disk: system calls .*pwrite/m);
    },
  );
  assert.ok(run.cpu.result.get('n1')?.samples?.length);
});

test('the profiler reports jobs per second and time spent in Lua for a BullMQ load', async (t) => {
  const leto = await ProfiledProcess.start(t, { isLeto: true, nodes: 1, transport: 'tcp' });
  const profiler = new Profiler(leto, { jobCount: 50 }, { leadSeconds: 0, seconds: 0 });
  const text = profileText(await profiler.run(t, false), leto.leader);
  assert.match(text, /^\d+ jobs\/s, [\d.]+ commands per job; the leader is n1\n/);
  assert.match(text, /core\/lua/);
});
