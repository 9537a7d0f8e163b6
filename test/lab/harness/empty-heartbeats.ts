import { type LabCommand, PaperRaft } from '../../../src/lab/harness/index.ts';

/** A common mistake: the leader sends entries only after a write or a refusal, and never with a heartbeat. */
export class EmptyHeartbeats extends PaperRaft {
  override onHeartbeatTimeout(): void {
    const { currentTerm: term, id: leaderId, commitIndex: leaderCommit } = this;
    for (const peer of this.peers) {
      const prevLogIndex = (this.nextIndex[peer] ?? 1) - 1;
      const previous = { prevLogIndex, prevLogTerm: this.termAt(prevLogIndex) };
      this.send(peer, {
        type: 'AppendEntries',
        term,
        leaderId,
        ...previous,
        entries: [],
        leaderCommit,
      });
    }
  }

  override onClientRequest(command: LabCommand): void {
    super.onClientRequest(command);
    if (this.role === 'leader') for (const peer of this.peers) this.sendEntries(peer);
  }
}
