module.exports = {
  globalSetup: './global-setup.js',
  globalTeardown: './global-teardown.js',
  maxWorkers: 1,
  testTimeout: 30_000,
};
