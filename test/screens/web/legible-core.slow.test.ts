import { testLegibleLessons } from './legible-lessons.ts';

testLegibleLessons({ isCore: true });
