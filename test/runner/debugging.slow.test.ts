/**
 * Tests that breakpoints and stack traces in the threads of a real cluster map to the TypeScript
 * source.
 */

import assert from 'node:assert/strict';
import { EventEmitter, once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { SourceMap, type SourceMapping } from 'node:module';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { WebSocket } from 'ws';
import { endWithTest } from '../helpers/resources.ts';
import { root } from '../product/style/source-files.ts';
import { project, start } from './small-project.ts';

const options = { timeout: 180_000 };
const election = 'src/core/raft/election.ts';
const library = pathToFileURL(join(root, 'dist/app/library/index.cjs'));
const startsCluster = `import { startCluster } from '${library}';
  test('a cluster starts', async () => (await startCluster({ nodes: 3 })).close());`;

/** Runs the project's test file as CONTRIBUTING.md says to debug one. */
function debug(t: TestContext, folder: string, flag: string) {
  const flags = [flag, '--require', join(root, 'test/breakpoints.cjs')];
  return start(t, folder, ['test/e2e/a.test.ts'], {}, flags);
}

/** Returns the number of the first line that has `text`. */
function lineOf(file: string, text: string): number {
  const lines = readFileSync(join(root, file), 'utf8').split('\n');
  return lines.findIndex((line) => line.includes(text)) + 1;
}

/** A client of the inspector protocol, for one thread. It emits the thread's events. */
class Inspector extends EventEmitter {
  readonly #send: (message: string) => unknown;
  #lastId = 0;

  constructor(send: (message: string) => unknown) {
    super();
    this.#send = send;
  }

  static async connect(t: TestContext, url: string) {
    const socket = endWithTest(t, new WebSocket(url));
    const inspector = new Inspector((message) => socket.send(message));
    await once(
      socket.on('message', (data) => inspector.receive(String(data))),
      'open',
    );
    return { inspector, socket };
  }

  receive(message: string): void {
    const { id, method, params, result } = JSON.parse(message);
    this.emit(method ?? `answer ${id}`, params ?? result);
  }

  async ask(method: string, params = {}) {
    const id = ++this.#lastId;
    this.#send(JSON.stringify({ id, method, params }));
    return (await once(this, `answer ${id}`))[0];
  }
}

/** Attaches to each thread before it runs, as an editor does. */
async function attachToThreads(main: Inspector, prepare: (thread: Inspector) => Promise<void>) {
  const threads = new Map<string, Inspector>();
  main.on('NodeWorker.receivedMessageFromWorker', ({ sessionId, message }) =>
    threads.get(sessionId)?.receive(message),
  );
  main.on('NodeWorker.attachedToWorker', async ({ sessionId }) => {
    const thread = new Inspector((message) =>
      main.ask('NodeWorker.sendMessageToWorker', { sessionId, message }),
    );
    threads.set(sessionId, thread);
    await prepare(thread);
    await thread.ask('Runtime.runIfWaitingForDebugger');
  });
  await main.ask('NodeWorker.enable', { waitForDebuggerOnStart: true });
}

/** Returns the zero-based line of a bundle that was built from a given source line. */
function builtLineOf(mapUrl: URL, file: string, line: number): number {
  const payload = JSON.parse(readFileSync(mapUrl, 'utf8'));
  const map = new SourceMap(payload);
  return payload.mappings.split(';').findIndex((_: string, at: number) => {
    const entry: Partial<SourceMapping> = map.findEntry(at, Number.MAX_SAFE_INTEGER);
    return entry.originalLine === line - 1 && entry.originalSource?.endsWith(file);
  });
}

test(
  "a source breakpoint pauses a node's thread and blocks the test until it resumes",
  options,
  async (t) => {
    const folder = project(t, { 'e2e/a': startsCluster });
    // This first run writes V8's code cache. The threads must still be debuggable when they load the
    // bundle from it.
    assert.equal((await start(t, folder).ended).code, 0);
    const run = debug(t, folder, '--inspect-brk=0');
    const { inspector, socket } = await Inspector.connect(t, (await run.printed(/ws:\S+/))[0]);
    const bundle = pathToFileURL(join(root, 'dist/app/node/node.cjs'));
    const line = lineOf(election, 'return mayNotVoteFor(');
    const lineNumber = builtLineOf(new URL(`${bundle}.map`), election, line);
    const maps = new Set<string>();
    const stops = new EventEmitter();
    await attachToThreads(inspector, async (thread) => {
      thread.on('Debugger.scriptParsed', ({ url, sourceMapURL }) => {
        if (url === bundle.href) maps.add(sourceMapURL);
      });
      thread.on('Debugger.paused', ({ hitBreakpoints, callFrames: [frame] }) => {
        const isTaken = hitBreakpoints?.length > 0 && stops.emit('stop', thread, frame);
        if (!isTaken) void thread.ask('Debugger.resume');
      });
      await thread.ask('Debugger.enable');
      await thread.ask('Debugger.setBreakpointByUrl', { url: bundle.href, lineNumber });
    });
    await inspector.ask('Debugger.enable');
    await Promise.all([
      once(inspector, 'Debugger.paused'),
      inspector.ask('Runtime.runIfWaitingForDebugger'),
    ]);
    await inspector.ask('Debugger.resume');

    const [thread, { functionName, callFrameId }] = await once(stops, 'stop');
    assert.equal(functionName, 'voteRefusal');
    assert.deepEqual([...maps], ['node.cjs.map']);
    const expression = 'message.term';
    const { result } = await thread.ask('Debugger.evaluateOnCallFrame', {
      callFrameId,
      expression,
    });
    assert.ok(result.value >= 1);
    const mainStack = async () =>
      (await inspector.ask('Runtime.evaluate', { expression: 'new Error().stack' })).result.value;
    while (!/Atomics\.wait.*breakpoints\.cjs/s.test(await mainStack()));

    void thread.ask('Debugger.resume');
    await run.printed(/Waiting for the debugger to disconnect/);
    socket.close();
    const { code, output } = await run.ended;
    assert.equal(code, 0, output);
  },
);

test(
  'without --inspect, a debugger can attach to a worker thread and pause at its debugger statement',
  options,
  async (t) => {
    const code = `import { Worker } from 'node:worker_threads';
    test('a', () => void new Worker('(function inThread() { debugger; })()', { eval: true }));`;
    const run = debug(t, project(t, { 'e2e/a': code }), '--inspect-port=0');
    const [url] = await run.printed(/ws:\S+/);
    await run.printed(/Thread \d+ has stopped\. Attach with "node inspect 127\.0\.0\.1:\d+"/);
    const { inspector, socket } = await Inspector.connect(t, url);
    const paused = once(inspector, 'Debugger.paused');
    await inspector.ask('Debugger.enable');
    await inspector.ask('Runtime.runIfWaitingForDebugger');
    assert.equal((await paused)[0].callFrames[0].functionName, 'inThread');
    await inspector.ask('Debugger.resume');
    socket.close();
    assert.equal((await run.ended).code, 0);
  },
);

test('stack traces in node and disk threads point to the TypeScript source', options, async (t) => {
  const folder = project(t, { 'e2e/a': startsCluster });
  // Write the stacks to a file, because the runner would apply source maps to anything that a test
  // prints.
  const [preload, stacks] = [join(folder, 'trace.cjs'), join(folder, 'stacks.txt')];
  writeFileSync(
    preload,
    `const { postMessage } = MessagePort.prototype;
    MessagePort.prototype.postMessage = function (...args) {
      require('node:fs').appendFileSync(${JSON.stringify(stacks)}, new Error().stack + '\\n');
      return postMessage.apply(this, args);
    };`,
  );
  const LETO_THREAD_OPTIONS = `--require ${JSON.stringify(preload)}`;
  const { code, output } = await start(t, folder, [], { LETO_THREAD_OPTIONS }).ended;
  assert.equal(code, 0, output);
  const text = readFileSync(stacks, 'utf8');
  const worker = 'src/node/runtime/worker.ts';
  assert.ok(text.includes(`${join(root, worker)}:${lineOf(worker, "post({ type: 'thread'")}:`));
  assert.match(text, /src.node.storage.thread.disk-(?!client)[\w-]+\.ts:\d+/);
  assert.doesNotMatch(text, /(node|disk)\.cjs/);
});
