/** A program that shows the UI on stdout and then throws. */

import { writeSync } from 'node:fs';
import { FakeTerminal } from './fake-terminal.ts';
import { FakeCluster, healthy } from './fixtures.ts';
import '../../helpers/load-tsx.ts';

const { runTui } = await import('../../../src/screens/tui/run-tui.tsx');

const terminal = new FakeTerminal((text) => {
  writeSync(1, text);
  if (text.includes('q')) setImmediate(end);
});
const cluster = new FakeCluster(healthy());
const { sendCommand } = cluster;
const { stdin, stdout } = terminal;
await runTui({
  cluster,

  sendCommand,
  quitMode: 'stop',
  stdin,
  stdout,
  hasMouse: false,
  colour: false,
  version: '1.2.3',
});

function end(): void {
  throw new Error('something else went wrong');
}
