/** Tests lessons and simulation links in Firefox. */

import { missing } from '../../helpers/tools.ts';
import { testBrowser } from './browser-suite.ts';
import { openFirefox } from './firefox.ts';

testBrowser('Firefox', openFirefox, missing('firefox-esr') || missing('convert'));
