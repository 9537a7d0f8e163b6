/** Tests lessons and simulation links in WebKit, the engine of Safari. */

import { missing } from '../../helpers/tools.js';
import { testBrowser } from './browser-suite.js';
import { openWebKit } from './webkit.js';

testBrowser(
  'WebKit',
  openWebKit,
  missing('WebKitWebDriver') || missing('Xvfb') || missing('import'),
);
