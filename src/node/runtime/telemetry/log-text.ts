/** Formats the lines of a node's text log: events, connections and commands. They never contain stored values. */

import { shownBytes, unreachable } from '../../../core/base/index.ts';
import type { NodeId } from '../../../core/control/index.ts';
import type { NodeActivity } from '../../server/index.ts';

const keyCharsMax = 64;

export function activityText(id: NodeId, activity: NodeActivity): string {
  switch (activity.type) {
    case 'clientConnected':
      return `${id}'s client ${activity.client} connected from ${activity.from}`;
    case 'clientDisconnected':
      return `${id}'s client ${activity.client} disconnected`;
    case 'command':
      return `${id}'s client ${activity.client} sent ${commandText(activity)}`;
    case 'peerConnected':
      return `${activity.peer} connected to ${id}`;
    case 'peerLost':
      return `${id} lost its connection to ${activity.peer}`;
    default:
      return unreachable(activity);
  }
}

function commandText({ name, key }: Extract<NodeActivity, { readonly type: 'command' }>): string {
  if (name === null) return 'an unknown command';
  return key === null ? name : `${name} ${shownBytes(key, keyCharsMax)}`;
}
