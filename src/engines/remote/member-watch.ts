/** Polls remote members at the address that the user gave and at those they advertise, and updates the view. */

import {
  type Address,
  formatAddress,
  type NodeId,
  type NodeReport,
  type NodeView,
  newNodeView,
  type Observation,
} from '../../core/control/index.ts';
import { type Board, sharedNowMs } from '../cluster/index.ts';
import type { MemberAccess } from './member-connection.ts';
import { MemberProbe, memberSilenceMsMax } from './member-probe.ts';
import type { MemberReading } from './member-reading.ts';
import { memberIds, memberObservations, nodeObservations } from './observations.ts';

export class MemberWatch {
  readonly #board: Board;
  readonly #access: MemberAccess;
  readonly #clusterId: string | null;
  readonly #given: MemberProbe;
  /** For each member, the object that polls its status at its advertised address. */
  readonly #probes = new Map<NodeId, MemberProbe>();
  readonly #runIds = new Map<NodeId, string>();
  /** The status of the node with the newest log. Its member list is used, as a lagging node's may be outdated. */
  #newest: NodeReport;
  #hasExplainedAddresses = false;
  /** When a member was last added. This starts a grace period for members whose address is not yet known. */
  #lastAddedAtMs = 0;

  constructor(board: Board, given: Address, access: MemberAccess, first: MemberReading) {
    this.#board = board;
    this.#access = access;
    this.#clusterId = first.clusterId;
    this.#newest = first.report;
    this.#given = this.#startProbe(given);
    this.#given.reading = first;
    this.#update();
  }

  stop(): void {
    for (const probe of [this.#given, ...this.#probes.values()]) probe.stop();
  }

  #startProbe(address: Address): MemberProbe {
    const onUpdate = () => this.#update();
    return new MemberProbe(address, { access: this.#access, clusterId: this.#clusterId, onUpdate });
  }

  #update(): void {
    const readings = [this.#given, ...this.#probes.values()].flatMap(
      ({ reading }) => reading ?? [],
    );
    this.#updateMembers(readings);
    for (const node of this.#board.view.nodes) {
      this.#followAddress(node.id, readings);
      this.#updateNode(node);
    }
    this.#explainAddresses();
  }

  #updateMembers(readings: readonly MemberReading[]): void {
    const before = this.#newest;
    for (const { report } of readings) if (isNewer(report, this.#newest)) this.#newest = report;
    for (const [id, seen] of memberObservations(before, this.#newest)) this.#observe(id, seen);
    const members = memberIds(this.#newest);
    for (const { id } of this.#board.view.nodes.filter(({ id }) => !members.includes(id))) {
      this.#probes.get(id)?.stop();
      this.#probes.delete(id);
      this.#runIds.delete(id);
      this.#board.publish({ type: 'nodeRemoved', id });
    }
    for (const id of members.filter((id) => !this.#board.node(id))) {
      const node = { ...newNodeView(id, '', ''), ...(this.#access.tls && { tls: true as const }) };
      this.#board.publish({ type: 'nodeAdded', node });
      this.#lastAddedAtMs = sharedNowMs();
    }
  }

  /** Picks an address for polling node `id` if it has no working one. Trusts the member with the newest log. */
  #followAddress(id: NodeId, readings: readonly MemberReading[]): void {
    const probe = this.#probes.get(id);
    if (probe && (probe.reading ? probe.reading.id === id : probe.failure === null)) return;
    const [address] = readings
      .toSorted((a, b) => Number(isNewer(b.report, a.report)) - Number(isNewer(a.report, b.report)))
      .flatMap(({ advertised }) => advertised.get(id) ?? []);
    if (!address || (probe && formatAddress(probe.address) === formatAddress(address))) return;
    probe?.stop();
    this.#probes.set(id, this.#startProbe(address));
  }

  #updateNode(before: NodeView): void {
    const { id } = before;
    const own = this.#probes.get(id);
    const probe = [own, this.#given].find((one) => one?.reading?.id === id);
    const reading = probe?.reading;
    if (!own && !reading && sharedNowMs() - this.#lastAddedAtMs < memberSilenceMsMax) return;
    const hasRestarted = !!reading && (this.#runIds.get(id) ?? reading.runId) !== reading.runId;
    if (reading) this.#runIds.set(id, reading.runId);
    const change =
      probe && reading ? answering(before, probe.address, reading, hasRestarted) : silent(id, own);
    const hasChanged = Object.entries(change).some(
      ([key, value]) => before[key as keyof NodeView] !== value,
    );
    if (!hasChanged) return;
    this.#board.change(id, change);
    for (const seen of nodeObservations(before, { ...before, ...change }, hasRestarted))
      this.#observe(id, seen);
  }

  /** Warns once if the cluster answers at the address that the user gave, but at none that its members advertise. */
  #explainAddresses(): void {
    const probes = [...this.#probes.values()];
    this.#hasExplainedAddresses ||= probes.some(({ reading }) => reading);
    const others = probes.filter(
      (probe) => probe !== this.#probes.get(this.#given.reading?.id as NodeId),
    );
    if (
      this.#hasExplainedAddresses ||
      others.length === 0 ||
      probes.some(({ failure }) => !failure)
    )
      return;
    this.#hasExplainedAddresses = true;
    const message =
      `only ${formatAddress(this.#given.address)} answers. Unless the others are down, the addresses that they advertise ` +
      'do not work from here, as behind kubectl port-forward: run attach inside their network';
    this.#observe(null, { message });
  }

  #observe(id: NodeId | null, seen: Observation): void {
    this.#board.record(id, { type: 'observed', reason: { type: 'observation', ...seen } });
  }
}

function isNewer(one: NodeReport, other: NodeReport): boolean {
  return (one.lastLogTerm - other.lastLogTerm || one.lastLogIndex - other.lastLogIndex) > 0;
}

/**
 * Returns the displayed state of a node that answered a poll. Its start time is derived from its uptime, which is in
 * whole seconds. To keep the start time from jittering, it is recomputed only after a restart.
 */
function answering(
  before: NodeView,
  { host, port }: Address,
  { report, uptimeMs }: MemberReading,
  hasRestarted: boolean,
): Partial<NodeView> {
  const startedAtMs = (hasRestarted ? null : before.startedAtMs) ?? sharedNowMs() - uptimeMs;
  return { state: 'running', error: null, host, respPort: port, startedAtMs, report };
}

/** Returns the fields that show a node as unreachable, and why. Empty while its first poll is still in flight. */
function silent(id: NodeId, probe: MemberProbe | undefined): Partial<NodeView> {
  const unreachable = { state: 'unreachable', startedAtMs: null } as const;
  if (!probe)
    return { ...unreachable, error: `no member that answers knows the client address of ${id}` };
  const { address, reading, failure } = probe;
  const why = reading ? `${reading.id} answers there` : failure;
  if (why === null) return {};
  return {
    ...unreachable,
    error: `${formatAddress(address)}: ${why}`,
    host: address.host,
    respPort: address.port,
  };
}
