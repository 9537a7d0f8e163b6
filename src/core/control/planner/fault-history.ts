/** Remembers the faults that users have injected, and works out how to undo the latest one or a given one. */

import { LetoError } from '../../base/index.ts';
import { diffLinks } from '../events/link-fault.ts';
import type { ClusterView } from '../view/view.ts';
import { currentSetting, faultyLinksWith, type LinkSetting } from './link-changes.ts';
import type { DiskOrder, Order } from './order.ts';

/** A setting that an injected fault can overwrite: a link property such as delay, or a node's disk fault. */
type Setting = LinkSetting | DiskOrder;

export interface Fault {
  /** The command line that injected the fault, such as `cut n1 n2`. */
  readonly verb: string;
  readonly orders: readonly Order[];
  /** The link and disk settings from before the fault, which an undo restores. Keyed by `nameOf(setting)`. */
  readonly overwritten: Map<string, Setting>;
}

/** The command line that injected a fault (`verb`), and the operations that undo the fault (`orders`). */
export type Undo = Pick<Fault, 'verb' | 'orders'>;

/** Older faults are forgotten, and `undo` no longer reaches them. */
export const faultsKeptMax = 100;

const faultTypes: readonly Order['type'][] = ['kill', 'stop', 'pause', 'links', 'disk', 'align'];

export class FaultHistory {
  #faults: readonly Fault[] = [];

  /** Records and returns the fault that a command injected, or null. `before` is the prior cluster state. */
  add(verb: string, orders: readonly Order[], before: ClusterView): Fault | null {
    if (!orders.some(({ type }) => faultTypes.includes(type))) return null;
    const settings = orders.flatMap((order) => overwrittenBy(order, before));
    const overwritten = new Map(settings.map((setting) => [nameOf(setting), setting]));
    const fault = { verb, orders, overwritten };
    this.#faults = [...this.#faults, fault].slice(-faultsKeptMax);
    return fault;
  }

  /** Forgets a fault, and returns how to undo it. Returns null when it no longer has an effect. */
  take(fault: Fault, view: ClusterView): Undo | null {
    const later = this.#faults.slice(this.#faults.indexOf(fault) + 1);
    this.#faults = this.#faults.filter((other) => other !== fault);
    const orders = [
      ...restoring(settingsLeft(fault, later), view),
      ...fault.orders.flatMap((order) => opposite(order, view)),
    ];
    return orders.length > 0 ? { verb: fault.verb, orders } : null;
  }

  /**
   * Forgets the last fault that still has an effect, and returns how to undo it.
   * @throws {LetoError} LETO_NODE_STATE when there is none
   */
  takeLast(view: ClusterView): Undo {
    for (const fault of [...this.#faults].reverse()) {
      const undo = this.take(fault, view);
      if (undo) return undo;
    }
    throw new LetoError('LETO_NODE_STATE', 'there is no fault left to undo');
  }
}

function overwrittenBy(order: Order, before: ClusterView): Setting[] {
  if (order.type === 'links') return order.settings.map((one) => currentSetting(before, one));
  if (order.type !== 'disk') return [];
  const disk = before.faults.disks.find(({ node }) => node === order.node);
  return [{ ...order, fault: disk ?? { type: 'ok' } }];
}

function nameOf(setting: Setting): string {
  if (setting.type === 'disk') return setting.node;
  return `${setting.from} ${setting.to} ${setting.property}`;
}

/**
 * Returns the old link and disk settings to restore when `fault` is undone. A setting that a later fault has also
 * changed is left out: the later fault stays in effect, and takes over the old value for its own undo.
 */
function settingsLeft(fault: Fault, later: readonly Fault[]): Setting[] {
  return [...fault.overwritten].flatMap(([name, setting]) => {
    const next = later.find(({ overwritten }) => overwritten.has(name));
    next?.overwritten.set(name, setting);
    return next ? [] : [setting];
  });
}

/** Returns the operations that restore link and disk settings, except on nodes that have left the cluster. */
function restoring(all: readonly Setting[], view: ClusterView): Order[] {
  const settings = all.filter((setting) => setting.type === 'link');
  const changesLinks = diffLinks(view.links, faultyLinksWith(view, settings)).length > 0;
  const disks = all
    .filter((setting) => setting.type === 'disk')
    .filter(({ node }) => view.nodes.some(({ id }) => id === node));
  return changesLinks ? [{ type: 'links', settings }, ...disks] : disks;
}

/** Returns the operations that undo a kill, stop, pause or forced split vote, if it is still in effect. */
function opposite(order: Order, view: ClusterView): Order[] {
  if (order.type === 'align') return view.faults.alignArmed ? [{ type: 'disarm' }] : [];
  if (!('nodes' in order)) return [];
  const isPause = order.type === 'pause';
  const nodes = view.nodes
    .filter(({ id, state }) => order.nodes.includes(id) && state === (isPause ? 'paused' : 'dead'))
    .map(({ id }) => id);
  return nodes.length > 0 ? [{ type: isPause ? 'resume' : 'restart', nodes }] : [];
}
