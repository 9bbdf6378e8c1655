# Fails if a locked dependency has a security advisory. It's apart from the gate, because it can fail without a change.
name: Advisories

on:
  push:
    paths: [package-lock.json]
  pull_request:
    paths: [package-lock.json]
  schedule:
    - cron: "17 4 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  audit:
    runs-on: ubuntu-latest
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npm audit --package-lock-only --audit-level=moderate
