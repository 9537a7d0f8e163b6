import { testLegibleLessons } from './legible-lessons.ts';

testLegibleLessons('advanced', 'the screens with the least room');
