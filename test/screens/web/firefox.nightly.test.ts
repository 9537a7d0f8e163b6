/** Tests lessons and simulation links in Firefox. */

import { missing } from '../../helpers/tools.js';
import { testBrowser } from './browser-suite.js';
import { openFirefox } from './firefox.js';

testBrowser('Firefox', openFirefox, missing('firefox-esr') || missing('convert'));
