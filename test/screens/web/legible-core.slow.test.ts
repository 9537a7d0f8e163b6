import { testLegibleLessons } from './legible-lessons.ts';

testLegibleLessons('core', 'the screens with the least room');
