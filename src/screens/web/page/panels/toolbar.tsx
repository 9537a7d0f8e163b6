/** The buttons that write to, break and repair the whole cluster. Those of one node are in node-panel.tsx. */

import type { ReactNode } from 'react';
import {
  type ClusterView,
  inEngineWords,
  isSupported,
  keyTip,
} from '../../../../core/control/index.ts';
import { type ClusterButton, quickButtons, rareButtons } from '../input/buttons.ts';
import { repeatable } from '../input/double-clicks.ts';
import type { PageControls } from '../input/use-controls.ts';

interface ButtonsProps {
  readonly view: ClusterView;
  readonly controls: PageControls;
}

/** The buttons that the dashboard shows from the start. */
export function QuickButtons(props: ButtonsProps): ReactNode {
  const { view, controls } = props;
  const { chosen, set, writeOnce } = controls;
  return (
    <>
      {isSupported(view, 'backgroundWrites') && (
        <button
          type="button"
          title={
            chosen.isWriting ? keyTip('backgroundWrites', 'cluster') : 'send one SET to the leader'
          }
          onClick={chosen.isWriting ? () => set.isWriting(false) : writeOnce}
          {...repeatable}
        >
          {chosen.isWriting ? 'Stop writes' : 'Write once'}
        </button>
      )}
      <Buttons {...props} buttons={quickButtons(view)} />
    </>
  );
}

export function RareButtons(props: ButtonsProps): ReactNode {
  const { chosen, set } = props.controls;
  return (
    <>
      {isSupported(props.view, 'backgroundWrites') && (
        <button
          type="button"
          aria-pressed={chosen.isWriting}
          title={keyTip('backgroundWrites', 'cluster')}
          onClick={() => set.isWriting(!chosen.isWriting)}
        >
          Keep writing
        </button>
      )}
      <Buttons {...props} buttons={rareButtons(props.view)} />
    </>
  );
}

function Buttons(props: ButtonsProps & { readonly buttons: readonly ClusterButton[] }): ReactNode {
  const { view, controls, buttons } = props;
  const use = ({ action, own, obstacle }: ClusterButton) => {
    if (obstacle !== null) controls.refuse(inEngineWords(view, obstacle));
    else if (own) controls.act(own.intent);
    else controls.press(action);
  };
  return buttons.map((button, at) => (
    <button
      key={String(at)}
      type="button"
      // Unlike `disabled`, this lets a tap show why the button is unavailable. Phones have no tooltips.
      aria-disabled={button.obstacle !== null}
      title={inEngineWords(
        view,
        button.obstacle ?? button.own?.tip ?? keyTip(button.action, 'cluster'),
      )}
      onClick={() => use(button)}
    >
      {inEngineWords(view, button.label)}
    </button>
  ));
}
