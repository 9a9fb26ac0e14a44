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
    timeout-minutes: 90
    steps:
      - name: Install the tools
        run: |
          apt-get update -q
          apt-get install -q -y --no-install-recommends ca-certificates git maven openjdk-17-jdk-headless
      - uses: actions/checkout@v5
      - &cache-maven
        uses: actions/cache@v5
        with:
          path: /root/.m2/repository # in a container, ~ is not the home that Java uses
          key: maven-${{ github.job }}-${{ hashFiles('**/pom.xml') }}
          restore-keys: maven-${{ github.job }}-
      - name: Build and test
        run: |
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
          .ci/run
      - &keep-reports
        name: Keep the reports of the tests
        if: failure() || cancelled() # a timeout cancels the job
        uses: actions/upload-artifact@v6
        with:
          name: test-reports-${{ github.job }}
          path: |
            **/target/surefire-reports/
            **/target/failsafe-reports/
            counter-node/target/simulation-*.log
            counter-bench/target/results/

  arm:
    # ARM reorders more than x86 does, so a missing fence may show only here.
    runs-on: ubuntu-24.04-arm
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - name: Test the node
        run: mvn --batch-mode --no-transfer-progress -Dthorough -pl counter-node verify
      - name: Run the stress tests
        run: |
          mvn --batch-mode --no-transfer-progress -DskipTests package
          .ci/jcstress
      - *keep-reports

  newest-jdk:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25 # the newest with long-term support
          cache: maven
      - name: Build and test
        run: mvn --batch-mode --no-transfer-progress verify
      - *keep-reports

  debian-13:
    # Has only what the README names, and so not even git.
    runs-on: ubuntu-latest
    container:
      image: debian:13
      options: --init
    timeout-minutes: 45
    steps:
      - name: Install the tools
        run: |
          apt-get update -q
          apt-get install -q -y --no-install-recommends default-jdk-headless maven
      - uses: actions/checkout@v5
      - *cache-maven
      - name: Run the README's commands
        run: |
          maelstrom/maelstrom test -w g-counter --bin maelstrom/counter \
            --node-count 3 --rate 100 --time-limit 20 --nemesis partition
          mvn --batch-mode --no-transfer-progress verify
      - *keep-reports

  macos:
    runs-on: macos-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 21
          cache: maven
      - name: Run the README's commands
        run: |
          maelstrom/maelstrom test -w g-counter --bin maelstrom/counter \
            --node-count 3 --rate 100 --time-limit 20 --nemesis partition
          mvn --batch-mode --no-transfer-progress verify
      - *keep-reports
