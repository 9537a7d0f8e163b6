import { MemoryStore } from '../storage/memory-store.ts';
import { testLogStore } from './log-store.ts';
import { genesis } from './states.ts';

testLogStore('MemoryStore satisfies the LogStore contract', () => {
  const store = new MemoryStore(genesis);
  return async () => store;
});
