import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { healthy, makeEvent } from './fixtures.ts';

// Use React's production build, as the real programs do. The development build keeps a record of
// every render.
process.env.NODE_ENV = 'production';
const { show } = await import('./harness.ts');

setFlagsFromString('--expose-gc');
const collectGarbage = runInNewContext('gc') as () => void;

const frameCount = 200;
/**
 * The heap growth allowed per frame. ink caches every text that it measures, so if the UI let it measure the real text,
 * each frame would leak more than this.
 */
const bytesPerFrameMax = 2000;

test('the terminal UI does not leak heap memory while it draws hundreds of frames with different text', async () => {
  const shown = await show(healthy(), { columns: 120, rows: 40 });
  shown.press('5+');
  let frame = 0;
  const heapAfterFrames = async () => {
    for (const end = frame + frameCount; frame < end; frame += 1) {
      const events = Array.from({ length: 35 }, (_, at) => ({
        ...makeEvent(at, 'n1', 'killed'),
        text: `frame ${frame} line ${at} ${'of a text that fills its panel '.repeat(3)}`,
      }));
      shown.cluster.become({ ...healthy(), events });
      await shown.sees(`frame ${frame} `);
    }
    collectGarbage();
    return process.memoryUsage().heapUsed;
  };
  const warm = await heapAfterFrames();
  const grown = (await heapAfterFrames()) - warm;
  shown.close();
  assert.ok(grown < frameCount * bytesPerFrameMax, `${grown} bytes for ${frameCount} frames`);
});
