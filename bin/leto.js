#!/usr/bin/env node
// A SIGHUP would end the process while it loads. Hold it back until the program listens for it.
let isHangUpHeld = false;
function holdHangUp() {
  isHangUpHeld = true;
}
process.on('SIGHUP', holdHangUp);
process.on('newListener', function release(event) {
  if (event !== 'SIGHUP') return;
  process.off('newListener', release);
  // The new listener is added only after this event.
  process.nextTick(() => {
    process.off('SIGHUP', holdHangUp);
    if (isHangUpHeld) process.emit('SIGHUP', 'SIGHUP');
  });
});

import('./load.js').then(({ load }) => load('leto')).then(({ runLeto }) => runLeto(process.argv));
