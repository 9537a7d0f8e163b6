export default {
  test: {
    globalSetup: './global-setup.js',
    fileParallelism: false,
    testTimeout: 30_000,
    hookTimeout: 60_000,
    expect: { poll: { timeout: 10_000 } },
  },
};
