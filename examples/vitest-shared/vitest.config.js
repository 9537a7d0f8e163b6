export default {
  test: {
    globalSetup: './global-setup.js',
    fileParallelism: false,
    testTimeout: 30_000,
    hookTimeout: 60_000,
  },
};
