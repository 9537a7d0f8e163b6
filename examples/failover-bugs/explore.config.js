import config from './vitest.config.js';

export default { test: { ...config.test, include: ['explore.js'], testTimeout: 300_000 } };
