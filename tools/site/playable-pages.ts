/** The pages of the site that run by themselves, outside the layout of the manual. */

import {
  challengesDocument,
  challengesFile,
  exerciseDocument,
  exerciseFile,
} from '../../src/lab/page/index.ts';
import { readWorldLessonTexts } from '../../src/programs/cli/cluster/lesson/lesson-files.ts';
import { manualUrlName, type PageDocument, pageDocument } from '../../src/screens/web/index.ts';

interface PlayablePage {
  /** The file's name in the top folder of the site. */
  readonly file: string;
  readonly build: () => PageDocument;
  /** The page of the manual that describes it. Each of the two links to the other. */
  readonly manualPath: string;
  /** The text of the link in the manual. */
  readonly invitation: string;
}

export const playablePages: readonly PlayablePage[] = [
  {
    file: 'world.html',
    build: () => pageDocument(readWorldLessonTexts(), null, challengesFile),
    manualPath: 'teaching/lessons',
    invitation: 'Take the lessons in your browser, with nothing to install',
  },
  {
    file: challengesFile,
    build: challengesDocument,
    manualPath: 'teaching/challenges',
    invitation: 'Play the challenges here',
  },
  {
    file: exerciseFile,
    build: exerciseDocument,
    manualPath: 'teaching/exercise',
    invitation: 'Try it in your browser',
  },
];

/** Returns the page with the project's name in its title, and with the address of its manual. */
export function htmlOf({ build, manualPath }: PlayablePage): string {
  const manual = `<meta name="${manualUrlName}" content="${manualPath}.html">`;
  return build().html.replace('</title>', ` | leto-cluster</title>\n${manual}`);
}
