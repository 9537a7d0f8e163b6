/**
 * The part of the profiler that runs in each thread of the process under test. `--import` loads it
 * before any other module, so that it can count calls to Node's built-in functions. It takes
 * requests for measurements from profiled-process.ts over a BroadcastChannel.
 */

import fs, { readFileSync, readlinkSync } from 'node:fs';
import type { HeapProfiler, Profiler } from 'node:inspector';
import { Session } from 'node:inspector/promises';
import { syncBuiltinESMExports } from 'node:module';
import { monitorEventLoopDelay, PerformanceObserver, performance } from 'node:perf_hooks';
import { GCProfiler, getHeapStatistics } from 'node:v8';
import {
  BroadcastChannel,
  isMainThread,
  MessagePort,
  parentPort,
  workerData,
} from 'node:worker_threads';
import type { DiskThreadCommand } from '../../src/node/storage/thread/disk-messages.ts';

export const channelName = 'leto-profile';

/** What one thread did between the start and the end of a measurement. */
export interface ThreadCounts {
  readonly elapsedMs: number;
  /** The time that the event loop was not idle. */
  readonly busyMs: number;
  readonly garbageCollectionMs: number;
  /** The 99th percentile of how late timers fired. */
  readonly loopDelayMsP99: number;
  /** The number of messages that this thread posted to other threads. */
  readonly messages: number;
  /** The number of setImmediate calls. Each defers work to another turn of the event loop. */
  readonly immediates: number;
  /** Calls of fdatasync. */
  readonly syncs: number;
  readonly writtenBytes: number;
  /** The part of `writtenBytes` that went into whole files. While a node runs, only its clock mark is written that way. */
  readonly wholeFileBytes: number;
  /** Null on systems other than Linux. */
  readonly scheduling: Scheduling | null;
}

interface Scheduling {
  readonly cpuMs: number;
  /** The time that the thread was ready to run while other threads had the cores. */
  readonly waitedForCpuMs: number;
  /**
   * How often the thread was scheduled onto a core, after waiting for an event or being preempted.
   */
  readonly wakeUps: number;
}

export interface Results {
  readonly counts: ThreadCounts;
  readonly cpu: Profiler.Profile;
  readonly allocations: HeapProfiler.SamplingHeapProfile;
  /** Only the allocations that survived a minor garbage collection, which had to copy them. */
  readonly survivors: HeapProfiler.SamplingHeapProfile;
  /** The exact total of what `allocations` samples. */
  readonly allocatedBytes: number;
  /** The number of calls of JavaScript functions. V8 does not optimize while it counts them. */
  readonly functionCalls: number;
}

export type Measurement = keyof Results;

export type ProbeRequest = { readonly begin: Measurement } | 'end';

/** The reply of one thread. `result` is null in the reply to a request to begin. */
export interface ProbeReply<M extends Measurement = Measurement> {
  readonly thread: string;
  /** The Linux thread id, or zero on other systems. */
  readonly linuxId: number;
  readonly result: Results[M] | null;
}

/** Begins a measurement, and returns a function that ends it. */
type Begin<M extends Measurement> = () => Promise<() => Promise<Results[M]>>;

const sampleMicroseconds = 500;
const allocationSampleBytes = 16 * 1024;
const delayResolutionMs = 10;

const calls = { messages: 0, immediates: 0, syncs: 0, writtenBytes: 0, wholeFileBytes: 0 };

const begin: { readonly [M in Measurement]: Begin<M> } = {
  counts: beginCounts,
  cpu: beginCpuProfile,
  allocations: () => beginHeapProfile({ includeObjectsCollectedByMinorGC: true }),
  survivors: () => beginHeapProfile({ includeObjectsCollectedByMinorGC: false }),
  allocatedBytes: beginAllocatedBytes,
  functionCalls: beginFunctionCalls,
};

/** This thread's name in the profile. A node's thread is renamed when the node starts. */
export const thread = { name: nameAtStart() };

countCalls();
serve();
if (workerData === 'disk') nameAfterNode();

/**
 * Names a disk thread after its node, as in `n1-disk`. The listener is added only when the thread
 * adds its own, so that no message is consumed before the thread can see it.
 */
function nameAfterNode(): void {
  const port = parentPort as MessagePort;
  const on = port.on.bind(port);
  port.on = ((event: string, listener: (value: unknown) => void) => {
    on('message', (command: DiskThreadCommand) => {
      if (command.type === 'open') thread.name = `${command.options.nodeId}-disk`;
    });
    return on(event, listener);
  }) as typeof on;
}

function nameAtStart(): string {
  if (isMainThread) return 'supervisor';
  return workerData === 'disk' ? 'disk' : 'unused';
}

function serve(): void {
  const channel = new BroadcastChannel(channelName) as BroadcastChannel & { unref(): void };
  let end: (() => Promise<Results[Measurement]>) | null = null;
  channel.onmessage = async (event: unknown) => {
    const request = (event as { readonly data: ProbeRequest | ProbeReply }).data;
    if (request !== 'end' && !('begin' in request)) return;
    const result = (await end?.()) ?? null;
    end = request === 'end' ? null : await begin[request.begin]();
    const reply: ProbeReply = { thread: thread.name, linuxId: linuxThreadId(), result };
    channel.postMessage(reply);
  };
  channel.unref();
}

function linuxThreadId(): number {
  if (process.platform !== 'linux') return 0;
  return Number(readlinkSync('/proc/thread-self').split('/').at(-1));
}

/** Wraps the functions whose calls are counted, for all modules of this thread. */
function countCalls(): void {
  const { postMessage } = MessagePort.prototype;
  MessagePort.prototype.postMessage = function post(this: MessagePort, ...args) {
    calls.messages += 1;
    return Reflect.apply(postMessage, this, args);
  };
  const { setImmediate } = globalThis;
  globalThis.setImmediate = Object.assign((...args: Parameters<typeof setImmediate>) => {
    calls.immediates += 1;
    return setImmediate(...args);
  }, setImmediate);
  const { fdatasyncSync } = fs;
  fs.fdatasyncSync = (descriptor) => {
    calls.syncs += 1;
    fdatasyncSync(descriptor);
  };
  const { writeSync } = fs;
  fs.writeSync = ((...args: Parameters<typeof writeSync>) => {
    const written = writeSync(...args);
    // Do not count writes that consist only of zeros, because they only preallocate a log segment file.
    const data: unknown = args[1];
    if (!(data instanceof Uint8Array) || data.some(Boolean)) calls.writtenBytes += written;
    return written;
  }) as typeof writeSync;
  const { writeFileSync } = fs;
  fs.writeFileSync = (...args) => {
    const before = calls.writtenBytes;
    writeFileSync(...args);
    calls.wholeFileBytes += calls.writtenBytes - before;
  };
  syncBuiltinESMExports();
}

async function beginCounts(): Promise<() => Promise<ThreadCounts>> {
  const before = { ...calls };
  const collections = { ms: 0 };
  const observer = new PerformanceObserver((list) => {
    for (const { duration } of list.getEntries()) collections.ms += duration;
  });
  observer.observe({ entryTypes: ['gc'] });
  const delays = monitorEventLoopDelay({ resolution: delayResolutionMs });
  delays.enable();
  const schedulingBefore = readScheduling();
  const startMs = performance.now();
  const loopBefore = performance.eventLoopUtilization();
  return async () => {
    const elapsedMs = performance.now() - startMs;
    const { active } = performance.eventLoopUtilization(loopBefore);
    const scheduling = schedulingBefore && schedulingSince(schedulingBefore);
    delays.disable();
    observer.disconnect();
    return {
      elapsedMs,
      busyMs: active,
      garbageCollectionMs: collections.ms,
      loopDelayMsP99: Math.max(0, delays.percentile(99) / 1e6 - delayResolutionMs),
      messages: calls.messages - before.messages,
      immediates: calls.immediates - before.immediates,
      syncs: calls.syncs - before.syncs,
      writtenBytes: calls.writtenBytes - before.writtenBytes,
      wholeFileBytes: calls.wholeFileBytes - before.wholeFileBytes,
      scheduling,
    };
  };
}

function readScheduling(): Scheduling | null {
  try {
    const [cpuNs = 0, waitedNs = 0, wakeUps = 0] = readFileSync(
      '/proc/thread-self/schedstat',
      'utf8',
    )
      .split(' ')
      .map(Number);
    return { cpuMs: cpuNs / 1e6, waitedForCpuMs: waitedNs / 1e6, wakeUps };
  } catch {
    return null;
  }
}

function schedulingSince(before: Scheduling): Scheduling | null {
  const now = readScheduling();
  return (
    now && {
      cpuMs: now.cpuMs - before.cpuMs,
      waitedForCpuMs: now.waitedForCpuMs - before.waitedForCpuMs,
      wakeUps: now.wakeUps - before.wakeUps,
    }
  );
}

async function beginCpuProfile(): Promise<() => Promise<Profiler.Profile>> {
  const session = new Session();
  session.connect();
  await session.post('Profiler.enable');
  await session.post('Profiler.setSamplingInterval', { interval: sampleMicroseconds });
  await session.post('Profiler.start');
  return async () => {
    const { profile } = await session.post('Profiler.stop');
    session.disconnect();
    return profile;
  };
}

async function beginHeapProfile(choice: {
  readonly includeObjectsCollectedByMinorGC: boolean;
}): Promise<() => Promise<HeapProfiler.SamplingHeapProfile>> {
  const session = new Session();
  session.connect();
  const options = {
    samplingInterval: allocationSampleBytes,
    // Without this, only objects that are still alive at the end would be counted.
    includeObjectsCollectedByMajorGC: true,
    ...choice,
  };
  await session.post('HeapProfiler.startSampling', options);
  return async () => {
    const { profile } = await session.post('HeapProfiler.stopSampling');
    session.disconnect();
    return profile;
  };
}

/** What a thread has allocated is the growth of its heap, plus what the garbage collections have freed. */
async function beginAllocatedBytes(): Promise<() => Promise<number>> {
  const collections = new GCProfiler();
  collections.start();
  const usedBefore = getHeapStatistics().used_heap_size;
  return async () => {
    let bytes = getHeapStatistics().used_heap_size - usedBefore;
    for (const { beforeGC, afterGC } of collections.stop().statistics)
      bytes += beforeGC.heapStatistics.usedHeapSize - afterGC.heapStatistics.usedHeapSize;
    return bytes;
  };
}

async function beginFunctionCalls(): Promise<() => Promise<number>> {
  const session = new Session();
  session.connect();
  await session.post('Profiler.enable');
  await session.post('Profiler.startPreciseCoverage', { callCount: true });
  return async () => {
    const { result } = await session.post('Profiler.takePreciseCoverage');
    session.disconnect();
    const functions = result.flatMap((script) => script.functions);
    return functions.reduce((sum, { ranges }) => sum + (ranges[0]?.count ?? 0), 0);
  };
}
