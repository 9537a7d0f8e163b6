/** Parses the lessons embedded in the HTML document, which the page runs on a simulated cluster. */

import { type Lesson, parseLesson } from '../../../lesson/index.js';
import { lessonsId } from '../../lessons-id.js';

export function lessonsInDocument(): readonly Lesson[] {
  const text = document.getElementById(lessonsId)?.textContent ?? '{}';
  const files = Object.entries(JSON.parse(text) as Record<string, string>);
  return files.map(([name, file]) => parseLesson(file, name, name));
}
