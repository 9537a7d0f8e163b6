#!/usr/bin/env bash
# Installs Node.js, Python, Go and leto-cluster into tools/ beside this file. Gradescope runs it, and so
# does the GitHub workflow, with --feedback, so that both check with the same versions.
# With CRLF, bash can run only a line that ends in a comment, so this check is one line and comes first.
if grep -q $'\r' "$0"; then echo 'Save setup.sh with Unix line ends (LF, not CRLF).' >&2; exit 1; fi # Keep this comment.
set -euo pipefail

# The starter's README names these versions. After you change one, "lab init --upgrade" renews the README.
node_version=26.15.1
go_version=1.25.0
python_version=3.14.7
# python.org has no build for Linux. This is the release of python-build-standalone that has that version.
python_release=20260929

cd "$(dirname "$0")"
# Gradescope unpacks the zip there, but does not promise to run this file in place.
[ -f grade.mjs ] || cd /autograder/source

tarballs=(leto-cluster-*.tgz)
if [ "${#tarballs[@]}" != 1 ] || [ ! -f "${tarballs[0]}" ]; then
  echo 'Put exactly one leto-cluster-*.tgz beside setup.sh. "npm run pack" in a clone of leto-cluster writes it.' >&2
  exit 1
fi

# Node.js needs libatomic.
if ! command -v curl || ! /sbin/ldconfig -p | grep libatomic; then
  apt-get update
  DEBIAN_FRONTEND=noninteractive apt-get install -y ca-certificates curl libatomic1
fi

# Ubuntu's own Node.js is too old, and its Python and Go lack features that students may use.
unpack() {
  mkdir -p "tools/$1"
  curl --fail --silent --show-error --location "$2" |
    tar -xz --no-same-owner --strip-components 1 -C "tools/$1"
}
unpack node "https://nodejs.org/dist/v$node_version/node-v$node_version-linux-x64.tar.gz"
unpack go "https://go.dev/dl/go$go_version.linux-amd64.tar.gz"
python_builds=https://github.com/astral-sh/python-build-standalone/releases/download/$python_release
unpack python "$python_builds/cpython-$python_version%2B$python_release-x86_64-unknown-linux-gnu-install_only_stripped.tar.gz"
PATH=$PWD/tools/node/bin:$PWD/tools/go/bin:$PATH

npm install --prefix tools --no-audit --no-fund "$PWD/${tarballs[0]}"
if ! node grade.mjs --check-setup "$@"; then
  echo 'The autograder was not built. Correct what is reported above, and then upload or commit the files again.' >&2
  exit 1
fi
# Compile these once, instead of for each submission.
GOCACHE=$PWD/tools/go-home/cache go build bufio embed encoding/json path/filepath regexp runtime/debug

# A zip may bring any permissions. A student's program may run the tools, but change nothing here.
chmod -R go-w .
chmod go+x .
chmod -R go+rX tools
