/** Tests lessons and simulation links in WebKit, the engine of Safari. */

import { missing } from '../../helpers/tools.ts';
import { testBrowser } from './browser-suite.ts';
import { openWebKit } from './webkit.ts';

testBrowser(
  'WebKit',
  openWebKit,
  missing('WebKitWebDriver') || missing('Xvfb') || missing('import'),
);
