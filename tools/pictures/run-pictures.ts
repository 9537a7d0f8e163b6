/** Retakes the pictures in docs/images: `npm run tool -- pictures [terminal.gif ...]`. */

import { writeFileSync } from 'node:fs';
import { type CleanupScope, Cleanups } from '../../test/helpers/resources.ts';
import { missing } from '../../test/helpers/tools.ts';
import { takePagePicture } from './page-camera.ts';
import { type PageScene, pageScenes } from './page-scenes.ts';
import { Recorder, type Scene } from './recorder.ts';
import { render } from './render.ts';
import { scenes as terminalScenes } from './scenes.ts';

const pictureBytesMax = 1_000_000;
const scenes = [...terminalScenes, ...pageScenes];

function sceneOf(name: string): Scene | PageScene {
  const scene = scenes.find(({ file }) => file === name);
  if (scene) return scene;
  const known = scenes.map(({ file }) => file).join(', ');
  throw new Error(`There is no picture "${name}". Choose from ${known}.`);
}

async function withCleanup<T>(work: (t: CleanupScope) => Promise<T>): Promise<T> {
  const cleanups = new Cleanups();
  try {
    return await work(cleanups);
  } finally {
    await cleanups.run();
  }
}

async function take(scene: Scene | PageScene): Promise<Buffer> {
  if ('fragment' in scene) return withCleanup((t) => takePagePicture(t, scene));
  const frames = await withCleanup((t) => Recorder.record(t, scene));
  return withCleanup((t) => render(t, scene, frames));
}

async function retake(scene: Scene | PageScene): Promise<void> {
  const picture = await take(scene);
  const file = `docs/images/${scene.file}`;
  if (picture.length > pictureBytesMax) {
    throw new Error(
      `${file} would have ${picture.length} bytes, and the limit is ${pictureBytesMax}. ` +
        'Shorten the scene, or lower fontSize in tools/pictures/render.ts.',
    );
  }
  writeFileSync(file, picture);
  process.stdout.write(`${file}: ${Math.round(picture.length / 1000)} kB\n`);
}

try {
  const absent = ['tmux', 'chromium'].filter(missing);
  if (absent.length > 0) {
    throw new Error(`Install ${absent.join(' and ')}. On Debian: apt install ${absent.join(' ')}`);
  }
  const names = process.argv.slice(2);
  for (const scene of names.length > 0 ? names.map(sceneOf) : scenes) await retake(scene);
} catch (error) {
  process.stderr.write(`${error instanceof Error ? error.message : error}\n`);
  process.exitCode = 1;
}
