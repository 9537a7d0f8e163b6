/** Shows a lab run after a given step, in the same picture as the main page. */

import { type ReactNode, useMemo, useRef, useState } from 'react';
import { badOption } from '../../../core/base/index.ts';
import {
  type ClusterView,
  type HeldEvent,
  type Intent,
  unsupportedText,
} from '../../../core/control/index.ts';
import {
  blankState,
  ClusterPicture,
  dashboardLayers,
  drawnIn,
  type ShownCluster,
  useDiagram,
  useIsProjected,
  usePacedView,
} from '../../../screens/web/page/index.ts';
import {
  heldEventsOf,
  LabWatcher,
  labSupport,
  type StepRecord,
  withWrongValues,
} from '../../harness/index.ts';
import { NodeCard } from './node-card.tsx';

export interface LabPictureProps {
  readonly records: readonly StepRecord[];
  /** The index in `records` of the step to show. */
  readonly at: number;
  /** Called when the user delivers or drops a message in the drawing. Omit for a read-only view. */
  readonly onIntent?: ((intent: Intent) => void) | undefined;
  /** The banner that says whether a guarantee was broken, shown above the drawing of the nodes. */
  readonly verdict?: ReactNode;
  /** For a table of logs: leaves out commands and keys, and shows the logs whole, however long they are. */
  readonly shows?: 'terms' | undefined;
  /** Extra content to show below the table of the nodes' logs. */
  readonly children?: ReactNode;
}

const ignore = () => {};

export function LabPicture(props: LabPictureProps): ReactNode {
  const { records, at, onIntent, verdict, shows, children } = props;
  const mayAct = onIntent !== undefined;
  const { view, cluster } = useMemo(() => clusterAfter(records, at, mayAct), [records, at, mayAct]);
  const [selected, setSelected] = useState<string | null>(null);
  const node = records[at]?.after.nodes.find(({ id }) => id === selected);
  const act = (intent: Intent) => onIntent?.(intent);
  const direction = layersOf(view, shows);
  const logColumns = useMemo(() => shows && longestLogIn(records), [shows, records]);
  const isProjected = useIsProjected();
  const course = useCourse(at);
  const paced = usePacedView(view, course, drawnIn(direction));
  const { tabs, diagram } = useDiagram(view, cluster, true);
  return (
    <div className="lab-picture">
      {verdict}
      <div className="lab-card lab-stage">
        <ClusterPicture
          {...{ ...paced, cluster, direction, course, diagram, mayAct, act, selected, logColumns }}
          onSelect={(id) => setSelected(id === selected ? null : id)}
          timersRun={false}
          {...(shows && { isProjected })}
        >
          {!shows && tabs}
        </ClusterPicture>
        {node && <NodeCard node={node} onClose={() => setSelected(null)} />}
      </div>
      {children}
    </div>
  );
}

function layersOf(view: ClusterView, shows: LabPictureProps['shows']) {
  const { subject, layers } = dashboardLayers(view, !shows);
  const hidden = shows ? ['commands', 'client'] : [];
  return { subject, layers: layers.filter((layer) => !hidden.includes(layer)) };
}

function longestLogIn(records: readonly StepRecord[]): number {
  return Math.max(
    ...records.map(({ after }) => Math.max(...after.nodes.map(({ log }) => log.length))),
  );
}

/** Returns a name that changes whenever the step shown is not the next one. Only the next step is shown in motion. */
function useCourse(at: number): string {
  const last = useRef({ at, jumps: 0 });
  const isJump = at !== last.current.at && at !== last.current.at + 1;
  last.current = { at, jumps: last.current.jumps + Number(isJump) };
  return String(last.current.jumps);
}

function clusterAfter(records: readonly StepRecord[], at: number, mayAct: boolean) {
  const watcher = new LabWatcher('lab', mayAct ? labSupport.challenge : labSupport.failure);
  watcher.apply({ type: 'speed', speed: 0 });
  for (const record of records.slice(0, at + 1)) watcher.see(record);
  const moment = records[at]?.after;
  const held = moment && (mayAct ? heldEventsOf(moment) : takenBy(records.slice(at + 1), moment));
  // The view sorts the nodes by name, but a table of logs has its own order.
  const ordered = (moment?.nodes ?? []).flatMap(({ id }) =>
    watcher.view.nodes.filter((node) => node.id === id),
  );
  const nodes = withWrongValues(ordered, records.slice(0, at + 1));
  const view = { ...watcher.view, nodes, held: held ?? [] };
  const state = { ...blankState, view, mayAct };
  const nowMs = () => moment?.nowMs ?? 0;
  const refuse = () => Promise.reject(badOption(unsupportedText('this')));
  const cluster: ShownCluster = {
    state: () => state,
    subscribe: () => ignore,
    commands: new Map(),
    nowMs,
    dateMs: nowMs,
    timeText: (date) => `${(Date.parse(date) / 1000).toFixed(2)} s`,
    ask: async (question) => watcher.answer(question),
    dispatch: refuse,
    send: refuse,
  };
  return { view, cluster };
}

/** Returns only the in-flight messages that `later` steps deliver or drop, in the order of those steps. */
function takenBy(later: readonly StepRecord[], moment: StepRecord['after']): HeldEvent[] {
  const numbers = [...new Set(later.map(({ message }) => message?.number))];
  const messages = moment.messages.filter(({ number }) => numbers.includes(number));
  const held = heldEventsOf({ ...moment, messages });
  return numbers.flatMap((number) =>
    held.filter((event) => event.type === 'message' && event.number === number),
  );
}
