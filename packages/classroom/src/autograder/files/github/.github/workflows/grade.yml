# Grades the students' repositories from here, so that no requirement and no token ever reaches them.
name: Grade {{task}}
on:
  workflow_dispatch:
  schedule:
    - cron: "17 */3 * * *"
permissions:
  contents: read
concurrency: grade
jobs:
  grade:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: "{{node}}"
      - run: npm ci --ignore-scripts --no-audit --no-fund
        working-directory: grader
      - run: sudo apt-get update && sudo apt-get install --yes bubblewrap
      - run: bash grade.sh
        env:
          # For repositories of one organization, a fine-grained token: "Contents" to read, "Commit statuses" and "Issues" to write.
          # For repositories that students own, a classic token with the scope "repo".
          GH_TOKEN: ${{ secrets.SUBMISSIONS_TOKEN }}
