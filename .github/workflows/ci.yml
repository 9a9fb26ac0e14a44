name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

# A push to a pull request cancels its earlier run. Each push to main has a group of its own.
concurrency:
  group: ${{ github.workflow }}-${{ github.event.pull_request.number || github.run_id }}
  cancel-in-progress: true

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
          apt-get install -q -y --no-install-recommends ca-certificates curl git libatomic1 # Node.js needs libatomic1
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # the upgrade builds the latest release
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/setup-node@v6 # for the tests of the node in JavaScript
        with:
          node-version: 26
      - &install-maven
        name: Install Maven
        env:
          VERSION: 3.10.3
        run: |
          curl --fail --location --retry 3 --output "$RUNNER_TEMP/maven.tar.gz" \
            "https://archive.apache.org/dist/maven/maven-3/$VERSION/binaries/apache-maven-$VERSION-bin.tar.gz"
          tar -xzf "$RUNNER_TEMP/maven.tar.gz" -C "$RUNNER_TEMP"
          echo "$RUNNER_TEMP/apache-maven-$VERSION/bin" >>"$GITHUB_PATH"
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

  real-maelstrom:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v5
      - &install-java
        uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - *install-maven
      - name: Install the tools
        run: |
          sudo apt-get update -q
          sudo apt-get install -q -y --no-install-recommends bzip2 gnuplot-nox graphviz
      - name: Download Maelstrom
        run: |
          curl --fail --location --retry 3 --output "$RUNNER_TEMP/maelstrom.tar.bz2" \
            https://github.com/jepsen-io/maelstrom/releases/download/v0.2.4/maelstrom.tar.bz2
      - name: Run the challenge under Maelstrom
        run: |
          tar -xjf "$RUNNER_TEMP/maelstrom.tar.bz2" -C "$RUNNER_TEMP"
          mvn --batch-mode --no-transfer-progress -pl maelstrom/workbench -am verify \
            -Dtest=none -Dsurefire.failIfNoSpecifiedTests=false \
            -Dit.test=RealMaelstromIT -Dfailsafe.failIfNoSpecifiedTests=false \
            -Dmaelstrom.real="$RUNNER_TEMP/maelstrom/maelstrom"
          # Maven also passes if no test matches.
          grep 'Tests run: [1-9].*Skipped: 0' maelstrom/workbench/target/failsafe-reports/*.RealMaelstromIT.txt
      - *keep-reports

  arm:
    # ARM reorders more than x86 does, so a missing fence may show only here.
    runs-on: ubuntu-24.04-arm
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
      - *install-java
      - *install-maven
      - name: Test the node
        run: mvn --batch-mode --no-transfer-progress -Dthorough -pl counter-node verify
      - name: Run the stress tests
        run: |
          mvn --batch-mode --no-transfer-progress -DskipTests package
          .ci/jcstress
      - *keep-reports

  debian-13:
    # Has only what the README names, and curl to download Maven. So it has not even git.
    runs-on: ubuntu-latest
    container:
      image: debian:13
      options: --init
    timeout-minutes: 45
    steps:
      - name: Install the tools
        run: |
          apt-get update -q
          apt-get install -q -y --no-install-recommends ca-certificates curl openjdk-25-jdk-headless
      - *install-maven
      - uses: actions/checkout@v5
      - *cache-maven
      - name: Run the README's commands
        run: |
          maelstrom/maelstrom test -w g-counter --bin maelstrom/counter \
            --node-count 3 --rate 100 --time-limit 20 --nemesis partition --nemesis-interval 2
          mvn --batch-mode --no-transfer-progress verify
      - *keep-reports

  macos:
    runs-on: macos-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
      - *install-java
      - *install-maven
      - name: Run the README's commands
        run: |
          maelstrom/maelstrom test -w g-counter --bin maelstrom/counter \
            --node-count 3 --rate 100 --time-limit 20 --nemesis partition --nemesis-interval 2
          mvn --batch-mode --no-transfer-progress verify
      - *keep-reports
