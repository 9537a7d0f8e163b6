/** The buttons that break and repair the whole cluster. Those of one node are in node-panel.tsx. */

import type { ReactNode } from 'react';
import {
  type ClusterView,
  inEngineWords,
  isSupported,
  keyTip,
} from '../../../../core/control/index.js';
import { type ClusterButton, clusterButtons } from '../input/buttons.js';
import type { PageControls } from '../input/use-controls.js';

interface ToolbarProps {
  readonly view: ClusterView;
  readonly controls: PageControls;
}

export function Toolbar({ view, controls }: ToolbarProps): ReactNode {
  const { chosen, set, act, press, refuse } = controls;
  const use = ({ action, obstacle }: ClusterButton) => {
    if (obstacle !== null) refuse(inEngineWords(view, obstacle));
    else if (action === 'restartAll') act({ type: 'restart', target: 'all' });
    else press(action);
  };
  return (
    <section className="toolbar" aria-label="Break and repair">
      {isSupported(view, 'backgroundWrites') && (
        <button
          type="button"
          aria-pressed={chosen.isWriting}
          title={keyTip('backgroundWrites', 'cluster')}
          onClick={() => set.isWriting(!chosen.isWriting)}
        >
          Write
        </button>
      )}
      {clusterButtons(view).map((button) => (
        <button
          key={button.action}
          type="button"
          // Unlike `disabled`, this lets a tap show why the button is unavailable. Phones have no tooltips.
          aria-disabled={button.obstacle !== null}
          title={inEngineWords(view, button.obstacle ?? tipOf(button))}
          onClick={() => use(button)}
        >
          {inEngineWords(view, button.label)}
        </button>
      ))}
    </section>
  );
}

function tipOf({ action }: ClusterButton): string {
  return action === 'restartAll' ? 'restart all dead nodes' : keyTip(action, 'cluster');
}
