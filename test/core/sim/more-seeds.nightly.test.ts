import { quickSeeds, testSeeds } from './seed-range.js';

testSeeds(quickSeeds + 1, 4000);
