import { testLegibleLessons } from './legible-lessons.ts';

testLegibleLessons('advanced', 'every screen');
