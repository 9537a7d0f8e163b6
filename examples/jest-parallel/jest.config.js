module.exports = {
  globalSetup: './global-setup.js',
  globalTeardown: './global-teardown.js',
  setupFilesAfterEnv: ['./worker-setup.js'],
  maxWorkers: 4,
  testTimeout: 30_000,
};
