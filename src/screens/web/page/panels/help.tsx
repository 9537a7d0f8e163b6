/** The help dialog, which lists the keyboard shortcuts and explains the symbols. */

import { type ReactNode, useEffect, useRef } from 'react';
import {
  type Capabilities,
  isSupported,
  type KeyBinding,
  keyBindings,
  keyTopicTitles,
} from '../../../../core/control/index.ts';

interface HelpProps {
  readonly view: Capabilities;
  readonly mayAct: boolean;
  readonly hasLesson: boolean;
  readonly isReplay: boolean;
  readonly onClose: () => void;
}

/** The actions whose keys also work on a page that cannot change the cluster. */
const lookingActions = ['up', 'down', 'help', 'back'];
const lookingLessonActions = ['predict', 'more', 'dashboard'];

function sectionsOf({ view, mayAct, hasLesson, isReplay }: HelpProps): KeysProps[] {
  const working = (bindings: readonly KeyBinding[], looking: readonly string[]) =>
    bindings.filter(({ action }) => mayAct || looking.includes(action));
  const all = working(keyBindings('cluster', 'page', view), lookingActions);
  const lesson = working(keyBindings('lesson', 'page', view), lookingLessonActions);
  return [
    { title: 'Replay', bindings: isReplay ? keyBindings('replay', 'page') : [] },
    ...Object.entries(keyTopicTitles).map(([topic, title]) => ({
      title,
      bindings: all.filter((binding) => binding.topic === topic),
    })),
    {
      title: 'A held message with the focus',
      bindings: working(keyBindings('held', 'page', view), []),
    },
    { title: 'Lessons', bindings: mayAct || (hasLesson && !isReplay) ? lesson : [] },
  ].filter(({ bindings }) => bindings.length > 0);
}

const messagesHelp =
  'Messages travel on the right side of their link. A message that ends in a cross was lost. The arc around a node is ' +
  'its election timer: heartbeats refill it, and when it runs out the node campaigns. ';

export function Help(props: HelpProps): ReactNode {
  const { view, onClose } = props;
  const dialog = useRef<HTMLDialogElement>(null);
  useEffect(() => {
    dialog.current?.showModal();
    // Scroll back to the top: focusing the Close button at the bottom scrolls the dialog in a short window.
    dialog.current?.scrollTo(0, 0);
  }, []);
  return (
    <dialog ref={dialog} className="help" onClose={onClose} aria-label="Help">
      <h2>Keys</h2>
      <div className="columns">
        {sectionsOf(props).map((section) => (
          <Keys key={section.title} {...section} />
        ))}
      </div>
      <p>
        {isSupported(view, 'messages') && messagesHelp}In the list of all events, click a time to
        see the moment before it.
      </p>
      <form method="dialog">
        <button type="submit">Close</button>
      </form>
    </dialog>
  );
}

interface KeysProps {
  readonly title: string;
  readonly bindings: readonly KeyBinding[];
}

function Keys({ title, bindings }: KeysProps): ReactNode {
  return (
    <section>
      <h3>{title}</h3>
      <dl>
        {bindings.map(({ keys, help, detail = help }) => (
          <div key={keys[0]}>
            <dt>
              {keys.map((key) => (
                <kbd key={key}>{key}</kbd>
              ))}
            </dt>
            <dd>{detail}</dd>
          </div>
        ))}
      </dl>
    </section>
  );
}
