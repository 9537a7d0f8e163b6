import { testAllTables } from './all-tables.ts';

testAllTables({ nodes: 4, entries: 2, terms: 5 });
testAllTables({ nodes: 5, entries: 2, terms: 4 });
