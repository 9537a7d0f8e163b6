import { testLegibleLessons } from './legible-lessons.ts';

testLegibleLessons('core', 'every screen');
