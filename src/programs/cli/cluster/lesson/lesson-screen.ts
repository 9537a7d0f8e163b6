/** Shows the cluster of a lesson in the terminal UI, with the lesson below it. */

import type { LessonDisplay } from '../../../../screens/lesson/index.js';
import type { Guide } from '../../../../screens/tui/index.js';
import { screenOptions } from '../show/screen-options.js';
import type { LessonHost } from './lesson-host.js';

/** Resolves when the student leaves, or `signal` aborts. */
export async function showLesson(
  host: LessonHost,
  guide: Guide & Pick<LessonDisplay, 'events'>,
  colour: boolean,
  signal: AbortSignal,
): Promise<void> {
  // Loaded on demand: the terminal UI takes longer to load than most subcommands take to run.
  const { runTui } = await import('../../../../screens/tui/index.js');
  await runTui({
    cluster: host,
    sendCommand: (line) => host.sendCommand(line),
    quitMode: 'stop',
    ...screenOptions({ mouse: true }, { color: colour }),
    guide,
    currentStep: () => guide.events.findLast((event) => event.type === 'step'),
    signal,
  });
}
