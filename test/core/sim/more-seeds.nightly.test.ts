import { quickSeeds, testSeeds } from './seed-range.ts';

testSeeds(quickSeeds + 1, 4000);
