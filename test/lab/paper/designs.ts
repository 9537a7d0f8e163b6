/**
 * Correct designs that change which messages exist. Each is a subclass of the model solution, so that it can be combined
 * with any variant of that solution's text.
 */

import { before, type Edit } from './rule.ts';

/** Returns the edit that puts a subclass with these members in the place of the solution. */
export function subclass(members: string): Edit {
  return before('run(Raft);', `Raft = class extends Raft { ${members} };`);
}

function limitedTo(entriesMax: number): Edit {
  return subclass(`
    send(dest, body) {
      super.send(dest, body.entries ? { ...body, entries: body.entries.slice(0, ${entriesMax}) } : body);
    }`);
}

const writesWaitForHeartbeat = subclass(`
  isCollecting = false;
  onClientRequest(command) {
    this.isCollecting = true;
    super.onClientRequest(command);
    this.isCollecting = false;
  }
  sendEntries(...args) {
    if (!this.isCollecting) super.sendEntries(...args);
  }`);

/** As in etcd, a leader probes until a follower accepts a request, and then does not wait for its replies. */
const pipelining = subclass(`
  sentTo = {};
  send(dest, body) {
    if (body.type !== 'AppendEntries' || this.sentTo[dest]?.term !== body.term) return super.send(dest, body);
    const sent = body.entries.slice(0, Math.max(0, this.sentTo[dest].index - body.prevLogIndex));
    this.sentTo[dest].index = body.prevLogIndex + body.entries.length;
    super.send(dest, {
      ...body,
      prevLogIndex: body.prevLogIndex + sent.length,
      prevLogTerm: sent.at(-1)?.term ?? body.prevLogTerm,
      entries: body.entries.slice(sent.length),
    });
  }
  onAppendEntriesReply(from, reply) {
    const { term, success } = reply;
    if (term === this.currentTerm && !success) delete this.sentTo[from];
    if (term === this.currentTerm && success && this.sentTo[from]?.term !== term) this.sentTo[from] = { term, index: 0 };
    super.onAppendEntriesReply(from, reply);
  }`);

const noOp: readonly Edit[] = [
  ['this.log[this.lastApplied].command;', 'this.log[this.lastApplied].command ?? {};'],
  subclass(`
    countVote(voter) {
      const wasLeader = this.role === 'leader';
      this.isCounting = true;
      super.countVote(voter);
      this.isCounting = false;
      if (wasLeader || this.role !== 'leader') return;
      this.log.push({ term: this.currentTerm, command: null });
      this.persist('log');
      for (const peer of this.peers) this.sendEntries(peer);
    }
    isCounting = false;
    send(dest, body) {
      if (dest) super.send(dest, body);
    }
    sendEntries(...args) {
      if (!this.isCounting) super.sendEntries(...args);
    }`),
];

export const preVote = subclass(`
  preVotes = null;
  onElectionTimeout() {
    this.preVotes = new Set([this.id]);
    this.leaderId = null;
    this.resetElectionTimer();
    const { currentTerm: term, lastLogIndex } = this;
    for (const peer of this.peers)
      this.send(peer, { type: 'PreVote', term, lastLogIndex, lastLogTerm: this.termAt(lastLogIndex) });
  }
  onMessage(from, message) {
    this.observeTerm(message.term);
    const isCurrent = message.term === this.currentTerm;
    if (message.type === 'PreVote')
      return this.send(from, { type: 'PreVoteReply', term: this.currentTerm, granted: isCurrent && this.isUpToDate(message) });
    if (!isCurrent || !message.granted || !this.preVotes || this.leaderId) return;
    if (this.preVotes.add(from).size < this.majority) return;
    this.preVotes = null;
    super.onElectionTimeout();
  }`);

const emptyHeartbeats = subclass(`
  beats = 0;
  isEmpty = false;
  isInHandler = false;
  onHeartbeatTimeout() {
    this.isEmpty = !this.isInHandler && ++this.beats % 4 !== 0;
    super.onHeartbeatTimeout();
    this.isEmpty = false;
  }
  onClientRequest(command) {
    this.isInHandler = true;
    super.onClientRequest(command);
    this.isInHandler = false;
  }
  send(dest, body) {
    super.send(dest, this.isEmpty && body.entries ? { ...body, entries: [] } : body);
  }`);

const backingOffByTerm = subclass(`
  conflictIndex = 0;
  onAppendEntries(from, request) {
    let index = Math.min(request.prevLogIndex, this.lastLogIndex + 1);
    while (index > this.snapshotIndex + 1 && this.termAt(index - 1) === this.termAt(index)) index -= 1;
    this.conflictIndex = request.term < this.currentTerm ? 0 : index;
    super.onAppendEntries(from, request);
  }
  send(dest, body) {
    super.send(dest, body.success === false ? { ...body, conflictIndex: this.conflictIndex } : body);
  }
  onAppendEntriesReply(from, reply) {
    // The solution lowers nextIndex by one more.
    if (!reply.success && reply.conflictIndex > 0 && reply.term === this.currentTerm && this.role === 'leader')
      this.nextIndex[from] = Math.min(this.nextIndex[from], reply.conflictIndex + 1);
    super.onAppendEntriesReply(from, reply);
  }`);

/** A follower trusts that index 0 matches, and that committed entries do. Only a wrong request could prove it wrong. */
const shortcuts = subclass(`
  hasPreviousEntry(request) {
    return request.prevLogIndex === 0 || super.hasPreviousEntry(request);
  }
  storeEntries(prevLogIndex, entries) {
    const isCommitted = prevLogIndex >= this.snapshotIndex && prevLogIndex + entries.length <= this.commitIndex;
    if (!isCommitted) super.storeEntries(prevLogIndex, entries);
  }`);

const ownFields = subclass(`
  send(dest, body) {
    super.send(dest, body.type === 'ClientReply' ? body : { ...body, sender: this.id, isUrgent: true });
  }`);

/** The poll names the term that the node would stand in, as in etcd. */
const preVoteInRequestVote = subclass(`
  preVotes = null;
  onElectionTimeout() {
    this.preVotes = new Set([this.id]);
    this.leaderId = null;
    this.resetElectionTimer();
    const { id: candidateId, lastLogIndex } = this;
    const poll = { term: this.currentTerm + 1, candidateId, lastLogIndex, lastLogTerm: this.termAt(lastLogIndex) };
    for (const peer of this.peers) this.send(peer, { type: 'RequestVote', ...poll, isPoll: true });
  }
  onRequestVote(from, request) {
    if (!('isPoll' in request)) return super.onRequestVote(from, request);
    const voteGranted = request.term > this.currentTerm && this.isUpToDate(request);
    this.send(from, { type: 'RequestVoteReply', term: voteGranted ? request.term : this.currentTerm, voteGranted, isPoll: true });
  }
  onRequestVoteReply(from, reply) {
    if (!('isPoll' in reply)) return super.onRequestVoteReply(from, reply);
    if (!reply.voteGranted) return this.observeTerm(reply.term);
    if (reply.term !== this.currentTerm + 1 || !this.preVotes || this.leaderId) return;
    if (this.preVotes.add(from).size < this.majority) return;
    this.preVotes = null;
    super.onElectionTimeout();
  }`);

export const designs: Readonly<Record<string, readonly Edit[]>> = {
  'one entry per message': [limitedTo(1)],
  batches: [limitedTo(3), writesWaitForHeartbeat],
  pipelining: [pipelining],
  'a no-op': noOp,
  PreVote: [preVote],
  'empty heartbeats': [emptyHeartbeats],
  'backing off by term': [backingOffByTerm],
  shortcuts: [shortcuts],
  'fields of its own': [ownFields],
  'PreVote in RequestVote': [preVoteInRequestVote],
};
