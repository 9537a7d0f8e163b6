/** Lesson conditions about the messages that are held in flight while time is stopped. */

import type { MessageNote } from '../../../core/control/index.ts';
import { lessonKindOf, messagesInFlight } from '../../picture/index.ts';
import type { Finding } from '../lesson.ts';
import type { LessonScene } from '../lesson-scene.ts';
import { idsCalled } from '../nouns.ts';
import type { ConditionForms } from './condition-form.ts';

export const messageForms: ConditionForms = {
  'no message is on its way': (scene) => {
    const [first] = messagesInFlight(scene.view);
    return { holds: !first, text: first ? textOf(first.type, first) : 'no message is on its way' };
  },
  'a <message> is on its way': (scene, kind = '') => findMessage(scene, kind, () => true),
  'a <message> is on its way <from|to> <node>': (scene, kind = '', end = '', name = '') => {
    const ids = idsCalled(scene, name);
    return findMessage(scene, kind, ({ from, to }) => ids.includes(end === 'from' ? from : to));
  },
};

function findMessage(
  scene: LessonScene,
  kind: string,
  fits: (message: MessageNote) => boolean,
): Finding {
  const found = messagesInFlight(scene.view).find((one) => lessonKindOf(one) === kind && fits(one));
  return { holds: !!found, text: found ? textOf(kind, found) : `no such ${kind} is on its way` };
}

function textOf(kind: string, { from, to, details }: MessageNote): string {
  return `${kind} on its way from ${from} to ${to}${details === '' ? '' : ` (${details})`}`;
}
