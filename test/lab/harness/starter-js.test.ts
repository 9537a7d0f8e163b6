import { testStarter } from './starter-tests.ts';

testStarter({
  language: 'js',
  prepare: () => [process.execPath, 'raft.mjs'],
  withOnMessage: (source) =>
    source.replace(
      'onElectionTimeout() {}',
      `onMessage(from, { count }) {
        if (count > 0) this.persist('custom');
        this.custom = { count: count + (this.custom === null ? 0 : this.custom.count) };
        this.send(from, { type: 'Pong', ...this.custom });
      }`,
    ),
  withLine: (source, line) =>
    source.replace('onElectionTimeout() {}', `onElectionTimeout() { ${line} }`),
  changesInPlace: `
    console.log('é ✓', this, JSON.stringify(this));
    const body = { type: 'ClientReply', ok: true };
    this.send('c1', body);
    body.ok = false;
    if (this.log[2].term === 1) this.log[2].term = 2;
    else this.log[3].command.key = 'z';`,
  slips: [
    ['this.log[9].term;', /TypeError.*\n +at Raft.onElectionTimeout \(raft\.mjs:\d+/],
    ['this.commitIdx = 1;', /this\.commitIdx does not exist.*commitIndex.*\n.*raft\.mjs:\d+/],
    ['this.term > 1;', /this\.term does not exist/],
    ['this.lastLogIndex = 1;', /lastLogIndex follows this\.log/],
    ['this.persist(this.votedFor);', /persist takes .*'votedFor'.*\n.*raft\.mjs:\d+/],
    ["this.send('n2', { type: 'RequestVoteReply', term: 1 });", /has no voteGranted/],
    ["this.send('n1', { type: 'RequestVoteReply', term: 1, voteGranted: true });", /not a peer/],
    ['this.log = this.log.slice(1);', /has lost log\[0\]/],
    ['this.log[5] = this.log[1];', /this\.log\[4\] is undefined/],
    ["this.send('n2', { term: 1 });", /takes a body with a type/],
    ["this.custom = [new Set()]; this.persist('custom');", /custom must be JSON/],
    ['this.saveSnapshot({ lastIncludedIndex: 2 });', /has no lastIncludedTerm/],
    [
      'this.saveSnapshot({ lastIncludedIndex: 2, lastIncludedTerm: 1, store: new Map() });',
      /snapshot must be JSON/,
    ],
    [
      'this.saveSnapshot({ lastIncludedIndex: 2, lastIncludedTerm: 1, store: {} }); this.log[1].term;',
      /entry is discarded.*\n.*raft\.mjs:\d+/,
    ],
    [
      'for (const lastIncludedIndex of [2, 1]) this.saveSnapshot({ lastIncludedIndex, lastIncludedTerm: 1, store: {} });',
      /must not replace a later one/,
    ],
    ['setTimeout(() => {}, 1);', /Use this\.setElectionTimer/],
  ],
});
