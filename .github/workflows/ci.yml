name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  verify:
    # Debian has etcd and Chromium as ordinary packages, which .ci/run installs.
    runs-on: ubuntu-latest
    container:
      image: debian:12
      options: --init # reaps the processes that the tests kill
    timeout-minutes: 60
    steps:
      - name: Install the tools
        run: |
          apt-get update -q
          apt-get install -q -y --no-install-recommends ca-certificates curl gcc git libc6-dev maven nodejs \
            openjdk-17-jdk-headless openssl procps python3
      - uses: actions/checkout@v5
      - name: Build and test
        run: |
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
          .ci/run
