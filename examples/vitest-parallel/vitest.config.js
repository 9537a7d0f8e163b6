export default {
  test: {
    globalSetup: './global-setup.js',
    setupFiles: './cluster.js',
    maxWorkers: 4,
    testTimeout: 30_000,
    hookTimeout: 60_000,
  },
};
