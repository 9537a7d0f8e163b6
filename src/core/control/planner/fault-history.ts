/** Remembers the faults that were made, to undo the last one or a certain one. */

import { LetoError, unreachable } from '../../base/index.js';
import type { NodeId } from '../../raft/index.js';
import { diffLinks, type FaultyLink } from '../events/link-fault.js';
import type { DiskIntent } from '../intents/disk-intent.js';
import type { Intent } from '../intents/intents.js';
import { verbLineOf } from '../verbs/write-verb.js';
import type { ClusterView } from '../view/view.js';
import { faultyLinksWith, type LinkSetting, settingsBefore } from './link-changes.js';

/** How a fault is undone. `disarm` and `links` concern the whole cluster. */
export type Undo =
  | { readonly type: 'links'; readonly links: readonly FaultyLink[] }
  | { readonly type: 'disarm' }
  | { readonly type: 'intents'; readonly intents: readonly Intent[] };

/** What a fault has set, as it was before: a property of a link, or the fault of a disk. */
type Setting = LinkSetting | DiskIntent;

/** A fault that somebody made. */
export interface Fault {
  readonly verb: string;
  /** What undoing it brings back, by what was set. */
  readonly settings: Map<string, Setting>;
  /** Returns null when the fault has no effect any more. */
  readonly undo: (view: ClusterView, settings: readonly Setting[]) => Undo | null;
}

/** More faults than anybody undoes. */
export const faultsKeptMax = 100;

export class FaultHistory {
  #faults: readonly Fault[] = [];

  /**
   * Adds the fault that an intent has made, and returns it. Null when it made none. `before` is the view
   * before the intent, and `nodes` are those that it met. The view after it may show other intents too.
   */
  add(intent: Intent, before: ClusterView, nodes: readonly NodeId[]): Fault | null {
    const effect = effectOf(intent, before, nodes);
    if (!effect) return null;
    const settings = new Map(effect.set.map((setting) => [nameOf(setting), setting]));
    const fault = { verb: verbLineOf(intent), settings, undo: effect.undo };
    this.#faults = [...this.#faults, fault].slice(-faultsKeptMax);
    return fault;
  }

  /** Forgets a fault, and returns how it is undone. Null when it has no effect any more. */
  take(fault: Fault, view: ClusterView): Undo | null {
    const later = this.#faults.slice(this.#faults.indexOf(fault) + 1);
    this.#faults = this.#faults.filter((other) => other !== fault);
    return fault.undo(view, settingsLeft(fault, later));
  }

  /**
   * Forgets the last fault that still has an effect, and returns its verb and how it is undone.
   * @throws {LetoError} LETO_NODE_STATE when there is none
   */
  takeLast(view: ClusterView): { readonly verb: string; readonly undo: Undo } {
    for (;;) {
      const last = this.#faults.at(-1);
      if (!last) throw new LetoError('LETO_NODE_STATE', 'there is no fault left to undo');
      const undo = this.take(last, view);
      if (undo) return { verb: last.verb, undo };
    }
  }
}

/**
 * Returns what undoing a fault brings back now. What a later fault has set too stays as that one set it, and
 * the later fault brings back the rest when it is undone itself.
 */
function settingsLeft(fault: Fault, later: readonly Fault[]): Setting[] {
  return [...fault.settings].flatMap(([name, setting]) => {
    const next = later.find(({ settings }) => settings.has(name));
    next?.settings.set(name, setting);
    return next ? [] : [setting];
  });
}

function nameOf(setting: Setting): string {
  if (setting.type === 'disk') return setting.target;
  return `${setting.from} ${setting.to} ${setting.property}`;
}

/** Returns what an intent has set, as it was before, and how that is undone. Null when it made no fault. */
function effectOf(
  intent: Intent,
  before: ClusterView,
  nodes: readonly NodeId[],
): { readonly set: readonly Setting[]; readonly undo: Fault['undo'] } | null {
  switch (intent.type) {
    case 'cut':
    case 'partition':
    case 'isolate':
    case 'link':
    case 'heal':
      return { set: settingsBefore(before, intent), undo: undoLinks };
    case 'disk':
      return { set: disksBefore(before, nodes), undo: (_view, settings) => undoDisks(settings) };
    case 'kill':
    case 'stop':
      return { set: [], undo: (view) => undoLives(view, nodes, 'dead') };
    case 'pause':
      return { set: [], undo: (view) => undoLives(view, nodes, 'paused') };
    case 'align':
      return { set: [], undo: ({ faults }) => (faults.alignArmed ? { type: 'disarm' } : null) };
    case 'restart':
    case 'resume':
    case 'add':
    case 'promote':
    case 'remove':
    case 'transfer':
    case 'snapshot':
    case 'speed':
    case 'step':
    case 'timeout':
    case 'run':
    case 'lose':
    case 'delay':
    case 'record':
    case 'undo':
      return null;
    default:
      return unreachable(intent);
  }
}

function disksBefore({ faults }: ClusterView, nodes: readonly NodeId[]): DiskIntent[] {
  return nodes.map((id) => {
    const disk = faults.disks.find(({ node }) => node === id);
    return { type: 'disk', target: id, fault: disk ?? { type: 'ok' } };
  });
}

function undoLinks(view: ClusterView, settings: readonly Setting[]): Undo | null {
  const links = faultyLinksWith(
    view,
    settings.filter((setting) => setting.type === 'link'),
  );
  return diffLinks(view.links, links).length > 0 ? { type: 'links', links } : null;
}

function undoDisks(settings: readonly Setting[]): Undo | null {
  const intents = settings.filter((setting) => setting.type === 'disk');
  return intents.length > 0 ? { type: 'intents', intents } : null;
}

/** Restarts or resumes those of the nodes that are still dead or paused. */
function undoLives(
  view: ClusterView,
  nodes: readonly NodeId[],
  state: 'dead' | 'paused',
): Undo | null {
  const type = state === 'dead' ? 'restart' : 'resume';
  const left = view.nodes.filter((node) => nodes.includes(node.id) && node.state === state);
  const intents = left.map(({ id }): Intent => ({ type, target: id }));
  return intents.length === 0 ? null : { type: 'intents', intents };
}
