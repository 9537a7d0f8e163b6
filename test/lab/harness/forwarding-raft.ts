/**
 * A node that uses custom messages and custom persistent state. It forwards requests to the leader,
 * and persists the number of requests it has forwarded.
 */

import { type CustomMessage, type LabCommand, PaperRaft } from '../../../src/lab/harness/index.ts';

export class ForwardingRaft extends PaperRaft {
  override onClientRequest(command: LabCommand): void {
    if (this.role === 'leader' || this.leaderId === null) {
      super.onClientRequest(command);
      return;
    }
    this.custom = Number(this.custom ?? 0) + 1;
    this.persist('custom');
    this.send(this.leaderId, { type: 'Forward', command });
  }

  override onMessage(from: string, body: CustomMessage): void {
    if (body.type !== 'Forward') return;
    this.send(from, { type: 'Taken' });
    const command = body.command as LabCommand;
    if (!this.log.some((entry) => entry.command?.client === command.client))
      super.onClientRequest(command);
  }
}
