import { MemoryStore } from '../storage/memory-store.js';
import { testLogStore } from './log-store.js';
import { genesis } from './states.js';

testLogStore('MemoryStore satisfies the LogStore contract', () => {
  const store = new MemoryStore(genesis);
  return async () => store;
});
