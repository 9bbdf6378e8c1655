# Runs the linter, the type checker and the tests on each push, and follows a learner's path on Windows, macOS and Linux.
name: Gate

on:
  push:
  pull_request:
  # This run starts without the cache, in case a task reads a file that it doesn't hash.
  schedule:
    - cron: "17 2 * * 1"

permissions:
  contents: read

jobs:
  # Together, these jobs do what `.ci/run` does without arguments.
  test:
    name: ${{ matrix.part }}
    strategy:
      fail-fast: false
      matrix:
        include:
          # Installs the packages, and runs the linter, the type checker and `npm test`.
          - { part: checks, command: .ci/run --quick }
          - {
              part: packages,
              command: "npm ci --no-audit && .ci/run --project unit --project 'slow:*' --project packed",
            }
          - { part: browser, command: npm ci --no-audit && .ci/run --project browser }
          - { part: graders, command: npm ci --no-audit && .ci/run --project graders }
    runs-on: ubuntu-latest
    timeout-minutes: 90
    # The script installs Debian's packages, and the sandbox's tests create namespaces.
    # It runs `npm test` on the image's Node.js, the oldest supported one, and installs the current LTS for the other tests.
    container:
      image: node:20-bookworm
      options: --privileged
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      - run: git config --global --add safe.directory '*'
      - uses: actions/cache/restore@v6
        if: ${{ github.event_name != 'schedule' }}
        with:
          path: .turbo/cache
          key: gate-${{ matrix.part }}-${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: gate-${{ matrix.part }}-
      - run: ${{ matrix.command }}
      # Also after a failure, so that the next push reuses the self-tests that passed.
      - uses: actions/cache/save@v6
        if: ${{ !cancelled() }}
        with:
          path: .turbo/cache
          key: gate-${{ matrix.part }}-${{ github.run_id }}-${{ github.run_attempt }}
      - uses: actions/upload-artifact@v7
        if: ${{ failure() }}
        with:
          name: failures-${{ matrix.part }}
          path: .turbo/failures
          include-hidden-files: true
          if-no-files-found: ignore

  learner:
    strategy:
      fail-fast: false
      matrix:
        include:
          # PowerShell drops the `--` on the way to this version's npm.
          - { os: windows-latest, node: 20, shell: powershell }
          - { os: windows-latest, node: 24, shell: cmd }
          # The current LTS.
          - { os: windows-latest, node: 26, shell: powershell }
          - { os: macos-latest, node: 26, shell: zsh }
          - { os: ubuntu-latest, node: 26, shell: bash }
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    defaults:
      run:
        working-directory: Renée Groß
    steps:
      - uses: actions/checkout@v7
        with:
          path: Renée Groß
      - uses: actions/setup-node@v7
        with:
          node-version: ${{ matrix.node }}
      # The first command installs the packages.
      - run: npm test
      - run: node packages/launcher/run.cjs packages/tools/src/release-checks/learner-path.ts --shell ${{ matrix.shell }}
