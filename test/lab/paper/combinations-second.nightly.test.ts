import { testDesigns } from './design-tests.ts';

testDesigns(1);
