/** The panel of the selected node: its reported state, and the actions available on it. */

import { type ReactNode, useState } from 'react';
import {
  type ClusterView,
  inEngineWords,
  isIsolated,
  isOutdated,
  isSupported,
  keyTip,
  leaderOf,
  type NodeView,
} from '../../../../core/control/index.ts';
import { diskChoices, phaseOf, phaseText } from '../../../picture/index.ts';
import { nodeButtons } from '../input/buttons.ts';
import type { PageControls } from '../input/use-controls.ts';
import type { ShownCluster } from '../sources/shown-cluster.ts';
import { reconnectIntents } from '../stage/walls.ts';
import { CommandLine } from './command-line.tsx';

interface NodePanelProps {
  readonly view: ClusterView;
  readonly node: NodeView;
  readonly cluster: ShownCluster;
  readonly mayAct: boolean;
  readonly controls: PageControls;
  readonly isHidden: boolean;
}

export function NodePanel(props: NodePanelProps): ReactNode {
  const { view, node, cluster, mayAct, controls, isHidden } = props;
  const { actOnNode: act, press, actOn, set, side } = controls;
  const onSend = () => {
    controls.catchUp();
    set.hasTyped();
  };
  return (
    <section className="node-panel" aria-label={`Node ${node.id}`} hidden={isHidden}>
      <h2>
        {node.id}
        <small data-state={node.state}>{phaseText(phaseOf(node), view)}</small>
        <button type="button" aria-label={`Close ${node.id}`} onClick={side.closeNode}>
          ×
        </button>
      </h2>
      {node.error !== null && <p className="fault">{node.error}</p>}
      <Facts {...props} />
      {mayAct && (
        <div className="actions">
          {nodeButtons(view, node).map(([label, action]) => (
            <button
              key={label}
              type="button"
              title={inEngineWords(view, keyTip(action, 'cluster'))}
              onClick={() => press(action)}
            >
              {inEngineWords(view, label)}
            </button>
          ))}
          {isIsolated(view, node.id) && <ReconnectButton view={view} node={node} act={act} />}
          {view.nodes.length > 1 && isSupported(view, 'remove') && (
            <RemoveButton key={node.id} node={node} act={act} />
          )}
          {node.state !== 'dead' && isSupported(view, 'disk') && (
            <DiskChoice view={view} node={node} act={act} />
          )}
        </div>
      )}
      {mayAct && cluster.connect && isSupported(view, 'getAndSet') && (
        <CommandLine node={node.id} connect={cluster.connect} {...{ cluster, actOn, onSend }} />
      )}
    </section>
  );
}

function Facts({ view, node, controls }: NodePanelProps): ReactNode {
  const { isDetailed } = controls.side;
  const { report } = node;
  if (!report) return null;
  const hasRaft = isSupported(view, 'raft');
  const progress = hasRaft && leaderOf(view)?.report?.peers.find(({ id }) => id === node.id);
  return (
    <dl>
      {hasRaft && <Fact name="voted for" value={report.votedFor ?? 'nobody'} />}
      <Fact name={hasRaft ? 'last entry' : 'offset'} value={report.lastLogIndex} />
      {!isOutdated(node) && (
        <>
          {hasRaft && <Fact name="committed" value={report.commitIndex} />}
          <Fact name="keys" value={report.keys} />
        </>
      )}
      {progress && isDetailed && (
        <>
          <Fact name="matchIndex" value={progress.matchIndex} />
          <Fact name="nextIndex" value={progress.nextIndex} />
        </>
      )}
    </dl>
  );
}

function Fact({ name, value }: { name: string; value: string | number }): ReactNode {
  return (
    <div>
      <dt>{name}</dt>
      <dd>{value}</dd>
    </div>
  );
}

type ButtonProps = Pick<NodePanelProps, 'view' | 'node'> & Pick<PageControls, 'act'>;

function ReconnectButton({ view, node, act }: ButtonProps): ReactNode {
  const reconnect = () => {
    for (const intent of reconnectIntents(view, node.id)) act(intent);
  };
  return (
    <button type="button" title={`Heal the links of ${node.id}`} onClick={reconnect}>
      Reconnect
    </button>
  );
}

/** Needs a second click to confirm, because Undo does not restore a removed member. */
function RemoveButton({ node: { id }, act }: Omit<ButtonProps, 'view'>): ReactNode {
  const [isAsking, setAsking] = useState(false);
  const press = () => {
    if (isAsking) act({ type: 'remove', target: id });
    setAsking(!isAsking);
  };
  return (
    <button
      type="button"
      title={`Remove ${id} from the members of the cluster`}
      aria-pressed={isAsking}
      onClick={press}
    >
      {isAsking ? `Remove ${id}?` : 'Remove'}
    </button>
  );
}

function DiskChoice({ view, node, act }: ButtonProps): ReactNode {
  const current = view.faults.disks.find((disk) => disk.node === node.id)?.type ?? 'ok';
  const choose = (type: string) => {
    const fault = diskChoices.find((choice) => choice.fault.type === type)?.fault;
    if (fault) act({ type: 'disk', target: node.id, fault });
  };
  return (
    <select
      aria-label="Disk"
      value={current}
      onChange={({ currentTarget }) => choose(currentTarget.value)}
    >
      {diskChoices.map(({ label, fault: { type } }) => (
        <option key={type} value={type}>
          {label}
        </option>
      ))}
    </select>
  );
}
