/** The stage and the logs of the main page, showing a run of the lab after one of its steps. */

import { type ReactNode, useMemo } from 'react';
import { badOption } from '../../../base/index.js';
import { type ClusterView, type Intent, unsupportedText } from '../../../control/index.js';
import { heldEventsOf, LabWatcher, labSupport, type StepRecord } from '../../../lab/index.js';
import { History } from '../panels/history.js';
import type { ShownState, ShownWorld } from '../sources/shown-world.js';
import { NodeStage } from '../stage/node-stage.js';

interface LabPictureProps {
  readonly records: readonly StepRecord[];
  /** The position of the last record that has happened. */
  readonly at: number;
  /** Takes what is done to a message on the stage. Absent where the run is only watched. */
  readonly onIntent?: ((intent: Intent, view: ClusterView) => void) | undefined;
}

const ignore = () => {};

export function LabPicture({ records, at, onIntent }: LabPictureProps): ReactNode {
  const mayAct = onIntent !== undefined;
  const { view, world } = useMemo(
    () => worldAfter(records.slice(0, at + 1), mayAct),
    [records, at, mayAct],
  );
  const act = (intent: Intent) => onIntent?.(intent, view);
  return (
    <div className="lab-picture">
      <NodeStage {...{ view, mayAct, act }} selected={null} onSelect={ignore} timersRun={false} />
      {/* The stage shows what waits. */}
      <History view={{ ...view, held: [] }} world={world} onOpen={ignore} mayAct={false} act={act}>
        {null}
      </History>
    </div>
  );
}

function worldAfter(
  records: readonly StepRecord[],
  mayAct: boolean,
): { readonly view: ClusterView; readonly world: ShownWorld } {
  const supports = mayAct ? labSupport.challenge : labSupport.failure;
  const watcher = new LabWatcher({ cluster: 'lab', startDateMs: 0, supports });
  watcher.apply({ type: 'speed', speed: 0 });
  for (const record of records) watcher.see(record);
  const moment = records.at(-1)?.after;
  const view = { ...watcher.view, held: moment ? heldEventsOf(moment) : [] };
  const state: ShownState = {
    ...{ view, mayAct, timersRun: false, course: '' },
    ...{ trouble: null, playback: null, lessons: null, foretold: null },
  };
  const nowMs = () => moment?.nowMs ?? 0;
  const refuse = () => Promise.reject(badOption(unsupportedText('this')));
  const world: ShownWorld = {
    state: () => state,
    subscribe: () => ignore,
    commands: new Map(),
    nowMs,
    dateMs: nowMs,
    timeText: (date) => `${(Date.parse(date) / 1000).toFixed(2)} s`,
    ask: async (question) => watcher.answer(question),
    act: refuse,
    send: refuse,
  };
  return { view, world };
}
